/**
 * The ports (as in "ports and adapters") through which a nara reaches the outside world. The nara
 * itself uses no DOM, Node API or global. Its host, which is a browser worker, a Node process or a
 * simulation, implements these interfaces.
 *
 * Some ports refer to the relay: the part of the server that gives a nara a mesh address and
 * forwards HTTP requests to it through a WebSocket tunnel.
 */

import type { Appearance } from "./appearance.ts";
import { err, type Result } from "./result.ts";
import type { VillageKind } from "./village-kinds.ts";

/**
 * Cancels a timer or removes a listener.
 *
 * @category Nara
 */
export type Cancel = () => void;

/**
 * Wall clock, monotonic clock and timers. In tests and simulations, all three advance together.
 *
 * @category Services
 */
export interface Clock {
  /** Returns the wall-clock time in Unix nanoseconds, for event timestamps. The value may jump. */
  nowNs(): bigint;
  /** Returns monotonic milliseconds since an arbitrary origin, for durations and deadlines. */
  monotonicMs(): number;
  /** Runs `task` once, `delayMs` from now, unless cancelled first. */
  after(delayMs: number, task: () => void): Cancel;
  /**
   * Cooperative scheduling: a long task awaits this before each step, so that it does not block the
   * event loop. All long tasks share one time slice per event loop iteration
   * (src/adapters/clock.ts).
   */
  yieldToEventLoop(): Promise<void>;
}

/**
 * Cryptographically secure random numbers.
 *
 * @category Services
 */
export interface Random {
  /** Returns `length` random bytes. */
  bytes(length: number): Uint8Array;
  /** Returns a uniformly distributed number in [0, 1). */
  fraction(): number;
}

/** An Ed25519 key pair (RFC 8032) that does not expose its private key. */
export interface KeyPair {
  /** 32 bytes. */
  readonly publicKey: Uint8Array;
  /**
   * Returns a 64-byte signature. Signing is synchronous, so that a nara can sign its chau while the
   * browser tab is closing.
   */
  sign(message: Uint8Array): Uint8Array;
}

/** A signature to verify. */
export interface SignatureClaim {
  /** 32 bytes. Verification fails for any other length. */
  readonly publicKey: Uint8Array;
  readonly message: Uint8Array;
  /** 64 bytes. Verification fails for any other length. */
  readonly signature: Uint8Array;
}

/**
 * Ed25519 signing and verification. Every implementation must accept exactly the signatures that Go
 * accepts: cofactorless equation, S < L, and R compared as bytes
 * (docs/reference/protocol/identity.md §1, docs/explanation/events.md).
 */
export interface Crypto {
  /** Derives a key pair from a 32-byte seed, which is the first part of a soul. */
  keyPair(seed: Uint8Array): KeyPair;
  /** Resolves to one boolean per claim, in order: true if the signature is valid. Never rejects. */
  verify(claims: readonly SignatureClaim[]): Promise<readonly boolean[]>;
}

/** An MQTT message received from the plaza. */
export interface PlazaFrame {
  readonly topic: string;
  readonly payload: Uint8Array;
  /** The MQTT RETAIN flag. Naras never publish retained messages, so they drop any that arrive. */
  readonly retained: boolean;
}

/**
 * MQTT quality of service: 1 for checkpoint messages, 0 otherwise
 * (docs/reference/protocol/presence-and-life.md §1).
 */
export type PlazaQos = 0 | 1;

/**
 * Why the plaza is not connected. `returnCode` is that of a CONNACK (MQTT 3.1.1 §3.2.2.3), and
 * `detail` is what the server or the socket reported, which may be empty.
 *
 * @category View
 */
export type PlazaError =
  | { readonly code: "turned-off" | "silent" | "going-away" }
  | { readonly code: "refused"; readonly returnCode: number }
  | { readonly code: "no-response" | "timeout"; readonly address: string }
  | { readonly code: "blocked"; readonly contact: string | undefined }
  | { readonly code: "no-broker" | "restarting" | "closed" | "lost"; readonly detail: string };

export type MeshError = { readonly code: "no-mesh"; readonly detail: string };

/**
 * Describes why a connection closed or could not be opened.
 *
 * @category View
 */
export interface PlazaClosed {
  readonly error: PlazaError;
  /**
   * Set if the server was reachable but rejected this client because of a limit or an operator's
   * rule.
   */
  readonly isRejected?: true;
  /** Set if the server is busy: the time after which to connect again. @internal */
  readonly retryAfterMs?: number;
}

