/**
 * The interface between the mesh router and its endpoints. An endpoint handles the requests for one
 * path.
 */

import type { DropReason } from "../../base/drops.ts";
import type {
  Clock,
  Crypto,
  KeyPair,
  MeshRequest,
  MeshResponse,
  Ports,
  Random,
} from "../../base/ports.ts";
import type { Result } from "../../base/result.ts";
import { waitAtMost } from "../../base/retry.ts";
import type { MessageEntry, Tracer } from "../../base/tracer.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import type { Coordinate } from "../../identity/barrio.ts";
import type { Ledger } from "../../ledger/ledger.ts";
import type { ReportLookup } from "../../life/go-naras.ts";
import type { Lives } from "../../life/lives.ts";
import type { Clout } from "../../projections/clout.ts";
import type { EventStorage } from "../../sync/dump.ts";
import type { PrintedEvent } from "../../sync/zine.ts";
import type { Acquaintance } from "../../trust/acquaintances.ts";
import type { Directory } from "../../trust/directory.ts";
import type { EventOrigin } from "../../trust/event-verifier.ts";
import type { Ingestion } from "../../trust/ingestion.ts";
import type { Caller } from "../wire/http.ts";
import type { MeshPath, Postcard } from "../wire/protocol.ts";
import type { WorkBudget } from "./work-budget.ts";

export type CreateEndpoint = (deps: EndpointDeps) => Endpoint;

export type Endpoint = PublicEndpoint | AuthenticatedEndpoint;

/** An endpoint that accepts unsigned requests. */
export interface PublicEndpoint extends EndpointOptions {
  readonly isAuthenticated: false;
  handle(request: EndpointRequest): EndpointResponse | Promise<EndpointResponse>;
}

/** An endpoint whose requests must be signed. Its responses are signed too. */
export interface AuthenticatedEndpoint extends EndpointOptions {
  readonly isAuthenticated: true;
  handle(request: AuthenticatedRequest): EndpointResponse | Promise<EndpointResponse>;
}

export interface EndpointResponse extends MeshResponse {
  /** The number of events, if the body is a list of events. Only such responses are traced. */
  readonly eventCount?: number;
}

interface EndpointOptions {
  readonly path: MeshPath;
  /**
   * Whether the endpoint has no side effects. If so, a request may be repeated with the same
   * signature.
   */
  readonly onlyReads: boolean;
  /** The maximum size of the request body; 0 if the body is ignored. */
  readonly maxBodyBytes: number;
  readonly cost: RequestCost;
  /** True if the request is traced once its body has been read, and not by the router. */
  readonly tracesItself?: true;
  /** True if the response describes the whole ledger, and is thus wrong during a restoration. */
  readonly servesHistory?: true;
}

/**
 * How the CPU time of a request is charged to the caller's rate limit (work-budget.ts).
 *
 * | cost | meaning |
 * |---|---|
 * | `"free"` | not charged, and never rate limited |
 * | `"measured"` | the handler is synchronous, and its measured time is charged |
 * | a function | the handler is asynchronous. The function estimates the milliseconds from the size of the body, which are charged up front. Any measured time beyond the estimate is charged too |
 */
export type RequestCost = "free" | "measured" | ((bodyBytes: number) => number);

export interface EndpointRequest extends Pick<MeshRequest, "method" | "headers"> {
  readonly rawQuery: string;
  /** The body, decoded as UTF-8. */
  readonly body: string;
  /** The caller whose rate limit is charged. For a replay, the caller is anonymous. */
  readonly payer: Caller;
  /**
   * Runs `work` and charges its time to `payer`. Use it after an `await`, because the router
   * measures only the synchronous start of a handler.
   */
  measure<Output>(work: () => Output): Output;
  /** Counts and traces that the request is dropped, or else `eventCount` of its events. */
  drop(reason: DropReason, eventCount?: number): void;
}

export interface AuthenticatedRequest extends EndpointRequest {
  /** The authenticated name of the sender. */
  readonly sender: string;
  /**
   * Whether the request's signature has been used before. If so, a third party may have replayed
   * the sender's headers.
   */
  readonly isReplay: boolean;
}

/** The information about a neighbour that endpoints may disclose to peers. */
export interface MeshNeighbour {
  readonly name: string;
  /** The neighbour's mesh address (`MeshIP`), if known. */
  readonly meshIp: string | undefined;
  readonly isOnline: boolean;
}

