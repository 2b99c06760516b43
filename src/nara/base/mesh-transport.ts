/**
 * HTTP requests and responses between naras, independent of how they are transported
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 */
import { type Outcome, refuse } from "./outcome.ts";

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
 * Sends one request to a base URL (address.ts, `meshUrl`) and resolves with the response. It does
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

/** Connects a nara with its peers: in memory, through a relay's tunnel, or with its own socket. */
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
   * which no promise of `keepMemoryUntil` is pending. So a service must pass the events to `nara.take`
   * without waiting for a timer or a peer. It may only wait for an earlier `nara.take`.
   */
  readonly askForList?: <Value>(ask: (question: ListQuestion) => Promise<Value>) => Promise<Value>;
  /** The nara calls it for each `nara.take`, which verifies events. Absent like `askForList`. */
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