/** The client id and the callbacks for one connection attempt. */
export interface PlazaAttempt {
  /** The MQTT client id: the bare nara name. */
  readonly clientId: string;
  onOpen(): void;
  onFrame(frame: PlazaFrame): void;
  /** Called exactly once, even if the connection never opened. No callback is called afterwards. */
  onClosed(closed: PlazaClosed): void;
}

/** An open or pending MQTT connection. It never reconnects by itself; the nara does that. */
export interface PlazaLink {
  /**
   * Resolves to false if the broker rejects the subscription or the connection is closed. Never
   * rejects.
   */
  subscribe(filter: string): Promise<boolean>;
  /**
   * Sends a ping, and resolves when any packet arrives from the broker. Stays pending if the
   * connection is dead.
   */
  ping?(): Promise<void>;
  /**
   * Resolves when the broker has read every message published so far, for backpressure. Stays
   * pending if the connection is dead.
   */
  whenRead?(): Promise<void>;
  /**
   * Publishes a message without the RETAIN flag. If the connection is not open, discards the
   * message and returns false.
   */
  publish(topic: string, payload: Uint8Array, qos: PlazaQos): boolean;
  /**
   * Flushes pending messages, sends DISCONNECT and closes the connection, which triggers
   * `onClosed`.
   */
  close(): Promise<void>;
}

/** A plaza: any MQTT 3.1.1 broker (docs/reference/protocol/presence-and-life.md §1). */
export interface Plaza {
  /** The broker's address, for display. */
  readonly address: string;
  /**
   * Makes one connection attempt, with a clean session, a keep-alive of 30 s and no will message.
   * Never throws.
   */
  connect(attempt: PlazaAttempt): PlazaLink;
}

/**
 * The severity of a log line.
 *
 * @category Nara
 */
export type LogLevel = "debug" | "info" | "warn" | "error";

/**
 * One line of a nara's log.
 *
 * @category Nara
 */
export interface LogLine {
  readonly level: LogLevel;
  /** Name of the service that logged the line. */
  readonly service: string;
  readonly text: string;
  /** What was thrown, with its stack, if the line reports an exception. */
  readonly error?: unknown;
}

/**
 * Receives the log lines of a nara.
 *
 * @category Nara
 */
export type Log = (line: LogLine) => void;

/**
 * Writes log lines, with one method for each level. Pass a caught `error` too, so that its stack is
 * logged.
 *
 * @category Services
 */
export type Logger = { readonly [Level in LogLevel]: (text: string, error?: unknown) => void };

/** Creates a logger that tags each line with the name of a service. */
export function createLogger(log: Log, service: string): Logger {
  const at = (level: LogLevel) => (text: string, error?: unknown) =>
    log({ level, service, text, ...(error !== undefined && { error }) });
  return { debug: at("debug"), info: at("info"), warn: at("warn"), error: at("error") };
}

/**
 * The naras whose data a server has erased. The server's residents delete their records of these
 * naras and ignore gossip about them.
 */
export interface ErasedNaras {
  has(name: string, publicKey?: string): boolean;
  /** Calls `listener` whenever more naras have been erased. */
  onChange(listener: () => void): Cancel;
}

/** Everything that a host provides to a nara. */
export interface Ports {
  readonly clock: Clock;
  readonly random: Random;
  readonly crypto: Crypto;
  readonly plaza: Plaza;
  /** Sends HTTP requests to peers and serves their requests. */
  readonly mesh: MeshTransport;
  readonly log: Log;
  /** Absent if the nara is the only one in its process. */
  readonly sharing?: Sharing;
  /** Present only for the residents of a server. */
  readonly erasures?: ErasedNaras;
  /**
   * Returns whether the operator has blocked any of these names or keys. Present only for residents,
   * which store what concerns a blocked nara for an unblock, but pass none of it on.
   */
  readonly isBlocked?: (...namesOrKeys: readonly string[]) => boolean;
  /** Present only for the residents of a server. */
  readonly findAppearances?: FindAppearances;
  /** Receives each exception that has failed a request. Peers can repeat such a request at will. */
  readonly onRequestError?: (error: unknown) => void;
}

/** The part of a nara's latest Status that a page needs to show it while it is away. */
export interface KnownAppearance extends Appearance {
  readonly name: string;
  readonly publicKey: string;
  readonly flair: string;
  /** "" if there is none. */
  readonly nickname: string;
}

/**
 * Looks up naras of a resident's village. Omits those that are unknown, and resolves with undefined
 * if the server's store cannot be read.
 */
