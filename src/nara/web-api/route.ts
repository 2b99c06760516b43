/**
 * What the routes of the web API share: their type, their view of the nara, and how they print JSON.
 *
 * As in the reference, most responses are Go maps with sorted keys, and others are structs with keys in the
 * declared order.
 */
import type { DropReason } from "../base/drops.ts";
import type { ErrorLog } from "../base/listeners.ts";
import { secondsOf } from "../base/nanoseconds.ts";
import type { Outcome } from "../base/outcome.ts";
import type { Clock, Crypto, MeshHeaders, MeshResponse } from "../base/ports.ts";
import type { TierOf } from "../base/tiers.ts";
import { goFloat, goMap, goString } from "../codec/go-format.ts";
import type { Ledger } from "../ledger/ledger.ts";
import type { Life, Lives } from "../life/lives.ts";
import type { WorkBudget } from "../mesh/endpoints/work-budget.ts";
import { jsonText } from "../mesh/wire/http.ts";
import type { Postcard } from "../mesh/wire/protocol.ts";
import type { Neighbour } from "../neighbours/neighbour.ts";
import type { NaraStatus } from "../neighbours/status.ts";
import type { Projections } from "../projections/projections.ts";
import type { Stash } from "../services/stash/stash.ts";
import type { Keyring } from "../trust/keyring.ts";
import type { Barrio } from "../view/view.ts";

/** Only `startJourney` and `stash` can change the nara. */
export interface WebApiDeps {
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
  readonly ledger: Ledger;
  readonly projections: Projections;
  readonly lives: Pick<Lives, "lifeOf" | "names" | "believedEventsAbout">;
  readonly tierOf: TierOf;
  /** In read-only mode, the nara does not list itself (the reference's `getNarae`, `http_api.go`). */
  isReadOnly(): boolean;
  /** The current Status of this nara. */
  status(): NaraStatus;
  /** What this nara remembers about itself. */
  life(): Life;
  barrio(): Barrio;
  barrioOf(neighbour: Neighbour): Barrio;
  neighbour(name: string): Neighbour | undefined;
  neighbours(): readonly Neighbour[];
  /** The postcards of this nara that have come home, the latest first. */
  journeys(): readonly Postcard[];
  /**
   * Sends a postcard for the owner. A refusal is a sentence for people. Undefined if no postcards
   * can be sent at the moment.
   */
  readonly startJourney?:
    | ((message: string) => Promise<Outcome<Pick<Postcard, "id" | "message">>>)
    | undefined;
  readonly stash: Pick<Stash, "note" | "views" | "write">;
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

export const nowS = (deps: Pick<WebApiDeps, "clock">): number => secondsOf(deps.clock.nowNs());

/** Members that are undefined are omitted. */
type JsonObject = { readonly [key: string]: Json | undefined };

export type Json =
  | string
  | number
  | bigint
  | boolean
  | null
  | RawJson
  | JsonObject
  | readonly Json[]
  | ReadonlyMap<string, Json>;

/** JSON that is printed already, like Go's `json.RawMessage`. */
export class RawJson {
  readonly text: string;
  constructor(text: string) {
    this.text = text;
  }
}

/** Prints a value like Go. Objects and maps are Go maps, so their keys are sorted. */
export function goJson(value: Json): string {
  if (typeof value === "string") return goString(value);
  if (typeof value === "number") return goFloat(value);
  if (typeof value !== "object" || value === null) return String(value);
  if (value instanceof RawJson) return value.text;
  if (Array.isArray(value)) return `[${value.map(goJson).join(",")}]`;
  return goMap(value instanceof Map ? value : new Map(membersOf(value as JsonObject)), goJson);
}

/** A Go struct, with keys in the given order. */
export function structOf(fields: JsonObject): RawJson {
  const members = membersOf(fields).map(([key, value]) => `${goString(key)}:${goJson(value)}`);
  return new RawJson(`{${members.join(",")}}`);
}

const membersOf = (fields: JsonObject) =>
  Object.entries(fields).filter((member): member is [string, Json] => member[1] !== undefined);

/** A Go slice that is null while it is empty. */
export const listOrNull = (items: readonly Json[]): Json => (items.length === 0 ? null : items);

export const jsonResponse = (value: Json, status = 200): MeshResponse =>
  jsonText(goJson(value), { status });

/** A route that always responds with JSON. */
export const jsonRoute = (path: string, read: () => Json): WebRoute => ({
  path,
  answer: () => jsonResponse(read()),
});
