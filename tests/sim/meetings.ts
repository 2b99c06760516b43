/**
 * Derives from the plaza's traffic whose keys one nara certainly has, and since when
 * (docs/explanation/trust-and-life.md, Trust). It may have learnt more over the mesh.
 */
import { fromUtf8 } from "../../src/nara/codec/utf8.ts";
import type { PlazaTraffic } from "../../src/simulation/in-memory-plaza.ts";

/**
 * A newspaper's signature does not cover the name, so its key is `provisional` until a heartbeat
 * verifies. A name is `doubtful` after the attacker has published a newspaper under another name.
 */
type Meeting =
  | { readonly status: "provisional" | "proven"; readonly atMs: number }
  | { readonly status: "doubtful" };

export interface Meetings {
  /** Returns since when the observer has had a nara's key, or Infinity. */
  metAtMs(name: string): number;
  /** Returns whether the observer may have pinned the name to a wrong key, or its key to a wrong name. */
  isDoubtful(name: string): boolean;
}

interface MeetingsDeps {
  readonly observer: string;
  nowMs(): number;
  /** Returns the name of the simulated nara that has a base64 key. */
  ownerOf(publicKey: string): string | undefined;
}

export function createMeetings({ observer, nowMs, ownerOf }: MeetingsDeps) {
  const byName = new Map<string, Meeting>();

  const metAtMs = (name: string): number => {
    const meeting = byName.get(name);
    return meeting === undefined || meeting.status === "doubtful" ? Infinity : meeting.atMs;
  };
  const prove = (name: string): void =>
    void byName.set(name, { status: "proven", atMs: Math.min(metAtMs(name), nowMs()) });

  const recordNewspaper = (name: string, { from, payload }: PlazaTraffic): void => {
    if (from === name) {
      if (!byName.has(name)) byName.set(name, { status: "provisional", atMs: nowMs() });
      return;
    }
    const signer = ownerOf(/"PublicKey":"([^"]+)"/.exec(fromUtf8(payload))?.[1] ?? "");
    if (signer === name) return;
    if (byName.get(name)?.status !== "proven") byName.set(name, { status: "doubtful" });
    if (signer !== undefined && !byName.has(signer)) byName.set(signer, { status: "doubtful" });
  };

  return {
    metAtMs,
    isDoubtful: (name: string): boolean => byName.get(name)?.status === "doubtful",
    recordDelivered(
      sent: PlazaTraffic,
      kind: "hey-there" | "heartbeat" | "chau" | "last-will" | undefined,
    ): void {
      const { from, topic, payload } = sent;
      if (topic.startsWith("nara/newspaper/"))
        recordNewspaper(topic.slice("nara/newspaper/".length), sent);
      else if (kind === "hey-there" || kind === "chau") prove(from);
      else if (kind === "heartbeat" && byName.get(from)?.status === "provisional") prove(from);
      else if (topic === "nara/plaza/howdy" && byName.get(from)?.status !== "proven") {
        const header = `{"From":"${from}","To":"${observer}"`;
        if (fromUtf8(payload).startsWith(header)) prove(from);
      }
    },
    /** Forgets all but the proven keys from before `savedUntilMs`. */
    restart(savedUntilMs: number): void {
      for (const [name, { status }] of byName)
        if (status !== "proven" || metAtMs(name) >= savedUntilMs) byName.delete(name);
    },
  };
}
