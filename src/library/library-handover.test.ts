import { expect, test } from "vitest";
import { createSystemClock } from "../adapters/clock.ts";
import { createNodeCrypto } from "../adapters/crypto/server-crypto.ts";
import type { DeviceStore } from "../app/base/app-ports.ts";
import { createMemoryDevice } from "../app/testing/memory-device.ts";
import type { LogLine } from "../nara/base/ports.ts";
import { encodeBase64 } from "../nara/codec/base64.ts";
import { mintIdentity } from "../nara/identity/identity.ts";
import { unwrap } from "../nara/testing/unwrap.ts";
import { createMemoryServer } from "../server/testing/memory-server.ts";
import { createSeededRandom } from "../simulation/seeded-random.ts";
import { createSimulation } from "../simulation/simulation.ts";
import { createLibraryNara } from "./library-nara.ts";

/** Has a second device take a nara over, while the first has a letter and a change but no tunnel. */
async function takeOver(device: DeviceStore | undefined) {
  const simulation = createSimulation({ seed: 1, crypto: createNodeCrypto(createSystemClock()) });
  const { clock, crypto } = simulation;
  const server = createMemoryServer(clock);
  const log: LogLine[] = [];
  const run = async <Value>(promise: Promise<Value>): Promise<Value> => {
    await clock.advance(15_000);
    return promise;
  };
  const join = async (node: string, soul: string, device?: DeviceStore) => {
    const identity = mintIdentity(createSeededRandom(soul).bytes(32));
    const { name } = identity;
    const key = encodeBase64(crypto.keyPair(identity.soul.seed).publicKey);
    const tunnel = server.createConnection({ name, key });
    const state = { isClosed: false };
    const { nara } = createLibraryNara({
      identity,
      device,
      ports: { ...simulation.createPorts(node, name), log: (line) => void log.push(line) },
      server: tunnel,
      serverUrl: "http://nara.test",
      transport: {
        open: () => void tunnel.connect(),
        async close() {
          state.isClosed = true;
          tunnel.disconnect();
        },
      },
    });
    await run(nara.start());
    return { nara, tunnel, state };
  };
  const [first, { nara: friend }] = [
    await join("first", "ana", device),
    await join("friend", "ben"),
  ];
  await unwrap(run(friend.acceptInvitation((await unwrap(run(first.nara.invite()))).url)));
  const letters: string[] = [];
  friend.on("letter", ({ text }) => letters.push(text));
  first.tunnel.disconnect();
  await unwrap(run(first.nara.writeLetter(friend.key, "hello")));
  await unwrap(run(first.nara.setPreferences({ nickname: "Ana" })));
  const { nara: second } = await join("second", "ana");
  const errors = () => log.filter(({ level }) => level === "error").map(({ text }) => text);
  expect(errors()).toEqual([expect.stringContaining("started somewhere else")]);
  return { first, second, letters, errors, run };
}

test.for([
  ["with storage", createMemoryDevice],
  ["without storage", (): undefined => undefined],
] as const)(
  "a nara %s that is taken over hands over its letters and changes, and then disconnects",
  async ([, createDevice]) => {
    const { first, second, letters, errors, run } = await takeOver(createDevice());
    expect(letters).toEqual([]);
    await run(first.tunnel.connect());
    expect(letters).toEqual(["hello"]);
    expect(first.state.isClosed).toBe(true);
    await run(second.syncNow());
    expect(second.view().preferences.nickname).toBe("Ana");
    expect(errors()).toHaveLength(1);
  },
);

test("stop ends a handover that cannot reach the server, and the failure is logged", async () => {
  const { first, errors, run } = await takeOver(undefined);
  await run(first.nara.stop());
  expect(first.state.isClosed).toBe(true);
  expect(errors()[1]).toContain("could not be handed over");
});
