/** Checks that `meshRequests` lists every request that naras send and serve. */

import { expect, test } from "vitest";
import { createNobleCrypto } from "../../../adapters/crypto/noble-crypto.ts";
import { createVirtualClock } from "../../../simulation/virtual-clock.ts";
import { err } from "../../base/result.ts";
import { newSyncEvent } from "../../events/sync-event.ts";
import { feedRequest, lookupRequest } from "../../sync/changes.ts";
import { createMeshNara, testIdentityNamed } from "../../testing/mesh-nara.ts";
import { createMeshClient, type MeshClient } from "../client.ts";
import { acquaintancesResponse } from "../endpoints/acquaintances.ts";
import { createPeerRegistry } from "../peers.ts";
import { isMeshRequest, meshRequests } from "./protocol.ts";

const alice = testIdentityNamed("alice");
const bob = testIdentityNamed("bob");
const clock = createVirtualClock();
const nara = createMeshNara({ me: alice, keyPair: alice.keyPair, clock, known: [bob] });

test("a nara serves every path in the table", async () => {
  for (const path of Object.keys(meshRequests)) {
    const request = { method: "GET", target: path, headers: new Map(), body: new Uint8Array() };
    expect((await nara.handle(request)).status, path).not.toBe(404);
  }
});

test("a relay forwards all requests that naras send to each other", async () => {
  const sent: string[] = [];
  const peers = createPeerRegistry();
  peers.setProven("bob", "100.64.0.2");
  const client = createMeshClient({
    transport: {
      address: () => "100.64.0.1",
      send: async (_, { method, target }) => {
        sent.push(`${method} ${target}`);
        return err({ type: "timeout", message: "this test only looks at the request" });
      },
    },
    me: alice,
    directory: nara.keyring,
    clock,
    crypto: createNobleCrypto(),
    peers,
  });
  const longestName = "\u{20000}".repeat(63);
  const event = newSyncEvent("chau", clock.nowNs(), { From: "alice" });
  const requests: { readonly [Method in keyof MeshClient]: () => Promise<unknown> } = {
    ping: () => client.ping("bob"),
    pingProvenAddress: () => client.pingProvenAddress("bob"),
    fetchCoordinates: () => client.fetchCoordinates("bob"),
    queryPeer: () => client.queryPeer("bob", longestName, new Array<string>(10).fill(longestName)),
    fetchEvents: () => client.fetchEvents("bob", {}),
    readFeed: () => client.readFeed("bob", feedRequest.zero()),
    lookUpEvents: () => client.lookUpEvents("bob", lookupRequest.zero()),
    fetchAppearances: () => client.fetchAppearances("bob", ["carol"]),
    exchangeZine: () => client.exchangeZine("bob", []),
    sendEvent: () => client.sendEvent("bob", event),
    relayPostcard: () =>
      client.relayPostcard("bob", { id: "postcard-1", message: "", originator: "alice", hops: [] }),
    sendMessage: () => client.sendMessage("bob", "{}"),
    queryBeliefs: () => client.queryBeliefs("bob", "/acquaintances", acquaintancesResponse),
  };
  for (const request of Object.values(requests)) await request();
  expect(sent).toHaveLength(Object.keys(requests).length);
  for (const request of sent) {
    const [method = "", target = ""] = request.split(" ");
    expect(isMeshRequest(method, target), request.slice(0, 60)).toBe(true);
  }
});

test("a relay forwards no other requests", () => {
  for (const [method, target] of [
    ["GET", "/"],
    ["GET", "/ping/"],
    ["GET", "//ping"],
    ["GET", "/%70ing"],
    ["GET", "/constructor"],
    ["POST", "/ping"],
    ["GET", "/dm"],
    ["PUT", "/dm"],
    ["POST", "/api/events/import"],
    ["POST", "/world/start"],
    ["GET", `/ping?${"x".repeat(9_000)}`],
  ] as const) {
    expect(isMeshRequest(method, target), `${method} ${target}`).toBe(false);
  }
});
