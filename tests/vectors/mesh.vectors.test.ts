/**
 * Compares HTTP between naras with the Go reference: signatures, verification results, and the
 * responses of all endpoints.
 */
import { expect } from "vitest";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import {
  decodeSyncEvent,
  eventId,
  newSyncEvent,
  type SyncEvent,
  signedDigest,
} from "../../src/nara/events/sync-event.ts";
import type { Coordinate } from "../../src/nara/identity/barrio.ts";
import type { MeshNeighbour } from "../../src/nara/mesh/endpoints/endpoint.ts";
import {
  requestText,
  responseText,
  signRequest,
  signResponse,
  verifyRequest,
  verifyResponse,
} from "../../src/nara/mesh/wire/auth.ts";
import { parseTarget, queryValue } from "../../src/nara/mesh/wire/http.ts";
import { meshUrl } from "../../src/nara/mesh/wire/protocol.ts";
import { addEvent } from "../../src/nara/testing/add-event.ts";
import {
  createMeshNara,
  headersOf,
  meshHeaders,
  textOf,
} from "../../src/nara/testing/mesh-nara.ts";
import { jsonOf, stoppedAt } from "./exchanges.ts";
import { isValidClaim, keyPairOf, publicKeyOf, type Signer } from "./signers.ts";
import { coverSections, testCases, vectors } from "./support.ts";

interface Headers {
  readonly [name: string]: string;
}

interface RequestCase {
  readonly from: string;
  readonly headers: Headers;
  readonly method: string;
  readonly path: string;
  readonly signs: string;
  readonly timestamp: string;
}

interface ResponseCase {
  readonly from: string;
  readonly bodyBase64: string;
  readonly headers: Headers;
  readonly signs: string;
}

interface VerifyCase {
  readonly error: string | null;
  readonly verified: string;
  readonly headers: Headers;
}

interface VerifyRequestCase extends VerifyCase {
  readonly method: string;
  readonly path: string;
  readonly url: string;
  readonly nowMs: string;
}

interface VerifyResponseCase extends VerifyCase {
  readonly bodyBase64: string;
}

interface HandlerCase {
  readonly name: string;
  readonly me: string;
  readonly method: string;
  readonly url: string;
  readonly headers: Headers;
  readonly body: string;
  readonly status: number;
  readonly responseHeaders: Headers;
  readonly responseBody: string;
  /** The number of events in the ledger after the request. */
  readonly events?: number;
}

const shared = vectors<{
  readonly people?: readonly Signer[];
  readonly verifyRequest?: readonly VerifyCase[];
  readonly verifyResponse?: readonly VerifyCase[];
  readonly handlers?: readonly HandlerCase[];
}>("mesh.json");
const people = new Map((shared.people ?? []).map((signer) => [signer.name, signer]));
const noble = createNobleCrypto();

coverSections("mesh.json", {
  meshURL: (cases: readonly { readonly ip: string; readonly url: string }[]) =>
    testCases(cases, ({ ip, url }) => expect(meshUrl(ip)).toBe(url)),
  requests: (cases: readonly RequestCase[]) => testCases(cases, checkRequest),
  responses: (cases: readonly ResponseCase[]) => testCases(cases, checkResponse),
  verifyRequest: (cases: readonly VerifyRequestCase[]) => testCases(cases, checkVerifyRequest),
  verifyResponse: (cases: readonly VerifyResponseCase[]) => testCases(cases, checkVerifyResponse),
  handlers: (cases: readonly HandlerCase[]) => testCases(cases, checkHandler),
});

function checkRequest({ from, headers, method, path, signs, timestamp }: RequestCase): void {
  const author = { name: from, keyPair: keyPairOf(signerOf(from)) };
  expect(requestText(from, BigInt(timestamp), method, path)).toBe(signs);
  const nowNs = BigInt(timestamp) * 1_000_000n;
  expect(new Map(signRequest(author, nowNs, { method, path }))).toEqual(meshHeaders(headers));
}

function checkResponse({ from, bodyBase64, headers, signs }: ResponseCase): void {
  const author = { name: from, keyPair: keyPairOf(signerOf(from)) };
  const body = Buffer.from(bodyBase64, "base64");
  const atMs = BigInt(headers["X-Nara-Timestamp"] ?? "");
  expect(responseText(from, atMs, body)).toBe(signs);
  const signed = signResponse(author, atMs * 1_000_000n, body);
  expect(new Map(signed)).toEqual(meshHeaders(headers));
}

