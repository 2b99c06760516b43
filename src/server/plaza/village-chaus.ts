/**
 * A village has no relay. So it keeps the latest chau of each reader itself, and publishes it if the reader
 * disappears without saying chau (docs/explanation/leaving.md). Anybody can connect under any name. So a chau
 * belongs to a name and a key, and only a later chau with a signature of this key replaces or cancels it.
 */
import { nsOfMs } from "../../nara/base/nanoseconds.ts";
import type { Cancel, Clock, Crypto } from "../../nara/base/ports.ts";
import { encodeSyncEvent } from "../../nara/events/sync-event.ts";
import { createTokenBucket } from "../entry/token-bucket.ts";
import { villageLimits } from "../limits.ts";
import { createSourceBudgets } from "../relay/budgets.ts";
import { type Introduction, readIntroduction } from "../relay/introductions.ts";
import { maxIntroductionBytes } from "../relay/limits.ts";
import type { ClientConnection, VillageRules } from "./client-connection.ts";

export interface VillageChausParts {
  readonly clock: Clock;
  readonly crypto: Pick<Crypto, "verify">;
  publish(chau: string): void;
}

export interface VillageChaus {
  /** Returns the function with which this client leaves its chau. */
  keepFor(client: Pick<ClientConnection, "stream" | "source">): VillageRules["keepChau"];
  stop(): void;
}

export function createVillageChaus({ clock, crypto, publish }: VillageChausParts): VillageChaus {
  const { keptChauMs, keptChausPerAddress, chauChecksPerClient } = villageLimits;
  /** The verified chaus of readers whose connection has ended, by `ownerOf`. */
  const waiting = new Map<string, { readonly tsNs: bigint; readonly cancel: Cancel }>();
  const ofSources = createSourceBudgets(keptChausPerAddress, clock.monotonicMs);
  let isStopped = false;

  /** Undefined unless it is a chau in this name, which will be valid when it is published. */
  const read = (name: string, text: string): Introduction | undefined => {
    const chau = readIntroduction(text, clock.nowNs() + nsOfMs(keptChauMs));
    return chau?.event.kind === "chau" && chau.author.name === name ? chau : undefined;
  };
  const forget = (owner: string): void => {
    waiting.get(owner)?.cancel();
    waiting.delete(owner);
  };
  const publishSoon = (chau: Introduction): void => {
    const cancel = clock.after(keptChauMs, () => {
      forget(ownerOf(chau));
      publish(encodeSyncEvent(chau.event));
    });
    waiting.set(ownerOf(chau), { tsNs: chau.event.tsNs, cancel });
  };
  /** This chau must be later than the waiting one, because anybody can copy one that was published. */
  const replaceEarlier = async (chau: Introduction, reader: "is back" | "is gone") => {
    const [isValid] = await crypto.verify([chau.claim()]);
    const isLater = chau.event.tsNs > (waiting.get(ownerOf(chau))?.tsNs ?? 0n);
    if (isValid !== true || !isLater || isStopped) return;
    forget(ownerOf(chau));
    if (reader === "is gone") publishSoon(chau);
  };

  return {
    keepFor({ stream, source }) {
      const { perSecond, burst } = chauChecksPerClient;
      const checks = createTokenBucket(perSecond, burst, clock.monotonicMs);
      let kept = { name: "", text: "" };
      stream.once("close", () => {
        const chau = read(kept.name, kept.text);
        if (chau !== undefined && ofSources.take(source)) void replaceEarlier(chau, "is gone");
      });
      return (name, bytes) => {
        kept = { name, text: bytes.length > maxIntroductionBytes ? "" : bytes.toString() };
        const chau = checks.take(1) ? read(name, kept.text) : undefined;
        if (chau !== undefined && waiting.has(ownerOf(chau))) void replaceEarlier(chau, "is back");
      };
    },
    stop() {
      isStopped = true;
      for (const { cancel } of waiting.values()) cancel();
    },
  };
}

const ownerOf = ({ author }: Introduction): string => `${author.name} ${author.publicKey}`;
