/** An endpoint answers one kind of request from peers. */

import type { DropReason } from "../../base/drops.ts";
import type { Outcome } from "../../base/outcome.ts";
import type {
  Clock,
  Crypto,
  KeyPair,
  MeshRequest,
  MeshResponse,
  Ports,
  Random,
} from "../../base/ports.ts";
import { waitAtMost } from "../../base/retry.ts";
import type { Coordinate } from "../../identity/barrio.ts";
import type { Ledger } from "../../ledger/ledger.ts";
import type { Clout } from "../../projections/clout.ts";
import type { PrintedEvent } from "../../sync/zine.ts";
import type { Acquaintance } from "../../trust/acquaintances.ts";
import type { Intake } from "../../trust/intake.ts";
import type { Keyring } from "../../trust/keyring.ts";
import type { Caller } from "../wire/http.ts";
import type { MeshPath, Postcard } from "../wire/protocol.ts";
import type { WorkBudget } from "./work-budget.ts";

export type CreateEndpoint = (deps: EndpointDeps) => Endpoint;

export interface Endpoint {
  readonly path: MeshPath;
  /** Whether the sender must sign the request. The answer is then signed, too. */
  readonly isAuthenticated: boolean;
  /** Whether a request changes nothing. Then it may be repeated with the same signature. */
  readonly onlyReads: boolean;
  /** Largest size of the body; 0 if the body is not used. */
  readonly maxBodyBytes: number;
  readonly cost: AnswerCost;
  answer(asked: EndpointRequest): MeshResponse | Promise<MeshResponse>;
}

/**
 * How much working time an answer costs (work-budget.ts).
 *
 * | cost | for |
 * |---|---|
 * | `"free"` | answers that everybody gets at any time |
 * | `"measured"` | answers that are made without a break |
 * | a function | answers that are made in parts. It estimates the milliseconds from the size of the body. If the measured parts take longer, their time counts |
 */
export type AnswerCost = "free" | "measured" | ((bodyBytes: number) => number);

export interface EndpointRequest extends Pick<MeshRequest, "method" | "headers"> {
  readonly rawQuery: string;
  /** UTF-8 text of the body. */
  readonly body: string;
  /** The verified name of the sender; "" if the endpoint needs none. */
  readonly sender: string;
  /** The signature may have been used before, so somebody other than the sender may have sent the request. */
  readonly isReplay: boolean;
  /** Who pays for the answer. It has the name of the sender, unless the request is a replay. */
  readonly payer: Caller;
  /** Runs a later part of the answer, and counts its time. The first part is always measured. */
  measure<Result>(work: () => Result): Result;
}

/** What peers may know about a neighbour. */
export interface MeshNeighbour {
  readonly name: string;
  /** `MeshIP`; "" while unknown. */
  readonly meshIp: string;
  readonly isOnline: boolean;
}

/** Two naras have given each other a zine. */
export interface ZineExchange {
  /** Number of events in the zine of the other nara. */
  readonly received: number;
  /** Number of events in the zine of this nara. */
  readonly sent: number;
}

/** What the endpoints need from the nara. Each one uses a part of it. */
export interface EndpointDeps extends Pick<Ports, "sharing"> {
  readonly me: {
    readonly name: string;
    /** Base64. */
    readonly publicKey: string;
  };
  readonly keyPair: Pick<KeyPair, "sign" | "publicKey">;
  readonly clock: Clock;
  readonly random: Pick<Random, "bytes">;
  readonly crypto: Pick<Crypto, "verify">;
  readonly keyring: Pick<Keyring, "confirm" | "idOf" | "keyOf">;
  readonly ledger: Ledger;
  readonly clout: Pick<Clout, "scores">;
  /** Endpoints that not every nara has. */
  readonly extraEndpoints?: readonly CreateEndpoint[] | undefined;
  readonly intake: Intake;
  readonly workBudget: WorkBudget;
  /** The `MeshIP` of this nara; "" for none. */
  meshIp(): string;
  /** This nara is stopping. */
  hasSaidChau?(): boolean;
  coordinates(): Coordinate | undefined;
  neighbour(name: string): MeshNeighbour | undefined;
  neighbours(): Iterable<MeshNeighbour>;
  /** All naras that this one knows, the most trusted first. */
  acquaintances(): readonly Acquaintance[];
  /**
   * A nara has sent something of its own, so it is online.
   *
   * @param atS when it was made, in Unix seconds by the sender's clock. It is at most 60 s in the
   * future
   */
  onSignOfLife(name: string, atS: number): void;
  /** This nara has exchanged zines with another one. */
  onZine?(exchange: ZineExchange): void;
  /** The events that a zine of this nara contains now. */
  zineContents(receiver: string): readonly PrintedEvent[];
  /** @param count how many were dropped; without it, one */
  countDrop(reason: DropReason, count?: number): void;
  /** Looks up the key of a nara, if it is unknown. */
  resolveKey(name: string): Promise<unknown>;
  /** Handles a runtime message. Missing while there is no runtime. */
  receiveMessage?(text: string): Promise<unknown>;
  /**
   * Verifies a postcard, signs it and sends it to its next carrier. A refusal is sent to the
   * sender. Undefined if this nara carries no postcards at the moment.
   *
   * @param sender the nara that has sent the postcard
   * @param isReplay see {@link EndpointRequest.isReplay}
   */
  readonly carryPostcard?:
    | ((postcard: Postcard, sender: string, isReplay: boolean) => Promise<Outcome<void>>)
    | undefined;
}

/** Go naras wait 5 s for most answers. */
const maxLookupMs = 3_000;

/**
 * Looks up unknown keys while a caller waits for its answer.
 *
 * @param names only those whose keys are unknown are looked up
 */
export const awaitKeys = (
  { clock, resolveKey }: Pick<EndpointDeps, "clock" | "resolveKey">,
  names: readonly string[],
): Promise<void> =>
  waitAtMost(clock, maxLookupMs, Promise.all(names.map((name) => resolveKey(name))));
