/** What the bus needs from a message broker: subjects, and a notice when nobody listens to one. */
import { bytesToHex } from "@noble/hashes/utils.js";
import type { Cancel } from "../../nara/base/ports.ts";
import { utf8 } from "../../nara/codec/utf8.ts";

export interface BrokerMessage {
  readonly subject: string;
  readonly bytes: Uint8Array;
  readonly reply: string | undefined;
  /**
   * The broker sent this message itself: nobody listens to the subject to which we published with
   * this subject as `reply`.
   */
  readonly hasNoListener: boolean;
}

/**
 * Messages of one connection arrive in order and at most once. They do not arrive at the connection
 * that published them, and never before `publish` has returned.
 */
export interface MessageBroker {
  readonly address: string;
  publish(subject: string, bytes: Uint8Array, reply?: string): void;
  /**
   * @param subject may end in `.>` to match all subjects with this beginning.
   * @returns ends the subscription. Messages that were already on their way still arrive.
   */
  subscribe(subject: string, onMessage: (message: BrokerMessage) => void): Cancel;
  /**
   * Resolves when the broker has received everything that was published, or the connection is lost.
   * Never rejects.
   */
  flushed(): Promise<void>;
  isOpen(): boolean;
  /** Bytes that the broker may not have received yet. */
  unsentBytes(): number;
  /** Calls `task` whenever the connection is lost. Messages may have been lost, too. */
  onLost(task: () => void): void;
  close(): Promise<void>;
}

/** The beginning of all our subjects. `1` is the version of docs/explanation/bus.md. */
const root = "nara.1";

/**
 * Writes text in hex, because NATS splits subjects at dots, ends them at spaces, and uses `*` and
 * `>` as patterns.
 */
const hexToken = (text: string): string => bytesToHex(utf8(text));

export const subjects = {
  nara: (nameOrAddress: string): string => `${root}.at.${hexToken(nameOrAddress)}`,
  name: (name: string): string => `${root}.name.${hexToken(name)}`,
  inbox: (relay: string): string => `${root}.to.${relay}`,
};

/**
 * Whether a subject is a relay's inbox. Answers are only sent to these, whatever a message
 * contains.
 */
export const isInboxSubject = (subject: string): boolean =>
  /^nara\.1\.to\.[0-9a-f]{16}\.\d{1,15}$/.test(subject);
