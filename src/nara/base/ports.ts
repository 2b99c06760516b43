/**
 * The interfaces that a host provides for a nara. The nara itself uses no DOM, no Node and no
 * globals. A browser worker, a Node process and a simulation differ only in these interfaces.
 */

import { type Outcome, refuse } from "./outcome.ts";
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
   * tasks share one slice of time in each turn of the event loop (src/adapters/clock.ts).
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

export type Logger = { readonly [Level in LogLevel]: (text: string) => void };

/** Writes the log lines of one service. */
export function createLogger(log: Log, service: string): Logger {
  const at = (level: LogLevel) => (text: string) => log({ level, service, text });
  return { debug: at("debug"), info: at("info"), warn: at("warn"), error: at("error") };
}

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

/**
 * Names in lower case, with one value each. Values are sent as UTF-8, as Go does with names that
 * are not ASCII.
 */
export type MeshHeaders = ReadonlyMap<string, string>;

/**
 * Decoding a list of events needs much memory. So a host with many naras makes each of them wait for a
 * read permit first.
 */
export interface NeedsReadPermit {
  /**
   * The nara calls it once before it decodes such a list, and waits for no other nara afterwards. For a
   * request, it rejects if the caller has left. The handler then rejects, too.
   */
  readonly waitForReadPermit?: () => Promise<void>;
}

export interface MeshRequest extends NeedsReadPermit {
  readonly method: string;
  /** Path and query exactly as on the request line: `/peer/query?target=alice`. */
  readonly target: string;
  readonly headers: MeshHeaders;
  readonly body: Uint8Array;
}

export interface MeshResponse {
  readonly status: number;
  readonly headers: MeshHeaders;
  readonly body: Uint8Array;
}

/** Answers one request. Never rejects, unless `waitForReadPermit` does. */
export type MeshHandler = (request: MeshRequest) => Promise<MeshResponse>;

export interface MeshBounds {
  /** Time for the whole exchange, including the body of the response. */
  readonly deadlineMs: number;
  /** Size of the response's body. */
  readonly maxBodyBytes: number;
}

/**
 * | failure | meaning |
 * |---|---|
 * | unreachable | nobody answers at this address, the connection broke, or the relay does not allow the address |
 * | timeout | the deadline passed |
 * | too_large | the response is larger than the bounds allow |
 * | busy | the host of this nara has no memory for the response now |
 */
export interface MeshFailure {
  readonly type: "unreachable" | "timeout" | "too_large" | "busy";
  /** A short sentence for people. */
  readonly why: string;
}

/**
 * Sends one request to a base URL (`meshUrl` in mesh/wire/protocol.ts) and resolves with the response. It does
 * not follow redirects. Never rejects.
 */
export type MeshSend = (
  baseUrl: string,
  request: MeshRequest,
  bounds: MeshBounds,
) => Promise<Outcome<MeshResponse, MeshFailure>>;

/** What a host with many naras provides for one question whose answer is a list of events. */
export interface ListQuestion extends NeedsReadPermit {
  /** Replaces `MeshTransport.send` for this question, so that the host knows the size of the answer. */
  readonly send?: MeshSend;
}

/**
 * Name and address of a peer, as somebody else reported them. The peer still has to prove who it
 * is.
 */
export interface MeshHint {
  readonly name: string;
  /** Base64, 32 bytes. */
  readonly publicKey: string;
  /** `MeshIP`, never "". */
  readonly meshIp: string;
}

/**
 * Finds the peer with this name. Without a name it finds at most 16 peers. The nara itself is never
 * among them. Never rejects.
 */
export type MeshHints = (name?: string) => Promise<readonly MeshHint[]>;

/**
 * A nara that tells newcomers whom they can believe, because the same operator runs it and serves
 * the page (docs/explanation/trust-and-life.md).
 */
export interface Guide {
  readonly name: string;
  /** Base64, 32 bytes. */
  readonly publicKey: string;
}

/** Largest number of guides that a relay names. More would only make its welcome message longer. */
export const maxGuides = 8;

/**
 * HTTP between a nara and its peers: in memory, through a relay's tunnel, or with its own socket
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 */
export interface MeshTransport {
  readonly send: MeshSend;
  /** Finds peers. Absent if the transport cannot find any. */
  readonly hints?: MeshHints;
  /**
   * Finds the keys to which up to 16 names belong on its server, in any village. Undefined if the relay
   * does not answer. Absent if there is no relay.
   */
  readonly findOwners?: (names: readonly string[]) => Promise<readonly MeshHint[] | undefined>;
  /** The number of its village on its server, from 1. `onChange` reports it. Absent if there is no relay. */
  readonly village?: () => number;
  /** The guides of this nara. Absent if it has none. `onChange` also reports new ones. */
  readonly guides?: () => readonly Guide[];
  /**
   * Leaves a chau event with the relay, which publishes it if this nara disappears. It replaces the
   * earlier one; "" only removes that. Absent if there is no relay.
   */
  readonly leaveChau?: (event: string) => void;
  /**
   * Calls `ask`, which asks a peer for a list of events and reads it. Absent if this nara shares its
   * memory with no others.
   *
   * The host takes the read permit back in the first turn of the event loop after `ask` has ended in
   * which no promise of `keepMemoryUntil` is pending. So a service must pass the events to `nara.intake.take`
   * without waiting for a timer or a peer. It may only wait for an earlier `nara.intake.take`.
   */
  readonly askForList?: <Value>(ask: (question: ListQuestion) => Promise<Value>) => Promise<Value>;
  /** The nara calls it for each `nara.intake.take`, which verifies events. Absent like `askForList`. */
  readonly keepMemoryUntil?: (taken: Promise<unknown>) => void;
  /** Passes requests of peers to `handler`, also several at the same time, until cancelled. */
  serve(handler: MeshHandler): () => void;
  /**
   * The address at which peers reach this nara, as in its hey_there (`MeshIP`); "" if they cannot.
   */
  address(): string;
  /** Why peers cannot reach this nara now, as a short sentence for people; "" if they can. */
  trouble(): string;
  /** Calls `listener` when `address`, `trouble` or `guides` has changed, until cancelled. */
  onChange(listener: () => void): () => void;
}

const notConnected = "this nara is not connected to the mesh";

/** The mesh connection of a nara without a mesh address. It can only use the plaza. */
export const noMesh: MeshTransport = {
  send: async () => refuse({ type: "unreachable", why: notConnected }),
  serve: () => () => {},
  address: () => "",
  trouble: () => notConnected,
  onChange: () => () => {},
};
