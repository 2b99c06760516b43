import { expect, test } from "vitest";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import type { MeshHint } from "../base/ports.ts";
import { err, ok } from "../base/result.ts";
import { testIdentityNamed } from "../testing/mesh-nara.ts";
import { createKeyring } from "../trust/keyring.ts";
import { createPeerRegistry } from "./peers.ts";
import { createKeyResolver } from "./resolve-key.ts";

const [alice, dave] = [testIdentityNamed("alice"), testIdentityNamed("dave")];

function setUp(
  keyInPing: string | undefined,
  neighbours: readonly string[] = ["bob"],
  listed: readonly MeshHint[] = [],
) {
  const clock = createVirtualClock();
  const keyring = createKeyring(alice, () => 0);
  const peers = createPeerRegistry();
  const queried: string[] = [];
  const resolveKey = createKeyResolver({
    me: "alice",
    clock,
    directory: keyring,
    peers,
    neighbours: () => neighbours,
    hints: async (name) => listed.filter((hint) => hint.name === name),
    client: {
      async queryPeer(_peer, name) {
        queried.push(name);
        return ok({ type: "known", publicKey: dave.publicKey, meshIp: "100.64.0.4" });
      },
      ping: async () =>
        keyInPing === undefined
          ? err({ type: "unreachable", message: "nobody is there" })
          : ok({ rttMs: 1, publicKey: keyInPing, meshIp: "100.64.0.4" }),
    },
  });
  return { clock, keyring, peers, queried, resolveKey };
}

test("a key is pinned if the ping response confirms the key that a neighbour reported", async () => {
  const { resolveKey, keyring, peers, queried } = setUp(dave.publicKey);
  expect(await resolveKey("dave")).toBe(true);
  expect(keyring.keyOf("dave")).toBe(dave.publicKey);
  expect(peers.addressesOf("dave")).toEqual(["100.64.0.4"]);
  expect(peers.isProven("dave")).toBe(false);
  expect(await resolveKey("dave")).toBe(false);
  expect(queried).toEqual(["dave"]);
});

test("no key is pinned if the ping fails or returns another key", async () => {
  for (const keyInPing of [alice.publicKey, undefined]) {
    const { resolveKey, keyring } = setUp(keyInPing);
    expect(await resolveKey("dave")).toBe(false);
    expect(keyring.keyOf("dave")).toBeUndefined();
  }
});

test("at most six names a minute are looked up, and invalid names never are", async () => {
  const { resolveKey, queried, clock } = setUp(undefined);
  await resolveKey("a/b");
  for (let index = 0; index < 20; index++) await resolveKey(`ghost-${index}`);
  expect(queried).toHaveLength(6);
  await clock.pass({ minutes: 1 });
  await resolveKey("dave");
  expect(queried.at(-1)).toBe("dave");
  const alone = setUp(undefined, []);
  await alone.resolveKey("dave");
  expect(alone.queried).toEqual([]);
});

test("if the relay knows a nara, no neighbour is queried", async () => {
  const listed = { name: "dave", publicKey: dave.publicKey, meshIp: "100.64.0.4" };
  const { resolveKey, keyring, peers, queried } = setUp(dave.publicKey, [], [listed]);
  expect(await resolveKey("dave")).toBe(true);
  expect(keyring.keyOf("dave")).toBe(dave.publicKey);
  expect(peers.isProven("dave")).toBe(false);
  expect(queried).toEqual([]);
});

test("if the key from the relay is wrong, neighbours are queried", async () => {
  const listed = { name: "dave", publicKey: alice.publicKey, meshIp: "100.64.0.9" };
  const { resolveKey, keyring, queried } = setUp(dave.publicKey, ["bob"], [listed]);
  expect(await resolveKey("dave")).toBe(true);
  expect(keyring.keyOf("dave")).toBe(dave.publicKey);
  expect(queried).toEqual(["dave"]);
});

test("a given candidate is checked without querying anybody else", async () => {
  const { resolveKey, queried } = setUp(dave.publicKey);
  const candidate = { name: "dave", publicKey: dave.publicKey, meshIp: "100.64.0.4" };
  expect(await resolveKey("dave", { ...candidate, publicKey: alice.publicKey })).toBe(false);
  expect(await resolveKey("dave", candidate)).toBe(true);
  expect(queried).toEqual([]);
});
