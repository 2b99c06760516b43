/**
 * The newspaper: the Status of a nara, published every 30 to 300 s on `nara/newspaper/{name}`. The
 * topic contains the name of its author. The signature covers the text of the `Status` value, so
 * this text is kept exactly as it was received. (docs/reference/protocol/presence-and-life.md §1)
 */

import type { DropReason } from "../../base/drops.ts";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import { decodeGo, encodeGo, raw, struct, text } from "../../codec/go-types.ts";
import { hashId } from "../../codec/hash-id.ts";
import { utf8 } from "../../codec/utf8.ts";
import { isValidPeerName } from "../../identity/names.ts";
import { decodeStatus, encodeStatus, type NaraStatus } from "../../neighbours/status.ts";
import { behaviour, type Envelope, onlyInRuntimeMessages } from "../../runtime/behaviour.ts";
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
const topicPrefix = "nara/newspaper/";

export interface Newspaper {
  /** From the topic. The field `From` is ignored, because the signature does not cover it. */
  readonly from: string;
  readonly status: NaraStatus;
  /** The signed text: the `Status` value exactly as it was sent. */
  readonly statusText: string;
  /** Base64. The Ed25519 signature of `statusText`. */
  readonly signature: string;
}

const wireType = struct({ From: text, Status: raw, Signature: text });

export const newspaperTopic = (name: string): string => `${topicPrefix}${name}`;

/** The name in the topic, if it is an allowed name. */
function authorFromTopic(topic: string): Outcome<string, DropReason> {
  if (!topic.startsWith(topicPrefix)) return refuse("wrong_topic");
  const name = topic.slice(topicPrefix.length);
  return isValidPeerName(name) ? accept(name) : refuse("bad_name");
}

/** The text that this nara signs and sends: its Status without observations. */
export const newspaperStatusText = (status: NaraStatus): string =>
  encodeStatus({ ...status, observations: null });

/** @param newspaper `statusText` is sent exactly as it was signed */
export function encodeNewspaper(newspaper: Omit<Newspaper, "status">): string {
  return encodeGo(wireType, {
    From: newspaper.from,
    Status: newspaper.statusText,
    Signature: newspaper.signature,
  });
}

/** Refuses a newspaper whose Status is missing, null or not an object. */
export function decodeNewspaper(topic: string, json: string): Outcome<Newspaper, DropReason> {
  const author = authorFromTopic(topic);
  if (!author.ok) return author;
  const envelope = decodeGo(wireType, json);
  if (!envelope.ok) return envelope;
  const { Status: statusText, Signature: signature } = envelope.value;
  if (statusText === "" || statusText === "null") return refuse("invalid");
  const status = decodeStatus(statusText);
  if (!status.ok) return status;
  return accept({ from: author.value, status: status.value, statusText, signature });
}

/**
 * Newspapers of one author that are accepted in a minute. The reference publishes one every 30 s at
 * most (presence-and-life §2). The limit is higher, because refused newspapers are lost.
 */
const newspapersPerMinute = 20;

/** A newspaper has no date, so it gets its time of arrival. */
const envelope: Envelope<Newspaper> = {
  id: (draft) => newspaperId(draft.payload),
  signedBytes: ({ payload }) => utf8(payload.statusText),
  encode: (message) => encodeNewspaper({ ...message.payload, signature: message.signature }),
  decode(text, { topic, atNs }) {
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
    return accept({
      message: { ...header, from, payload, signature },
      signedBytes: utf8(statusText),
    });
  },
};

const stages = stagesWithOwnKey<Newspaper>(({ payload }) => ({
  name: payload.from,
  nameIsSigned: false,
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

/** Copies of one newspaper have the same id, whoever sends them. */
const newspaperId = ({ from, statusText }: Newspaper): string => hashId(`${from}\n${statusText}`);

interface HeardUptimes {
  readonly longestS: number;
  /** When the uptimes in the last newspapers began, in seconds on the monotonic clock. */
  readonly startsS: readonly number[];
}

/** Newspapers arrive with different delays, and uptimes are measured some seconds earlier. */
const startToleranceS = 10;

/**
 * Remembers the uptimes in the newspapers of each author. Newspapers have no date, so somebody could
 * send an old one again to make its author look online.
 */
export function createNewspaperMemory() {
  const heard = new Map<string, HeardUptimes>();
  return {
    /**
     * Whether this is probably no old newspaper: its uptime is longer than in all earlier ones, or it has
     * grown by the time that has passed since one of the last ones. Without the second rule, one copy from
     * before a reboot would make all true newspapers look old.
     *
     * @param nowS seconds on the monotonic clock
     */
    isLatest(from: string, uptimeS: number, nowS: number): boolean {
      const { longestS, startsS } = heard.get(from) ?? { longestS: -1, startsS: [] };
      const startS = nowS - uptimeS;
      heard.set(from, {
        longestS: Math.max(longestS, uptimeS),
        startsS: [...startsS, startS].slice(-newspapersPerMinute),
      });
      const hasGrown = startsS.some((otherS) => Math.abs(otherS - startS) <= startToleranceS);
      return uptimeS > longestS || hasGrown;
    },
    /** To be called when the author is no neighbour any more, or has sent a hey_there. */
    forget: (from: string): void => void heard.delete(from),
  };
}
