/**
 * Replays recorded HTTP exchanges between naras of the Go reference. This port must accept all
 * signatures and give the same responses. Before each request, the nara under test gets the state
 * that the recorded response implies. Random choices are checked only against their rules.
 */
import { expect, test } from "vitest";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import type { MeshResponse } from "../../src/nara/base/ports.ts";
import { err, ok } from "../../src/nara/base/result.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { decodeSyncEvent, type SyncEvent } from "../../src/nara/events/sync-event.ts";
import type { Coordinate } from "../../src/nara/identity/barrio.ts";
import { personalityOf } from "../../src/nara/identity/personality.ts";
import { isFresh, verifyRequest, verifyResponse } from "../../src/nara/mesh/wire/auth.ts";
import { queryValue } from "../../src/nara/mesh/wire/http.ts";
import { meshUrl } from "../../src/nara/mesh/wire/protocol.ts";
import { readSyncResponse, syncResponseClaim } from "../../src/nara/sync/sync-response.ts";
import { readZine, zineClaim } from "../../src/nara/sync/zine.ts";
import { addEvent } from "../../src/nara/testing/add-event.ts";
import { runAtOnce } from "../../src/nara/testing/event-lists.ts";
import {
  createMeshNara,
  headersOf,
  type MeshNara,
  meshHeaders,
  textOf,
} from "../../src/nara/testing/mesh-nara.ts";
import { passesPersonalityFilter } from "../../src/nara/trust/personality-filter.ts";
import { type HttpExchange, jsonOf, stoppedAt } from "./exchanges.ts";
import { isValidClaim, keyPairOf, publicKeyOf, type Signer } from "./signers.ts";
import { coverSections, expectOwnVectorsToHave } from "./support.ts";

interface CastLine {
  readonly type: "cast";
  readonly naras: readonly {
    readonly name: string;
    readonly id: string;
    readonly public_key: string;
    readonly soul: string;
    readonly mesh_ip: string;
  }[];
}

interface RecordedNara extends Signer {
  readonly meshIp: string;
}

const noble = createNobleCrypto();

coverSections("mesh-recording.jsonl", {
  lines(lines: readonly string[]) {
    const parsed = lines.map((line) => JSON.parse(line) as CastLine | HttpExchange);
    const cast = parsed.flatMap((line) => (line.type === "cast" ? membersOf(line) : []));
    const exchanges = parsed.filter((line) => line.type === "exchange").filter(isWhole);
    const keyOf = (name: string) => cast.find((member) => member.name === name)?.publicKey;

    test("all naras have an address", () => {
      expectOwnVectorsToHave(cast);
      for (const { meshIp } of cast) expect(URL.canParse(meshUrl(meshIp)), meshIp).toBe(true);
    });

    for (const [index, exchange] of exchanges.entries()) {
      const { at, server, method, path, query, status } = exchange;
      const name = `${index} ${server} ${method} ${path}${query && `?${query}`} ${status}`;

      test(`${name}: its signatures are valid`, async () => {
        const headers = meshHeaders(exchange.headers);
        if (headers.has("x-nara-signature")) {
          const request = { headers, method, path };
          const requestAuth = await verifyRequest(request, BigInt(at) * 1_000_000n, {
            keyOf,
            crypto: noble,
          });
          expect(requestAuth).toMatchObject({
            ok: true,
            value: { name: headers.get("x-nara-name") },
          });
        }
        const responseHeaders = meshHeaders(exchange.response_headers);
        if (!responseHeaders.has("x-nara-signature")) return;
        const body = utf8(exchange.response_body);
        const responseAuth = await verifyResponse(
          { headers: responseHeaders, body },
          { keyOf, crypto: noble },
        );
        expect(responseAuth).toMatchObject({ ok: true, value: { name: server } });
        expect(responseAuth.ok && isFresh(responseAuth.value, BigInt(at) * 1_000_000n)).toBe(true);
        expectSignedList(exchange, publicKeyOf(memberOf(cast, server)));
      });

      test(`${name}: this port gives the same response`, async () => {
        const nara = inPlaceOf(exchange, cast);
        const response = await nara.handle({
          method,
          target: query === "" ? path : `${path}?${query}`,
          headers: meshHeaders(exchange.headers),
          body: utf8(exchange.body),
        });
        expect(response.status).toBe(status);
        compare(exchange, response, cast);
      });
    }
  },
});

/** Returns whether an exchange has both bodies, because the recording omits large ones. */
const isWhole = ({ body, response_body: responseBody }: Partial<HttpExchange>): boolean =>
  body !== undefined && responseBody !== undefined;

/** Expects the list of events in a sync or zine response to have a valid signature. */
function expectSignedList(
  { path, status, response_body: body }: HttpExchange,
  key: Uint8Array,
): void {
  if (status !== 200) return;
  if (path === "/events/sync") {
    const read = runAtOnce(readSyncResponse(body));
    expect(read.ok && isValidClaim(syncResponseClaim(read.value, key))).toBe(true);
  }
  if (path === "/gossip/zine") {
    const read = runAtOnce(readZine(body));
    expect(read.ok && isValidClaim(zineClaim(read.value, key))).toBe(true);
  }
}

