/**
 * The port over which servers talk to each other. Every adapter passes bus-acceptance.ts.
 *
 * A subject is any text, and is compared exactly. A message arrives whole and at most once. It also
 * reaches the subscribers of the same server, but never before the call has returned. Sender and
 * handlers may share the bytes of a message, so nobody changes them.
 */

import type { Outcome } from "../../nara/base/outcome.ts";
import type { Cancel } from "../../nara/base/ports.ts";

/** A larger message does not reach other servers. */
export const maxBusMessageBytes = 17 * 1024 * 1024;

/** The result answers a request. Undefined leaves it to others. The bus catches no errors. */
export type BusHandler = (message: Uint8Array) => Promise<Uint8Array | undefined> | undefined;

/**
 * - "nobody": there is no subscriber. This is known at once.
 * - "no answer": the time has passed, or all have declined.
 * - "lost": the bus is lost or closed.
 */
export type BusAnswer = Outcome<Uint8Array, "nobody" | "no answer" | "lost">;

export interface BusSubscription {
  /** Resolves when other servers can reach the handler, or when the bus is lost. */
  readonly ready: Promise<void>;
  /** The handler is not called again. The answers of its earlier calls still arrive. */
  cancel(): void;
}

export interface Bus {
  /** Sends a message to all subscribers. */
  publish(subject: string, message: Uint8Array): void;
  subscribe(subject: string, handler: BusHandler): BusSubscription;
  /** Sends a message to all subscribers, and gives the first answer. */
  request(subject: string, message: Uint8Array, timeoutMs: number): Promise<BusAnswer>;
  /** "" or why the bus is lost, for /readyz. Subscribers of the same server are still reached. */
  trouble(): string;
  /** Calls the listener when `trouble` begins. A short move to another node is none. */
  onLost(listener: (reason: string) => void): Cancel;
  /** Sends what was published, and ends open requests with "lost". */
  close(): Promise<void>;
}