export type FindAppearances = (
  names: readonly string[],
) => Promise<readonly KnownAppearance[] | undefined>;

/**
 * A cache shared by the naras of one process. Naras on the same plaza receive the same messages, so
 * this port lets them decode each message once and hold a single copy of each event. Only values
 * that every nara would compute identically are shared, never validation or trust decisions, so the
 * cache does not affect behaviour.
 */
export interface Sharing {
  /**
   * Memoizes `compute` across naras. The result is cached until `key` is garbage-collected.
   *
   * @param purpose names the computation; `purpose` and `key` together must determine the result
   */
  once<Value>(purpose: string, key: object, compute: () => Value): Value;
  /**
   * Interns an event: returns an equal instance that another nara already holds, or `event` itself.
   */
  internEvent<Event extends { readonly id: string }>(event: Event): Event;
}

/** A no-op implementation, for a nara that is the only one in its process. */
export const noSharing: Sharing = {
  once: (_purpose, _key, compute) => compute(),
  internEvent: (event) => event,
};

/**
 * HTTP headers, with lower-case names and one value per name. Values are encoded as UTF-8, because
 * that is how Go sends non-ASCII nara names.
 */
export type MeshHeaders = ReadonlyMap<string, string>;

/**
 * Decoding an event list is memory-intensive, so a host that runs many naras limits concurrent
 * decoding with a semaphore. A read permit is one slot of that semaphore.
 */
