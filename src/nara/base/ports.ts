/**
 * The interfaces that a host provides for a nara. The nara itself uses no DOM, no Node and no
 * globals. A browser worker, a Node process and a simulation differ only in these interfaces.
 */

import type { MeshTransport } from "./mesh-transport.ts";
import type { ServerApi } from "./server-api.ts";

export type Cancel = () => void;

/** In tests and simulations, wall clock, monotonic clock and timers move together. */
export interface Clock {
  /** Wall clock in Unix nanoseconds. It may jump. Use it for the times in events. */
  nowNs(): bigint;
  /** Monotonic milliseconds since an arbitrary origin. Use it for durations and deadlines. */
  monotonicMs(): number;
  /** Runs `task` once, `delayMs` from now, unless cancelled first. */
  after(delayMs: number, task: () => void): Cancel;
  /**
   * Long tasks await this before each of their parts, so that other tasks are not blocked. All long
   * tasks share one slice of time in each turn of the event loop (base/event-loop-turns.ts).
   */
  yieldToEventLoop(): Promise<void>;
}

/** Cryptographically secure random numbers. */
export interface Random {
  bytes(length: number): Uint8Array;
  /** Uniform in [0, 1). */
  fraction(): number;
}

/** An Ed25519 key pair (RFC 8032). The seed cannot be read. */
export interface KeyPair {
  /** 32 bytes. */
  readonly publicKey: Uint8Array;
  /**
   * Returns 64 bytes. Synchronous, so that a nara can sign its chau while its page is being closed.
   */
  sign(message: Uint8Array): Uint8Array;
}

/** A signature to verify. */
export interface SignatureClaim {
  /** 32 bytes. With another length the signature is invalid. */
  readonly publicKey: Uint8Array;
  readonly message: Uint8Array;
  /** 64 bytes. With another length the signature is invalid. */
  readonly signature: Uint8Array;
}

/**
 * Ed25519. Every implementation accepts exactly the signatures that Go accepts: cofactorless
 * equation, S < L, R compared as bytes (docs/reference/protocol/identity.md §1, docs/explanation/ed25519.md).
 */
export interface Crypto {
  /** @param seed 32 bytes, the first part of a soul. */
  keyPair(seed: Uint8Array): KeyPair;
  /** Whether each signature is valid, in the order of the claims. Never rejects. */
  verify(claims: readonly SignatureClaim[]): Promise<readonly boolean[]>;
}

/** A message that arrived from the plaza. */
export interface PlazaFrame {
  readonly topic: string;
  readonly payload: Uint8Array;
  /** The broker had stored the message. Naras never ask for that, so such messages are dropped. */
  readonly retained: boolean;
}

/** Quality of service: 0 for everything but checkpoints (docs/reference/protocol/presence-and-life.md §1). */
export type PlazaQos = 0 | 1;

/** Why a connection ended or failed, as a short sentence for people. */
export interface PlazaClosed {
  readonly reason: string;
  /** The server was reached, and has refused this client: because of a limit, or a rule of its operator. */
  readonly isRefused?: true;
}

export interface PlazaAttempt {
  /** The MQTT client id: the bare nara name. */
  readonly clientId: string;
  onOpen(): void;
  onFrame(frame: PlazaFrame): void;
  /** Called exactly once, whether or not `onOpen` came before. Nothing is called after it. */
  onClosed(closed: PlazaClosed): void;
}

/** A connection, or an attempt to connect. The nara decides when to reconnect, not the adapter. */
export interface PlazaLink {
  /** Resolves to false if the broker refuses or the connection is closed. Never rejects. */
  subscribe(filter: string): Promise<boolean>;
  /** Resolves when the broker is heard again. Never resolves if the connection is dead. */
  ping?(): Promise<void>;
  /** Resolves when the broker has read all that was published. Never resolves if the connection is dead. */
  whenRead?(): Promise<void>;
  /**
   * Sends a message that the broker must not store. Returns false if the connection is not open.
   * The message is lost then.
   */
  publish(topic: string, payload: Uint8Array, qos: PlazaQos): boolean;
  /**
   * Sends everything that was published, then DISCONNECT, and closes the connection. `onClosed`
   * follows.
   */
  close(): Promise<void>;
}

/** A plaza: any MQTT 3.1.1 broker (docs/reference/protocol/presence-and-life.md §1). */
export interface Plaza {
  /** The address, for people. */
  readonly address: string;
  /** Tries to connect once, with a clean session, keep-alive 30 s and no will. Never throws. */
  connect(attempt: PlazaAttempt): PlazaLink;
}

export type LogLevel = "debug" | "info" | "warn" | "error";

/** One line of a nara's log. */
export interface LogLine {
  readonly level: LogLevel;
  /** Name of the service that wrote it. */
  readonly service: string;
  readonly text: string;
}

export type Log = (line: LogLine) => void;

/** The naras that a server has erased. Its residents forget them, and learn nothing about them from gossip. */
export interface ErasedNaras {
  has(name: string, publicKey?: string): boolean;
  /** Calls the listener when there are new ones. */
  onChange(listener: () => void): Cancel;
}

export interface Ports {
  readonly clock: Clock;
  readonly random: Random;
  readonly crypto: Crypto;
  readonly plaza: Plaza;
  /** Sends requests to single peers and receives theirs. */
  readonly mesh: MeshTransport;
  /** Mail, sync and look-ups at the nara's own server. Absent if it has none. */
  readonly server?: ServerApi | undefined;
  readonly log: Log;
  /** Absent if the nara is alone in its process. */
  readonly sharing?: Sharing;
  /** Only for the residents of a server. */
  readonly erasures?: ErasedNaras;
}

/**
 * The port for persistent storage on the user's device: a key-value store of strings. Several naras
 * may share one store, because every key contains the public key or id of its nara.
 */
export interface DeviceStore {
  /** True for an in-memory fallback, which does not count as a copy of the user's data. */
  readonly isVolatile?: boolean;
  /** Returns all entries whose key starts with `prefix`, in any order. Rejects if the read fails. */
  list(prefix: string): Promise<Iterable<readonly [key: string, value: string]>>;
  /** Writes all entries atomically; `undefined` deletes a key. Rejects if they were not persisted. */
  write(entries: readonly (readonly [key: string, value: string | undefined])[]): Promise<void>;
}

/**
 * Naras of one process on one plaza receive the same messages, and keep the same events. With this port, they decode
 * each message once and keep each event once. They share only values that each would have computed alone, and
 * never a verdict. So what a nara believes does not depend on it.
 */
export interface Sharing {
  /**
   * Calls `compute` for the first nara that asks, and keeps the result for as long as `key` lives.
   *
   * @param purpose with the key, it must determine the result
   */
  once<Value>(purpose: string, key: object, compute: () => Value): Value;
  /** An equal event that another nara keeps, or else this one. */
  keptCopyOf<Event extends { readonly id: string }>(event: Event): Event;
}

/** For a nara that is alone in its process. */
export const noSharing: Sharing = {
  once: (_purpose, _key, compute) => compute(),
  keptCopyOf: (event) => event,
};
