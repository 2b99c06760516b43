/**
 * Fuzzes the mesh endpoints with malformed requests from a known peer. No request may cause a
 * server error or add an unverified event.
 */

import fc from "fast-check";
import { expect, test } from "vitest";
import { ok } from "../../src/nara/base/result.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { encodeSyncEvent, newSyncEvent, signSyncEvent } from "../../src/nara/events/sync-event.ts";
import { signRequest } from "../../src/nara/mesh/wire/auth.ts";
import { writeImportRequest, zineText } from "../../src/nara/testing/event-lists.ts";
import { createMeshNara, testIdentityNamed } from "../../src/nara/testing/mesh-nara.ts";
import { createVirtualClock } from "../../src/simulation/virtual-clock.ts";
import { byteEdits, editBytes, hostileValues } from "../support/mutations.ts";

const alice = testIdentityNamed("alice");
const bob = testIdentityNamed("bob");
const clock = createVirtualClock();

const tease = signSyncEvent(
  newSyncEvent("social", clock.nowNs(), {
    type: "tease",
    actor: "alice",
    target: "bob",
    reason: "high-restarts",
  }),
  "alice",
  alice.keyPair,
);

const bodies: Readonly<Record<string, string>> = {
  "/events/sync":
    '{"from":"alice","services":["social"],"subjects":null,"mode":"page","cursor":"5"}',
  "/events/feed":
    '{"cursor":{"epoch":5,"latest":5},"parts":["latest"],"filter":{"window":true},"limit":5,"bodies":true}',
  "/events/lookup": '{"greetings":true,"keys":["alice"]}',
  "/gossip/zine": zineText([tease], alice, clock.nowNs()),
  "/dm": encodeSyncEvent(tease),
  "/world/relay": '{"id":"AAAA","message":"hi","originator":"alice","hops":[{"nara":"alice"}]}',
  "/mesh/message": `{"id":"x","kind":"k","version":1,"from_id":"${alice.id}","payload":{}}`,
  "/api/events/import": writeImportRequest([tease], bob.keyPair, clock.nowNs()),
};
const paths = Object.keys(bodies);

const createBob = () =>
  createMeshNara({
    me: bob,
    keyPair: bob.keyPair,
    clock,
    known: [alice],
    more: { receiveMessage: async () => {}, carryPostcard: async () => ok(undefined) },
  });

/** The statuses for accepted and rejected requests. A 500 would be a bug. */
const expectedStatuses = new Set([200, 307, 400, 401, 403, 404, 405, 413]);

async function post(path: string, body: Uint8Array) {
  const nara = createBob();
  const headers = new Map(signRequest(alice, clock.nowNs(), { method: "POST", path }));
  const response = await nara.handle({ method: "POST", target: path, headers, body });
  return { nara, response };
}

test("a body with changed, removed, repeated or added bytes causes no server error and stores no unproven event", async () => {
  await fc.assert(
    fc.asyncProperty(fc.constantFrom(...paths), byteEdits, async (path, edits) => {
      const { nara, response } = await post(path, editBytes(utf8(bodies[path] ?? ""), edits));
      expect(expectedStatuses, `${path} ${response.status}`).toContain(response.status);
      for (const { id } of nara.ledger.events()) expect(id).toBe(tease.id);
    }),
    { numRuns: 400 },
  );
});

test("a body with an invalid value causes no server error", async () => {
  for (const path of paths) {
    for (const value of hostileValues) {
      const whole = await post(path, utf8(value));
      expect(expectedStatuses, `${path} ${value.slice(0, 40)}`).toContain(whole.response.status);
      const inside = (bodies[path] ?? "").replace(/:("[^"]*"|\d+|null|\[\])/, () => `:${value}`);
      const { response } = await post(path, utf8(inside));
      expect(expectedStatuses, `${path} ${value.slice(0, 40)} inside`).toContain(response.status);
    }
  }
});

test("no path or header value causes a server error", async () => {
  const nara = createBob();
  await fc.assert(
    fc.asyncProperty(
      fc.string({ unit: "binary", maxLength: 60 }),
      fc.constantFrom("/", "/peer/query?target=", "/api/checkpoints/all?limit=", "/dm", "/%"),
      fc.constantFrom("x-nara-name", "x-nara-timestamp", "x-nara-signature"),
      async (text, head, header) => {
        const path = "/dm";
        const headers = new Map(signRequest(alice, clock.nowNs(), { method: "GET", path }));
        headers.set(header, text);
        const request = { method: "GET", headers, body: new Uint8Array() };
        const responses = [
          await nara.handle({ ...request, target: head + text }),
          await nara.handle({ ...request, target: path }),
        ];
        for (const { status } of responses) expect(expectedStatuses, head + text).toContain(status);
      },
    ),
    { numRuns: 300 },
  );
  expect(nara.ledger.count()).toBe(0);
});
