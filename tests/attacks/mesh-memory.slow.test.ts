/** Tests that floods of hostile requests leak no memory. */
import { expect, test } from "vitest";
import { maxFrameBytes } from "../../src/nara/base/limits.ts";
import type { MeshHandler, MeshTransport } from "../../src/nara/base/ports.ts";
import { err } from "../../src/nara/base/result.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { createIdentity } from "../../src/nara/identity/identity.ts";
import { bindSoul } from "../../src/nara/identity/soul.ts";
import {
  nameHeader,
  signatureHeader,
  signRequest,
  timestampHeader,
} from "../../src/nara/mesh/wire/auth.ts";
import { createNara } from "../../src/nara/nara.ts";
import { testIdentityNamed } from "../../src/nara/testing/mesh-nara.ts";
import { createInMemoryPlaza } from "../../src/simulation/in-memory-plaza.ts";
import { createSeededRandom } from "../../src/simulation/seeded-random.ts";
import { createVirtualClock } from "../../src/simulation/virtual-clock.ts";
import { realCrypto } from "../support/network.ts";
import { usedBytes } from "../support/used-bytes.ts";

const eve = testIdentityNamed("eve");
const requestsPerRound = 3000;

/** Creates a nara that is alone on its plaza, so that only requests affect its memory use. */
function createScene() {
  const clock = createVirtualClock();
  let handle: MeshHandler | undefined;
  const mesh: MeshTransport = {
    send: async () => err({ type: "unreachable", message: "nobody is there" }),
    serve(handler) {
      handle = handler;
      return () => {};
    },
    address: () => "100.64.0.1",
    unreachableReason: () => undefined,
    onChange: () => () => {},
  };
  const nara = createNara({
    identity: createIdentity(bindSoul(new Uint8Array(32).fill(3), "alice"), "alice"),
    ports: {
      clock,
      mesh,
      crypto: realCrypto,
      plaza: createInMemoryPlaza({ clock }).plaza,
      random: createSeededRandom("alice"),
      log: () => {},
    },
  });
  nara.start();
  nara.runtime.directory.pin("eve", eve.id, eve.publicKey);
  const post = async (path: string, body: Uint8Array, headers: ReadonlyMap<string, string>) => {
    if (handle === undefined) throw new Error("the nara has registered no request handler");
    return (await handle({ method: "POST", target: path, headers, body })).status;
  };
  return { clock, nara, post };
}

test("floods of unknown senders, junk, stale requests and large bodies retain no memory", async () => {
  const { clock, nara, post } = createScene();
  await clock.settle();
  const large = new Uint8Array(maxFrameBytes).fill(0x20);
  const paths = ["/gossip/zine", "/dm", "/events/sync", "/mesh/message", "/world/relay"];

  const attack = async (round: number): Promise<void> => {
    const responses = new Set<string>();
    for (let index = 0; index < requestsPerRound; index++) {
      const path = paths[index % paths.length] ?? "";
      const nowMs = clock.nowNs() / 1_000_000n;
      const postAndRecord = async (body: Uint8Array, headers: ReadonlyMap<string, string>) =>
        responses.add(`${path} ${await post(path, body, headers)}`);
      await postAndRecord(
        utf8("{}"),
        unsignedHeaders(`minted-${round}-${index}`.padEnd(500, "x"), nowMs),
      );
      await postAndRecord(large, unsignedHeaders("eve", nowMs - 60_000n));
      if (index % 20 > 4) continue;
      const proof = signRequest(eve, clock.nowNs() + BigInt(index), { method: "POST", path });
      await postAndRecord(utf8("{"), new Map(proof));
    }
    // `/mesh/message` responds with 200 whether or not it accepts the message.
    expect([...responses].filter((response) => !/ 4\d\d$/.test(response))).toEqual([
      "/mesh/message 200",
    ]);
    await clock.advance(61_000);
  };

  await attack(0);
  const before = await usedBytes();
  await attack(1);
  await attack(2);
  expect((await usedBytes()) - before).toBeLessThan(2_000_000);
  expect(nara.runtime.drops.of("unknown_sender")).toBe(3 * requestsPerRound);
  expect(nara.runtime.drops.of("stale")).toBe(3 * requestsPerRound);
  expect(nara.runtime.mesh.peers.size).toBe(0);
  expect(nara.runtime.keyring.keyOf("minted-0-0".padEnd(500, "x"))).toBeUndefined();
});

/**
 * Returns headers with an invalid signature. The signature does not matter, because requests from
 * unknown senders and stale requests are rejected before verification.
 */
const unsignedHeaders = (name: string, atMs: bigint): ReadonlyMap<string, string> =>
  new Map([
    [nameHeader, name],
    [timestampHeader, String(atMs)],
    [signatureHeader, "A".repeat(88)],
  ]);
