/**
 * What the routes of the web API share: their type, their view of the nara, and how they print JSON.
 *
 * As in the reference, some responses are Go maps with sorted keys, and others are structs with keys in the
 * declared order. The print functions take and return JSON texts.
 */

import type { DropReason } from "../base/drops.ts";
import type { ErrorLog } from "../base/listeners.ts";
import { secondsOf } from "../base/nanoseconds.ts";
import type { Outcome } from "../base/outcome.ts";
import type { Clock, Crypto, MeshHeaders, MeshResponse } from "../base/ports.ts";
import type { TierOf } from "../base/tiers.ts";
import { goFloat, goMap, goString } from "../codec/go-format.ts";
import type { Ledger } from "../ledger/ledger-types.ts";
import type { Life, Lives } from "../life/lives.ts";
import type { WorkBudget } from "../mesh/endpoints/work-budget.ts";
import type { Postcard } from "../mesh/wire/protocol.ts";
import type { Neighbour } from "../neighbours/neighbour.ts";
import type { NaraStatus } from "../neighbours/status.ts";
import type { Projections } from "../projections/projections.ts";
import type { Stash } from "../services/stash/stash.ts";
import type { Keyring } from "../trust/keyring.ts";
import type { Barrio } from "../view/view.ts";

/** The part of the stash that the owner can use over HTTP. */
export type StashOfWebApi = Pick<Stash, "note" | "views" | "write">;

/** Only `startJourney` and `stash` can change the nara. */
export interface WebApiParts {
  /** Gets the exceptions of stream listeners. */
  readonly logger?: ErrorLog;
  readonly me: {
    readonly name: string;
    /** Base64. */
    readonly publicKey: string;
  };
  readonly clock: Pick<Clock, "nowNs" | "monotonicMs" | "yieldToEventLoop">;
  readonly crypto: Pick<Crypto, "verify">;
  readonly keyring: Pick<Keyring, "idOf" | "keyOf" | "keyOfId" | "nameOfId">;
  readonly ledger: Pick<
    Ledger,
    | "about"
    | "ofKind"
    | "count"
    | "countsByKind"
    | "criticalCount"
    | "events"
    | "get"
    | "isTrusted"
    | "newest"
    | "onAdd"
    | "trustOf"
    | "targeting"
  >;
  readonly projections: Projections;
  readonly lives: Pick<Lives, "lifeOf" | "names" | "believedEventsAbout">;
  readonly tierOf: TierOf;
  /**
   * In read-only mode, the nara does not list itself (the reference's `getNarae`, `http_api.go`).
   */
  isReadOnly?(): boolean;
  /** The current Status of this nara. */
  status(): NaraStatus;
  /** What this nara remembers about itself. */
  life(): Life;
  barrio(): Barrio;
  barrioOf(neighbour: Neighbour): Barrio;
  neighbour(name: string): Neighbour | undefined;
  neighbours(): readonly Neighbour[];
  /**
   * The postcards of this nara that have come home, the latest first. Missing if there are no
   * postcards.
   */
  journeys?(): readonly Postcard[];
  /**
   * Sends a postcard for the owner. A refusal is a sentence for people. Undefined if no postcards
   * can be sent at the moment.
   */
  readonly startJourney?:
    | ((message: string) => Promise<Outcome<Pick<Postcard, "id" | "message">>>)
    | undefined;
  /** Missing if there is no stash. */
  readonly stash?: StashOfWebApi;
  readonly workBudget: WorkBudget;
  countDrop(reason: DropReason): void;
}

export interface WebQuestion {
  readonly method: string;
  /** Decoded. */
  readonly path: string;
  /**
   * The decoded rest of the path after the prefix of the route; "" for a route without a prefix.
   */
  readonly rest: string;
  readonly rawQuery: string;
  readonly headers: MeshHeaders;
  readonly body: Uint8Array;
}

export interface WebRoute {
  /** The path. If it ends with a slash, it is a prefix, except `/`. */
  readonly path: string;
  /** Only the owner may use this route. The work budget does not limit it. */
  readonly isForOwner?: boolean;
  answer(question: WebQuestion): MeshResponse | Promise<MeshResponse>;
}

export const nowS = (parts: Pick<WebApiParts, "clock">): number => secondsOf(parts.clock.nowNs());

/** The content type of the inspector's answers. All other answers also name a charset. */
export const plainJson = { contentType: "application/json" };

type Fields = Readonly<Record<string, string>>;

/** A Go map, with sorted keys. */
export const mapOf = (fields: Fields): string =>
  goMap(new Map(Object.entries(fields)), (json) => json);

/** A Go struct, with keys in the given order. */
export const structOf = (fields: Fields): string =>
  `{${Object.entries(fields)
    .map(([key, json]) => `${goString(key)}:${json}`)
    .join(",")}}`;

export const listOf = (items: readonly string[]): string => `[${items.join(",")}]`;

/** A Go slice that is null while it is empty. */
export const listOrNull = (items: readonly string[]): string =>
  items.length === 0 ? "null" : listOf(items);

/**
 * A document that was read into Go's `map[string]interface{}` and printed again, with all keys
 * sorted.
 */
export function sortedKeys(value: unknown): string {
  if (typeof value === "string") return goString(value);
  if (typeof value === "number") return goFloat(value);
  if (typeof value === "boolean") return String(value);
  if (Array.isArray(value)) return listOf(value.map(sortedKeys));
  if (typeof value !== "object" || value === null) return "null";
  return goMap(new Map<string, unknown>(Object.entries(value)), sortedKeys);
}