/** The names that a recorded error reports as unknown. `auth` withholds their keys. */
const unknownNames = new Set(
  [...(shared.verifyRequest ?? []), ...(shared.verifyResponse ?? [])].flatMap(
    ({ error }) => /^unknown (?:sender|responder): (.*)$/s.exec(error ?? "")?.[1] ?? [],
  ),
);
const auth = {
  crypto: noble,
  keyOf: (name: string) => (unknownNames.has(name) ? undefined : people.get(name)?.publicKey),
};

async function checkVerifyRequest(row: VerifyRequestCase): Promise<void> {
  const path = parseTarget(row.url)?.path ?? "";
  expect(path).toBe(row.path);
  const request = { headers: meshHeaders(row.headers), method: row.method, path };
  const result = await verifyRequest(request, BigInt(row.nowMs) * 1_000_000n, auth);
  expect(result.ok ? result.value.name : result.error.text).toBe(row.error ?? row.verified);
  expect(result.ok).toBe(row.error === null);
}

async function checkVerifyResponse(row: VerifyResponseCase): Promise<void> {
  const body = Buffer.from(row.bodyBase64, "base64");
  const result = await verifyResponse({ headers: meshHeaders(row.headers), body }, auth);
  expect(result.ok ? result.value.name : result.error.text).toBe(row.error ?? row.verified);
  expect(result.ok).toBe(row.error === null);
}

async function checkHandler(row: HandlerCase): Promise<void> {
  const nara = naraOf(row);
  const response = await nara.handle({
    method: row.method,
    target: row.url,
    headers: meshHeaders(row.headers),
    body: utf8(row.body),
  });
  const ours = stricter(row);
  expect(textOf(response)).toBe(ours?.body ?? row.responseBody);
  expect(response.status).toBe(ours?.status ?? row.status);
  if (ours === undefined) {
    expect(headersOf(response)).toEqual(Object.fromEntries(meshHeaders(row.responseHeaders)));
    if (row.events !== undefined) expect(nara.ledger.count()).toBe(row.events);
  } else {
    expect(nara.ledger.count()).toBe(ours.events);
  }
}

/** Creates a nara with the state that the recorded responses imply. */
function naraOf(row: HandlerCase): ReturnType<typeof createMeshNara> {
  const recorded = jsonOf(row.responseBody);
  const target = queryValue(row.url.split("?")[1] ?? "", "target");
  const neighbours = neighboursOf(row.me);
  if (row.name.includes("known without key")) {
    neighbours.push({ name: target, meshIp: "", isOnline: false });
  }
  const nara = createMeshNara({
    me: signerOf(row.me),
    keyPair: keyPairOf(signerOf(row.me)),
    clock: stoppedAt(nowNs()),
    known: neighbours.flatMap(({ name }) => people.get(name) ?? []),
    neighbours,
    meshIp: String(recorded.mesh_ip ?? ""),
    coordinates: (recorded.coordinates ?? undefined) as Coordinate | undefined,
    more: row.name.includes("with a runtime") ? { receiveMessage: async () => {} } : {},
  });
  if (Number(recorded.total) > 0) {
    for (const event of checkpointsOf(Number(recorded.total))) {
      expect(addEvent(nara.ledger, event).ok).toBe(true);
    }
  }
  return nara;
}

/**
 * Infers the recorded nara's neighbours from its peer query responses. A neighbour is online if it
 * was the target of a redirect.
 */
function neighboursOf(me: string): MeshNeighbour[] {
  const queries = (shared.handlers ?? []).filter(
    (row) => row.me === me && row.url.startsWith("/peer/query?"),
  );
  const onlineNames = new Set(
    queries.map(({ responseHeaders }) => responseHeaders["X-Nara-Redirect-To"]),
  );
  const addresses = new Map(
    queries
      .filter(({ status }) => status === 200)
      .map(({ responseBody }) => jsonOf(responseBody))
      .map((recorded) => [String(recorded.target), String(recorded.mesh_ip ?? "")]),
  );
  return [...addresses].map(([name, meshIp]) => {
    return { name, meshIp, isOnline: onlineNames.has(name) };
  });
}