/** The statistics of one zine exchange. */
export interface ZineExchange {
  /** The number of events in the peer's zine. */
  readonly received: number;
  /** The number of events in this nara's zine. */
  readonly sent: number;
}

/** The combined dependencies of all endpoints. */
export interface EndpointDeps
  extends Pick<Ports, "sharing" | "onRequestError" | "findAppearances"> {
  readonly me: {
    readonly name: string;
    /** Base64. */
    readonly publicKey: string;
  };
  readonly keyPair: Pick<KeyPair, "sign" | "publicKey">;
  readonly clock: Clock;
  readonly random: Pick<Random, "bytes">;
  readonly crypto: Pick<Crypto, "verify">;
  readonly directory: Pick<Directory, "pin" | "idOf" | "keyOf">;
  readonly ledger: Ledger;
  readonly lives: ReportLookup & Pick<Lives, "hasExpired">;
  readonly clout: Pick<Clout, "scores">;
  /** Additional endpoints, such as those that only residents serve. */
  readonly extraEndpoints?: readonly CreateEndpoint[] | undefined;
  readonly ingestion: Ingestion;
  /** Returns the classes of interactions and the labels of service events that this nara stores. */
  interests?(): readonly string[];
  readonly workBudget: WorkBudget;
  /** Returns this nara's mesh address (`MeshIP`), if it has one. */
  meshIp(): string | undefined;
  /** Returns whether this nara has said chau and is shutting down. */
  hasSaidChau?(): boolean;
  /** Returns whether stored events are still being loaded into the ledger. */
  isRestoring?(): boolean;
  /** Returns undefined if this nara holds its events only in memory. */
  eventStorage?(): EventStorage | undefined;
  coordinates(): Coordinate | undefined;
  neighbour(name: string): MeshNeighbour | undefined;
  neighbours(): Iterable<MeshNeighbour>;
  /** Returns all naras that this nara knows, the most trusted first. */
  acquaintances(): readonly Acquaintance[];
  /**
   * Records that a peer has sent a zine or event of its own, which shows that the peer is online.
   *
   * @param atS when the zine or event was created, in Unix seconds by the sender's clock; at most
   *   60 s in the future
   */
  onLivenessEvidence(name: string, atS: number): void;
  /** Called after a zine exchange with a peer. */
  onZine?(exchange: ZineExchange): void;
  /** Returns the events for this nara's zine to `receiver`. */
  zineContents(receiver: string): readonly PrintedEvent[];
  /**
   * Counts dropped requests or events. Endpoints call `EndpointRequest.drop` instead.
   * @param count defaults to 1
   */
  countDrop(reason: DropReason, count?: number): void;
  /** Counts and traces a dropped event. */
  dropEvent(reason: DropReason, event: SyncEvent, origin: EventOrigin): void;
  readonly tracer?: Tracer<MessageEntry>;
  /** Looks up the public key of a nara, unless the key is already known. */
  resolveKey(name: string): Promise<unknown>;
  /**
   * Passes the body of a `/mesh/message` request to the service that handles its kind, such as the
   * stash. If undefined, that endpoint responds with 503.
   */
  receiveMessage?(text: string): Promise<unknown>;
  /**
   * Verifies a postcard, signs it and forwards it to the next hop. Any error is sent back to the
   * sender. This property is undefined while this nara does not forward postcards.
   *
   * @param sender the nara that sent the request
   * @param isReplay see {@link AuthenticatedRequest.isReplay}
   */
  readonly carryPostcard?:
    | ((postcard: Postcard, sender: string, isReplay: boolean) => Promise<Result<void>>)
    | undefined;
}

/** The timeout for key lookups. It is below the reference's usual request timeout of 5 s. */
const maxLookupMs = 3_000;

/**
 * Looks up the public keys of those `names` that are unknown. Resolves when all lookups have
 * finished, or after the timeout.
 */
export const awaitKeys = (
  { clock, resolveKey }: Pick<EndpointDeps, "clock" | "resolveKey">,
  names: readonly string[],
): Promise<void> =>
  waitAtMost(clock, maxLookupMs, Promise.all(names.map((name) => resolveKey(name))));
