import { expect, test } from "vitest";
import { accept, refuse } from "../base/outcome.ts";
import type { MeshHint } from "../base/ports.ts";
import { personNamed } from "../testing/mesh-nara.ts";
import { createVirtualClock } from "../testing/virtual-clock.ts";
import { createKeyring } from "../trust/keyring.ts";
import { createPeerRegistry } from "./peers.ts";
import { createKeyResolver } from "./resolve-key.ts";

const [alice, dave] = [personNamed("alice"), personNamed("dave")];

function stage(
  answering: string | undefined,
  neighbours: readonly string[] = ["bob"],
  listed: readonly MeshHint[] = [],
) {
  const clock = createVirtualClock();
  const keyring = createKeyring(alice, () => 0);
  const peers = createPeerRegistry();
  const sought: string[] = [];
  const resolveKey = createKeyResolver({
    me: "alice",
    clock,
    keyring,
    peers,
    neighbours: () => neighbours,
    hints: async (name) => listed.filter((one) => one.name === name),
    client: {
      async askAboutPeer(_peer, name) {
        sought.push(name);
        return accept({ type: "known", publicKey: dave.publicKey, meshIp: "100.64.0.4" });
      },
      ping: async () =>
        answering === undefined
          ? refuse({ type: "unreachable", why: "nobody is there" })
          : accept({ rttMs: 1, publicKey: answering, meshIp: "100.64.0.4" }),
    },
  });
  return { clock, keyring, peers, sought, resolveKey };
}

test("a key is pinned if its nara answers with the key that a neighbour named", async () => {
  const { resolveKey, keyring, peers, sought } = stage(dave.publicKey);
  expect(await resolveKey("dave")).toBe(true);
  expect(keyring.keyOf("dave")).toBe(dave.publicKey);
  expect(peers.addressesOf("dave")).toEqual(["100.64.0.4"]);
  expect(peers.isProven("dave")).toBe(false);
  expect(await resolveKey("dave")).toBe(false);
  expect(sought).toEqual(["dave"]);
});

test("no key is pinned if another key or no answer comes", async () => {
  for (const answering of [alice.publicKey, undefined]) {
    const { resolveKey, keyring } = stage(answering);
    expect(await resolveKey("dave")).toBe(false);
    expect(keyring.keyOf("dave")).toBeUndefined();
  }
});

test("at most six names a minute are looked up, and invalid names never are", async () => {
  const { resolveKey, sought, clock } = stage(undefined);
  await resolveKey("a/b");
  for (let each = 0; each < 20; each++) await resolveKey(`ghost-${each}`);
  expect(sought).toHaveLength(6);
  await clock.pass({ minutes: 1 });
  await resolveKey("dave");
  expect(sought.at(-1)).toBe("dave");
  const alone = stage(undefined, []);
  await alone.resolveKey("dave");
  expect(alone.sought).toEqual([]);
});

test("if the relay knows a nara, no neighbour is asked", async () => {
  const listed = { name: "dave", publicKey: dave.publicKey, meshIp: "100.64.0.4" };
  const { resolveKey, keyring, peers, sought } = stage(dave.publicKey, [], [listed]);
  expect(await resolveKey("dave")).toBe(true);
  expect(keyring.keyOf("dave")).toBe(dave.publicKey);
  expect(peers.isProven("dave")).toBe(false);
  expect(sought).toEqual([]);
});

test("if the key from the relay is wrong, neighbours are asked", async () => {
  const listed = { name: "dave", publicKey: alice.publicKey, meshIp: "100.64.0.9" };
  const { resolveKey, keyring, sought } = stage(dave.publicKey, ["bob"], [listed]);
  expect(await resolveKey("dave")).toBe(true);
  expect(keyring.keyOf("dave")).toBe(dave.publicKey);
  expect(sought).toEqual(["dave"]);
});

test("for a candidate, nobody else is asked", async () => {
  const { resolveKey, sought } = stage(dave.publicKey);
  const candidate = { name: "dave", publicKey: dave.publicKey, meshIp: "100.64.0.4" };
  expect(await resolveKey("dave", { ...candidate, publicKey: alice.publicKey })).toBe(false);
  expect(await resolveKey("dave", candidate)).toBe(true);
  expect(sought).toEqual([]);
});