function inPlaceOf(exchange: HttpExchange, cast: readonly RecordedNara[]): MeshNara {
  const { server, path, status, response_body: responseBody } = exchange;
  const me = memberOf(cast, server);
  const isStranger = responseBody.startsWith("Authentication failed: unknown sender");
  const sender = exchange.headers["X-Nara-Name"];
  const read = jsonOf(responseBody);
  const personality = personalityOf(me.soul);
  const nara = createMeshNara({
    me,
    keyPair: keyPairOf(me),
    clock: stoppedAt(respondedAtNs(exchange)),
    known: cast.filter(({ name }) => !(isStranger && name === sender)),
    neighbours: cast
      .filter(({ name }) => name !== server)
      .map(({ name, meshIp }) => ({ name, meshIp, isOnline: true })),
    meshIp: me.meshIp,
    coordinates: (read.coordinates ?? undefined) as Coordinate | undefined,
    personality,
    more: {
      receiveMessage: async () => {},
      // Take the result for a postcard from the recording, because this test covers only HTTP.
      carryPostcard: async () => (status === 200 ? ok(undefined) : err(responseBody.trimEnd())),
    },
  });
  for (const event of [...eventsIn(read.events), ...eventsIn(read.checkpoints)]) {
    addEvent(nara.ledger, event);
  }
  if (path === "/dm" && responseBody.includes('"success":false')) {
    // The recorded nara ignored the event. Unless its personality explains that, it already had the
    // event.
    for (const event of eventsIn([jsonOf(exchange.body)])) {
      if (passesPersonalityFilter(personality, event)) addEvent(nara.ledger, event);
    }
  }
  return nara;
}

function compare(
  exchange: HttpExchange,
  response: MeshResponse,
  cast: readonly RecordedNara[],
): void {
  const { path, query, status, server } = exchange;
  const theirs = Object.fromEntries(meshHeaders(exchange.response_headers));
  if (path === "/peer/query" && status === 307) {
    // The redirect may lead to any neighbour that has not been queried yet.
    const queried = queryValue(query, "asked").split(",");
    const next = response.headers.get("x-nara-redirect-to") ?? "";
    expect(cast.map(({ name }) => name)).toContain(next);
    expect([...queried, server]).not.toContain(next);
    return;
  }
  if (isSelection(exchange)) {
    expect(jsonOf(textOf(response)).from).toBe(server);
    expect(Object.keys(headersOf(response)).sort()).toEqual(Object.keys(theirs).sort());
    if (path === "/gossip/zine")
      expect(idsIn(textOf(response))).toEqual(idsIn(exchange.response_body));
    return;
  }
  const recorded = path === "/events/sync" ? eventsIn(jsonOf(exchange.response_body).events) : [];
  const expected = withoutRedundantReports(recorded, jsonOf(exchange.body).mode);
  if (expected.length < recorded.length) {
    expect(eventsIn(jsonOf(textOf(response)).events)).toEqual(expected);
    expectSignedList(
      { ...exchange, response_body: textOf(response) },
      publicKeyOf(memberOf(cast, server)),
    );
    return;
  }
  expect(textOf(response)).toBe(exchange.response_body);
  expect(headersOf(response)).toEqual(theirs);
}

/**
 * Applies the one documented difference in sync responses (docs/reference/differences.md). The nara
 * under test takes the whole cast for our naras, about which Go naras get no redundant reports.
 */
function withoutRedundantReports(events: readonly SyncEvent[], mode: unknown) {
  const reports = events
    .filter((event) => event.kind === "observation")
    .toSorted((a, b) => Number(a.tsNs - b.tsNs) || (a.id < b.id ? -1 : 1));
  const redundant = reports.filter(({ payload: { subject, type, ...report } }, index) => {
    const earlier = reports
      .slice(0, index)
      .map(({ payload }) => payload)
      .filter((it) => it.subject === subject && it.type === type);
    if (mode === "recent") return true;
    if (type === "first-seen") return earlier.some((it) => it.start_time <= report.start_time);
    return type === "status-change" && earlier.at(-1)?.online_state === report.online_state;
  });
  return events.filter((event) => !redundant.some(({ id }) => id === event.id));
}

/**
 * Returns whether a response cannot be compared byte for byte: zines have no fixed order, and
 * slices contain only some events.
 */
function isSelection({ path, status, body }: HttpExchange): boolean {
  if (status !== 200) return false;
  return (
    path === "/gossip/zine" || (path === "/events/sync" && Number(jsonOf(body).slice_total) > 1)
  );
}

const idsIn = (text: string): readonly string[] =>
  eventsIn(jsonOf(text).events)
    .map(({ id }) => id)
    .sort();

/** Returns the time at which the recorded response was made. */
function respondedAtNs({
  at,
  response_headers: headers,
  response_body: responseBody,
}: HttpExchange): bigint {
  const pinged = /"t":(\d+)/.exec(responseBody)?.[1];
  if (pinged !== undefined) return BigInt(pinged);
  return BigInt(headers["X-Nara-Timestamp"] ?? at) * 1_000_000n;
}

function eventsIn(list: unknown): readonly SyncEvent[] {
  if (!Array.isArray(list)) return [];
  return list.flatMap((sent) => {
    const decoded = decodeSyncEvent(JSON.stringify(sent).replace(/"ts":"(\d+)"/, '"ts":$1'));
    return decoded.ok ? [decoded.value] : [];
  });
}

const membersOf = ({ naras }: CastLine): readonly RecordedNara[] =>
  naras.map(({ public_key: publicKey, mesh_ip: meshIp, ...rest }) => ({
    ...rest,
    publicKey,
    meshIp,
  }));

function memberOf(cast: readonly RecordedNara[], name: string): RecordedNara {
  const member = cast.find((candidate) => candidate.name === name);
  if (member === undefined) throw new Error(`nobody in the cast is called ${name}`);
  return member;
}