interface Stricter {
  readonly status: number;
  readonly body: string;
  readonly events: number;
}

/**
 * Returns this port's response to a request that it rejects and the reference accepts, or undefined
 * if both agree (docs/reference/differences.md, "HTTP between naras").
 */
function stricter(row: HandlerCase): Stricter | undefined {
  if (row.status !== 200 || row.method !== "POST") return undefined;
  const request = jsonOf(row.body);
  const sender = row.headers["X-Nara-Name"];
  const claimed = row.url === "/dm" ? request.emitter : request.from;
  if (["/events/sync", "/gossip/zine", "/dm"].includes(row.url) && claimed !== sender) {
    return { status: 403, body: "from is not the sender\n", events: 0 };
  }
  if (row.url === "/gossip/zine" && !isWithin(Number(request.created_at), 300, 60)) {
    return { status: 403, body: "Zine is not of now\n", events: 0 };
  }
  if (row.url === "/dm" && !isWithin(Number(request.ts) / 1e9, Number.POSITIVE_INFINITY, 60)) {
    return { status: 200, body: `{"from":"${row.me}","success":false}\n`, events: 0 };
  }
  return row.url === "/api/events/import" ? importedByRule(request) : undefined;
}

/** Returns whether `atS` is at most `agoS` in the past and at most `aheadS` in the future. */
function isWithin(atS: number, agoS: number, aheadS: number): boolean {
  const ageS = Number(nowNs()) / 1e9 - atS;
  return ageS <= agoS && ageS >= -aheadS;
}

/**
 * Computes the expected import result. This port verifies imported events like all others, and
 * counts each rejected one as a warning.
 */
function importedByRule({ events }: { readonly events?: unknown }): Stricter | undefined {
  if (!Array.isArray(events)) return undefined;
  const believed = events.flatMap((sent) => {
    const event = eventOf(sent);
    return event !== undefined && isBelievable(event) ? [event.id] : [];
  });
  const imported = new Set(believed).size;
  const warnings = events.length - believed.length;
  if (warnings === 0) return undefined;
  const counts = `"imported":${imported},"duplicates":${believed.length - imported}`;
  const body = `{"success":true,${counts},"warnings":${warnings}}\n`;
  return { status: 200, body, events: imported };
}

/**
 * Returns whether the id matches the content, and the event is an unsigned observation or is signed
 * by a known nara.
 */
function isBelievable(event: SyncEvent): boolean {
  if (eventId(event) !== event.id) return false;
  if (event.emitter === "" || event.sig === "") return event.kind === "observation";
  const publicKey = publicKeyOf(people.get(event.emitter));
  const signature = Buffer.from(event.sig, "base64");
  return isValidClaim({ publicKey, message: signedDigest(event), signature });
}

function eventOf(sent: unknown): SyncEvent | undefined {
  const decoded = decodeSyncEvent(JSON.stringify(sent).replace(/"ts":"(\d+)"/, '"ts":$1'));
  return decoded.ok ? decoded.value : undefined;
}

/** Returns the time at which all cases were signed. */
function nowNs(): bigint {
  const [signed] = (shared.handlers ?? []).flatMap((row) => row.headers["X-Nara-Timestamp"] ?? []);
  return BigInt(signed ?? "0") * 1_000_000n;
}

/**
 * Reconstructs the reference's checkpoints from its recorded pages, with placeholders for those
 * that no page shows.
 */
function checkpointsOf(total: number): readonly SyncEvent[] {
  const events = Array.from({ length: total }, (_, index) => placeholder(index));
  for (const { responseBody } of shared.handlers ?? []) {
    const page = jsonOf(responseBody);
    if (Number(page.total) !== total || !Array.isArray(page.checkpoints)) continue;
    for (const [index, sent] of page.checkpoints.entries()) {
      const event = eventOf(sent);
      if (event !== undefined) events[Number(page.offset) + index] = event;
    }
  }
  return events;
}

const placeholder = (index: number): SyncEvent =>
  newSyncEvent("checkpoint", nowNs() + BigInt(index), {
    subject: `untold-${index}`,
    as_of_time: 1n,
  });

function signerOf(name: string): Signer {
  const signer = people.get(name);
  if (signer === undefined) throw new Error(`nobody is called ${name}`);
  return signer;
}