export interface NeedsReadPermit {
  /**
   * Acquires a read permit. The nara calls this once before it decodes an event list, and must not
   * wait for a peer while it holds the permit. For an incoming request, the promise rejects if the
   * client has disconnected, and the handler propagates that rejection.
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

/** Handles one request. Never rejects, unless `waitForReadPermit` does. */
export type MeshHandler = (request: MeshRequest) => Promise<MeshResponse>;

export interface MeshRequestLimits {
  /** Timeout for the whole request, including the response body. */
  readonly deadlineMs: number;
  /** Maximum size of the response body. */
  readonly maxBodyBytes: number;
}

/**
 * The error of a mesh request that got no usable response.
 *
 * | type | meaning |
 * |---|---|
 * | unreachable | nothing listens at the address, the connection broke, or the relay forbids the address |
 * | timeout | the request timed out |
 * | too_large | the response body exceeds `maxBodyBytes` |
 * | busy | this nara's host currently has no memory for the response |
 */
export interface MeshFailure {
  readonly type: "unreachable" | "timeout" | "too_large" | "busy";
  /** A short, human-readable sentence. */
  readonly message: string;
}

/**
 * Sends one request to a base URL (see `meshUrl` in mesh/wire/protocol.ts) and resolves to the
 * response. Does not follow redirects, and never rejects.
 */
export type MeshSend = (
  baseUrl: string,
  request: MeshRequest,
  bounds: MeshRequestLimits,
) => Promise<Result<MeshResponse, MeshFailure>>;

/**
 * Hooks that limit the memory used by one request for an event list. A host that runs many naras
 * provides them.
 */
export interface ListRequestHooks extends NeedsReadPermit {
  /**
   * Replaces `MeshTransport.send` for this request, so that the host can account for the response
   * size.
   */
  readonly send?: MeshSend;
}

/**
 * The name, key and address of a peer as reported by a third party. The peer must still
 * authenticate itself.
 */
export interface MeshHint {
  readonly name: string;
  /** Base64, 32 bytes. */
  readonly publicKey: string;
  /** The peer's mesh address (`MeshIP` in its hey_there). Never empty. */
  readonly meshIp: string;
}

/**
 * Looks up the peer with the given name, or up to 16 peers if the name is omitted. The result never
 * includes the calling nara. Never rejects.
 */
export type MeshHints = (name?: string) => Promise<readonly MeshHint[]>;

/**
 * A resident of the nara's own server. The nara trusts a bootstrap peer by configuration, and
 * learns from that peer which other naras to trust (docs/explanation/trust-and-life.md).
 */
export interface BootstrapPeer {
  readonly name: string;
  /** Base64, 32 bytes. */
  readonly publicKey: string;
}

/** Maximum number of bootstrap peers that a relay announces. */
export const maxBootstrapPeers = 8;

/** What is known about a round trip. Without recent evidence either way, it is `unknown`. */
export type RoundTripHealth = "unknown" | "ok" | "failing";

/** How a relay is connected to outside naras, which are those of other servers and Go naras. */
export interface RelayStatus {
  /** Its naras announce their addresses only while the mesh is `public`. */
  readonly mesh: "private" | "public" | "withdrawn";
  /** Whether its messages come back from the external broker. Absent with the built-in broker. */
  readonly broker?: RoundTripHealth | undefined;
  /** Whether outside naras respond to its requests. */
  readonly outbound: RoundTripHealth;
  /** Whether outside naras send requests to its naras. */
  readonly inbound: RoundTripHealth;
  /** Set when the relay shuts down, and is about to publish this nara's last will. @internal */
  readonly isSigningOff?: boolean | undefined;
  /** Set if the plaza spans several brokers or servers, of which none hears all clients. @internal */
  readonly isPlazaShared?: boolean | undefined;
}

/**
 * Carries HTTP between a nara and its peers: in memory, through a relay's tunnel, or over the
 * nara's own socket (docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 */
export interface MeshTransport {
  /** Returns what admits the nara to the plaza of a closed village, and undefined in an open one. */
  readonly pass?: () => string | undefined;
  readonly send: MeshSend;
  /** Peer discovery. Absent if the transport does not support it. */
  readonly hints?: MeshHints;
  /**
   * Looks up the public keys for which up to 16 names are reserved on the nara's server, across all
   * villages. Resolves to undefined if the relay does not respond. Absent if there is no relay.
   */
  readonly findOwners?: (names: readonly string[]) => Promise<readonly MeshHint[] | undefined>;
  /**
   * Returns the 1-based number of the village to which the server has assigned this nara. Absent if
   * there is no relay.
   */
  readonly village?: () => number;
  /** Absent if the kind follows from the village's number. @internal */
  readonly villageKind?: VillageKind;
  /** Returns the relay's status, or undefined without a connection. Absent if there is no tunnel. */
  readonly relayStatus?: () => RelayStatus | undefined;
  /** Returns whether the tunnel has failed or stalled, and is not open again. Absent without one. */
  readonly isLost?: () => boolean;
  /** Returns this nara's bootstrap peers. Absent if it has none. */
  readonly bootstrapPeers?: () => readonly BootstrapPeer[];
  /**
   * Returns false only for a resident, and for what passes for a Go nara on an external broker.
   * Present only for the residents of a server.
   */
  readonly mayBeVisitor?: (name: string) => boolean;
  /**
   * Registers a signed chau event as a last will. The relay publishes the will if this nara
   * disconnects without saying chau. Replaces the previous will; undefined clears it. Absent if
   * there is no relay.
   */
  readonly setLastWill?: (event: string | undefined) => void;
  /**
   * Runs `request`, which fetches an event list from a peer and decodes it, under the host's memory
   * limits. Absent unless the host runs several naras.
   *
   * The host releases the read permit one event loop iteration after `request` has settled. To keep
   * the permit while the events are verified, call `holdReadPermitUntil` before then. So do not
   * await a timer or a peer between the two calls.
   */
  readonly withListRequest?: <Value>(
    request: (hooks: ListRequestHooks) => Promise<Value>,
  ) => Promise<Value>;
  /**
   * Delays the release of read permits until `ingestion` settles. The nara calls this whenever it
   * starts to verify and store an event list. Absent unless the host runs several naras.
   */
  readonly holdReadPermitUntil?: (ingestion: Promise<unknown>) => void;
  /**
   * Passes incoming requests to `handler`, possibly concurrently, until the returned function is
   * called.
   */
  serve(handler: MeshHandler): () => void;
  /**
   * Returns the address at which peers reach this nara (`MeshIP` in its hey_there), or undefined if
   * the nara has no address.
   */
  address(): string | undefined;
  /** Returns a human-readable reason why peers cannot reach this nara, or undefined if they can. */
  unreachableReason(): string | undefined;
  /**
   * Calls `listener` whenever `address`, `unreachableReason`, `village`, `relayStatus` or
   * `bootstrapPeers` changes, until the returned function is called.
   */
  onChange(listener: () => void): () => void;
}

const notConnected = "this nara is not connected to the mesh";

/** The null transport, for a nara that has no mesh address and uses only the plaza. */
export const noMesh: MeshTransport = {
  send: async () => err({ type: "unreachable", message: notConnected }),
  serve: () => () => {},
  address: () => undefined,
  unreachableReason: () => notConnected,
  onChange: () => () => {},
};

/** A plaza that never opens. */
export const noPlaza: Plaza = {
  address: "",
  connect: () => ({ subscribe: async () => false, publish: () => false, close: async () => {} }),
};
