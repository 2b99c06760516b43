/**
 * The parts that all web API routes share: the route and dependency types, and JSON encoding.
 *
 * The JSON matches that of the Go reference implementation. Most responses are Go maps, whose keys
 * are sorted. The others are Go structs, whose keys are in declaration order.
 */

import type { Barrio } from "../base/appearance.ts";
import type { DropReason } from "../base/drops.ts";
import type { ErrorLog } from "../base/listeners.ts";
import { secondsOf } from "../base/nanoseconds.ts";
import type { Clock, Crypto, MeshHeaders, MeshResponse, Ports } from "../base/ports.ts";
import type { Result } from "../base/result.ts";
import type { TierOf } from "../base/tiers.ts";
import { goFloat, goMap, goString } from "../codec/go-format.ts";
import type { Ledger } from "../ledger/ledger.ts";
import type { Life, Lives } from "../life/lives.ts";
import type { WorkBudget } from "../mesh/endpoints/work-budget.ts";
import { rawJsonResponse } from "../mesh/wire/http.ts";
import type { Postcard } from "../mesh/wire/protocol.ts";
import type { Neighbour } from "../neighbours/neighbour.ts";
import type { NaraStatus } from "../neighbours/status.ts";
import type { Projections } from "../projections/projections.ts";
import type { PostcardError } from "../services/postcards/postcards.ts";
import type { Stash } from "../services/stash/stash.ts";
import type { Keyring } from "../trust/keyring.ts";

/** What the routes need from the nara. Only `startJourney` and `stash` can change its state. */
export interface WebApiDeps extends Pick<Ports, "onRequestError"> {
  /** Logs exceptions thrown by event stream listeners. */
  readonly logger?: ErrorLog;
  readonly me: {
    readonly name: string;
    /** Base64. */
    readonly publicKey: string;
  };
  readonly clock: Pick<Clock, "nowNs" | "monotonicMs" | "yieldToEventLoop">;
  readonly crypto: Pick<Crypto, "verify">;
  readonly keyring: Pick<Keyring, "idOf" | "keyOf" | "keyOfId" | "nameOfId">;
  /** Whatever this and the next two return by name leaves out removed naras (nara-web-api.ts). */
  readonly ledger: Pick<
    Ledger,
    "get" | "about" | "ofKind" | "targeting" | "newest" | "onAdd" | "events"
  > &
    Pick<Ledger, "trustOf" | "isTrusted" | "count" | "countsByKind" | "criticalCount">;
  readonly projections: Pick<Projections, "roundTrips"> & {
    readonly clout: Pick<Projections["clout"], "scores" | "scoreOf">;
    readonly teases: Pick<
      Projections["teases"],
      "givenByName" | "receivedByName" | "topPartnersOf"
    >;
  };
  readonly lives: Pick<Lives, "lifeOf" | "names" | "trustedEventsAbout">;
  readonly tierOf: TierOf;
  /**
   * Returns whether the nara is in read-only mode. It then omits itself from lists, like `getNarae`
   * in Go's `http_api.go`.
   */
  isReadOnly(): boolean;
  /** Returns the status that this nara currently publishes. */
  status(): NaraStatus;
  /** Returns this nara's own online state, start time, restarts and uptime. */
  life(): Life;
  barrio(): Barrio;
  barrioOf(neighbour: Neighbour): Barrio;
  neighbour(name: string): Neighbour | undefined;
  neighbours(): readonly Neighbour[];
  /** Returns this nara's postcards that have returned, newest first. */
  journeys(): readonly Postcard[];
  /**
   * Sends a postcard, and resolves with a human-readable error on failure. This property is
   * undefined while this nara cannot send postcards.
   */
  readonly startJourney?:
    | ((message: string) => Promise<Result<Pick<Postcard, "id" | "message">, PostcardError>>)
    | undefined;
  readonly stash: Pick<Stash, "note" | "views" | "write">;
  readonly workBudget: WorkBudget;
  countDrop(reason: DropReason): void;
}

export interface WebRequest {
  readonly method: string;
  /** The percent-decoded path. */
  readonly path: string;
  /** The part of `path` after the route's prefix, or "" for an exact route. */
  readonly rest: string;
  readonly rawQuery: string;
  readonly headers: MeshHeaders;
  readonly body: Uint8Array;
}

export interface WebRoute {
  /** The path to match. A trailing slash makes it a prefix, except for the root path `/`. */
  readonly path: string;
  /**
   * Whether the route requires a request signed with this nara's key. Such routes are exempt from
   * the CPU budget (`workBudget`).
   */
  readonly isForOwner?: boolean;
  handle(request: WebRequest): MeshResponse | Promise<MeshResponse>;
}

export const nowS = (deps: Pick<WebApiDeps, "clock">): number => secondsOf(deps.clock.nowNs());

/** A JSON object. Members that are undefined are omitted from the output. */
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

/** Pre-encoded JSON, like Go's `json.RawMessage`. */
export class RawJson {
  readonly text: string;
  constructor(text: string) {
    this.text = text;
  }
}

/**
 * Encodes a value as Go's `encoding/json` does. Objects and maps are treated as Go maps, so their
 * keys are sorted.
 */
export function goJson(value: Json): string {
  if (typeof value === "string") return goString(value);
  if (typeof value === "number") return goFloat(value);
  if (typeof value !== "object" || value === null) return String(value);
  if (value instanceof RawJson) return value.text;
  if (Array.isArray(value)) return `[${value.map(goJson).join(",")}]`;
  return goMap(value instanceof Map ? value : new Map(membersOf(value as JsonObject)), goJson);
}

/** Encodes an object as a Go struct, preserving the order of its keys. */
export function structOf(fields: JsonObject): RawJson {
  const members = membersOf(fields).map(([key, value]) => `${goString(key)}:${goJson(value)}`);
  return new RawJson(`{${members.join(",")}}`);
}

const membersOf = (fields: JsonObject) =>
  Object.entries(fields).filter((member): member is [string, Json] => member[1] !== undefined);

/** Returns null for an empty list, which is how Go encodes a nil slice. */
export const listOrNull = (items: readonly Json[]): Json => (items.length === 0 ? null : items);

export const jsonResponse = (value: Json, status = 200): MeshResponse =>
  rawJsonResponse(goJson(value), { status });

/** Creates a route that always responds with JSON. */
export const jsonRoute = (path: string, read: () => Json): WebRoute => ({
  path,
  handle: () => jsonResponse(read()),
});
