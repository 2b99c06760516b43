/**
 * The newspaper: a nara's Status, published every 30 to 300 s on `nara/newspaper/{name}`. The
 * signature covers the raw text of the `Status` value, so that text is preserved exactly as
 * received (docs/reference/protocol/presence-and-life.md §1).
 */

import type { DropReason } from "../../base/drops.ts";
import { err, ok, type Result } from "../../base/result.ts";
import { decodeGo, encodeGo, raw, struct, text } from "../../codec/go-types.ts";
import { hashId } from "../../codec/hash-id.ts";
import { utf8 } from "../../codec/utf8.ts";
import { isValidPeerName } from "../../identity/names.ts";
import { decodeStatus, encodeStatus, type NaraStatus } from "../../neighbours/status.ts";
import { behaviour, type Envelope, onlyInRuntimeMessages } from "../../runtime/behaviour.ts";
import { newspaperPrefix, newspaperTopic } from "../../runtime/greeting-topics.ts";
import {
  notMyOwn,
  notRetained,
  once,
  rateLimited,
  signed,
  stagesWithOwnKey,
  toPlaza,
} from "../../runtime/stages.ts";

export const newspaperFilter = "nara/newspaper/#";

export interface Newspaper {
  /**
   * The author's name, taken from the topic. The `From` field is ignored, because the signature
   * does not cover it.
   */
  readonly from: string;
  readonly status: NaraStatus;
  /** The signed text: the `Status` value exactly as it was sent. */
  readonly statusText: string;
  /** The Ed25519 signature of `statusText`, in base64. */
  readonly signature: string;
}

const wireType = struct({ From: text, Status: raw, Signature: text });

/** Extracts and validates the author's name in a topic. */
function authorFromTopic(topic: string): Result<string, DropReason> {
  if (!topic.startsWith(newspaperPrefix)) return err("wrong_topic");
  const name = topic.slice(newspaperPrefix.length);
  return isValidPeerName(name) ? ok(name) : err("bad_name");
}

/** Returns the text to sign and send: the Status without observations. */
export const newspaperStatusText = (status: NaraStatus): string =>
  encodeStatus({ ...status, observations: null });

/** Encodes a newspaper. `statusText` is embedded verbatim, so that the signature stays valid. */
export function encodeNewspaper(newspaper: Omit<Newspaper, "status">): string {
  return encodeGo(wireType, {
    From: newspaper.from,
    Status: newspaper.statusText,
    Signature: newspaper.signature,
  });
}

/**
 * Decodes a newspaper, or returns the reason for dropping it, such as a Status that is missing,
 * null or not an object.
 */
export function decodeNewspaper(topic: string, json: string): Result<Newspaper, DropReason> {
  const author = authorFromTopic(topic);
  if (!author.ok) return author;
  const envelope = decodeGo(wireType, json);
  if (!envelope.ok) return envelope;
  const { Status: statusText, Signature: signature } = envelope.value;
  if (statusText === "" || statusText === "null") return err("invalid");
  const status = decodeStatus(statusText);
  if (!status.ok) return status;
  return ok({ from: author.value, status: status.value, statusText, signature });
}

/**
 * The rate limit per author. The reference publishes at most one newspaper every 30 s
 * (presence-and-life.md §2), but the limit is generous because a dropped newspaper is never resent.
 */
const newspapersPerMinute = 20;

/** A newspaper has no timestamp on the wire, so its arrival time is used. */
const envelope: Envelope<Newspaper> = {
  id: (draft) => newspaperId(draft.payload),
  signedBytes: ({ payload }) => utf8(payload.statusText),
  encode: (message) => encodeNewspaper({ ...message.payload, signature: message.signature }),
  decode(text, { topic, atNs }) {
    if (topic === undefined) return err("wrong_topic");
    const decoded = decodeNewspaper(topic, text);
    if (!decoded.ok) return decoded;
    const payload = decoded.value;
    const { from, signature, statusText } = payload;
    const header = {
      ...onlyInRuntimeMessages,
      kind: "newspaper",
      id: newspaperId(payload),
      tsNs: atNs,
    };
    return ok({
      message: { ...header, from, payload, signature },
      signedBytes: utf8(statusText),
    });
  },
};

const stages = stagesWithOwnKey<Newspaper>(({ payload }) => ({
  name: payload.from,
  source: "newspaper",
  id: payload.status.id,
  publicKey: payload.status.publicKey,
}));

export const newspaper = behaviour<Newspaper>("newspaper", {
  envelope,
  plaza: {
    filter: newspaperFilter,
    topic: ({ from }) => newspaperTopic(from),
    qos: 0,
  },
  emit: [signed, toPlaza],
  receive: [
    notRetained,
    notMyOwn,
    stages.verify,
    stages.key,
    rateLimited(newspapersPerMinute),
    once,
    stages.pin,
  ],
});

/**
 * Derives the id from the author and the signed text, so that all copies of a newspaper share it.
 */
const newspaperId = ({ from, statusText }: Newspaper): string => hashId(`${from}\n${statusText}`);

interface UptimeHistory {
  readonly longestS: number;
  /**
   * The boot times implied by the most recent newspapers (arrival time minus uptime), in monotonic
   * seconds.
   */
  readonly startsS: readonly number[];
}

/**
 * Implied boot times vary by this much, because of network latency and because the uptime is
 * sampled before sending.
 */
const startToleranceS = 10;

/**
 * Detects replayed newspapers by the host uptime in them. Newspapers have no timestamp, so an
 * attacker could replay an old one to make its author appear online.
 */
export function createReplayDetector() {
  const byAuthor = new Map<string, UptimeHistory>();
  return {
    /**
     * Records a newspaper, and returns whether it is probably fresh. It is fresh if its uptime is
     * the highest so far, or if it implies the same boot time as a recent newspaper. The second
     * rule is needed after a reboot, when genuine newspapers have a lower uptime than a replayed
     * old one.
     * @param nowS The monotonic time in seconds.
     */
    isLatest(from: string, uptimeS: number, nowS: number): boolean {
      const { longestS, startsS = [] } = byAuthor.get(from) ?? {};
      const startS = nowS - uptimeS;
      byAuthor.set(from, {
        longestS: Math.max(longestS ?? 0, uptimeS),
        startsS: [...startsS, startS].slice(-newspapersPerMinute),
      });
      const hasGrown = startsS.some((otherS) => Math.abs(otherS - startS) <= startToleranceS);
      return longestS === undefined || uptimeS > longestS || hasGrown;
    },
    /**
     * Clears an author's history. Call this when the author sends a hey_there, or stops being a
     * neighbour.
     */
    forget: (from: string): void => void byAuthor.delete(from),
  };
}
