/**
 * The interfaces that a host provides for a nara. The nara itself uses no DOM, no Node and no
 * globals. A browser worker, a Node process and a simulation differ only in these interfaces.
 */

import type { MeshTransport } from "./mesh-transport.ts";
import type { ServerApi } from "./server-api.ts";
import type { Sharing } from "./sharing.ts";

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
