/** Measures the memory of a nara after many hostile requests. */
import { expect, test } from "vitest";
import { maxFrameBytes } from "../../src/nara/base/limits.ts";
import { refuse } from "../../src/nara/base/outcome.ts";
import type { MeshHandler, MeshTransport } from "../../src/nara/base/ports.ts";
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
import { createInMemoryPlaza } from "../../src/nara/testing/in-memory-plaza.ts";
import { personNamed } from "../../src/nara/testing/mesh-nara.ts";
import { createSeededRandom } from "../../src/nara/testing/seeded-random.ts";
import { createVirtualClock } from "../../src/nara/testing/virtual-clock.ts";
import { realCrypto } from "../support/network.ts";
import { usedBytes } from "../support/used-bytes.ts";

const eve = personNamed("eve");
const requestsPerRound = 3000;

/** A nara without a plaza, so that only requests can use its memory. */
function createScene() {
  const clock = createVirtualClock();
  let answer: MeshHandler | undefined;
  const mesh: MeshTransport = {
    send: async () => refuse({ type: "unreachable", why: "nobody is there" }),
    serve(handler) {
      answer = handler;
      return () => {};
    },
    address: () => "100.64.0.1",
    trouble: () => "",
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
  nara.runtime.keyring.pin("eve", eve.id, eve.publicKey);
  const post = async (path: string, body: Uint8Array, headers: ReadonlyMap<string, string>) => {
    if (answer === undefined) throw new Error("nobody answers");
    return (await answer({ method: "POST", target: path, headers, body })).status;
  };
  return { clock, nara, post };
}

test("floods of unknown callers, junk, old requests and large bodies use no memory afterwards", async () => {
  const { clock, nara, post } = createScene();
  await clock.settle();
  const large = new Uint8Array(maxFrameBytes).fill(0x20);
  const paths = ["/gossip/zine", "/dm", "/events/sync", "/mesh/message", "/world/relay"];

  const attack = async (round: number): Promise<void> => {
    const answers = new Set<string>();
    for (let at = 0; at < requestsPerRound; at++) {
      const path = paths[at % paths.length] ?? "";
      const nowMs = clock.nowNs() / 1_000_000n;
      const postAndRecord = async (body: Uint8Array, headers: ReadonlyMap<string, string>) =>
        answers.add(`${path} ${await post(path, body, headers)}`);
      await postAndRecord(
        utf8("{}"),
        unsignedHeaders(`minted-${round}-${at}`.padEnd(500, "x"), nowMs),
      );
      await postAndRecord(large, unsignedHeaders("eve", nowMs - 60_000n));
      if (at % 20 > 4) continue;
      const proof = signRequest(eve, clock.nowNs() + BigInt(at), { method: "POST", path });
      await postAndRecord(utf8("{"), new Map(proof));
    }
    // The answer to a runtime message is the same, whether it is accepted or not.
    expect([...answers].filter((answer) => !/ 4\d\d$/.test(answer))).toEqual(["/mesh/message 200"]);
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
 * Headers with an invalid signature. Unknown and late callers are refused before it is verified.
 */
const unsignedHeaders = (name: string, atMs: bigint): ReadonlyMap<string, string> =>
  new Map([
    [nameHeader, name],
    [timestampHeader, String(atMs)],
    [signatureHeader, "A".repeat(88)],
  ]);
