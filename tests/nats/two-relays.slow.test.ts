/** Two relays on one bus, each in its own process. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { WebSocket as Socket } from "ws";
import { createSystemClock } from "../../src/adapters/clock.ts";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import { meshAcceptance } from "../../src/adapters/mesh/mesh-acceptance.ts";
import { createTunnelClient, type TunnelClient } from "../../src/adapters/mesh/tunnel-client.ts";
import { desertedPort } from "../../src/adapters/plaza/test-broker.ts";
import { createSystemRandom } from "../../src/adapters/random.ts";
import type { MeshRequest } from "../../src/nara/base/mesh-transport.ts";
import { freeRange } from "../../src/server/relay/testing.ts";
import buildIfNeeded from "../e2e/support/build-if-needed.ts";
import { startServer } from "../e2e/support/server.ts";
import { type NatsServer, startNatsServer } from "./nats-server.ts";

const crypto = createNobleCrypto();

beforeAll(buildIfNeeded);

async function startRelay(bus: string) {
  const { first, last } = await freeRange();
  const line = `--residents 0 --metrics --mesh-ports ${first}-${last} --bus ${bus}`;
  const server = await startServer(...line.split(" "));
  const { host } = new URL(server.url);
  const clients: TunnelClient[] = [];
  return {
    /** Resolves with the nara's address, or with the reason why it has none. */
    join: (name: string, key: number) =>
      new Promise<{ client: TunnelClient; address: string | undefined; why: string }>((resolve) => {
        const client = createTunnelClient({
          url: `ws://${host}/tunnel`,
          identity: { name, id: "A1ice", keyPair: crypto.keyPair(new Uint8Array(32).fill(key)) },
          clock: createSystemClock(),
          random: createSystemRandom(),
          openSocket: (url, protocol) => new Socket(url, protocol) as unknown as WebSocket,
        });
        client.onChange(() => {
          const why = client.trouble();
          resolve({ client, address: why === "" ? client.address() : undefined, why });
        });
        clients.push(client);
      }),
    metrics: async () => (await fetch(`${server.url}/metrics`)).text(),
    stop: async () => {
      for (const client of clients) client.stop();
      await server.stop();
    },
  };
}
type Relay = Awaited<ReturnType<typeof startRelay>>;

const startTwoRelays = ({ url }: NatsServer) => Promise.all([startRelay(url), startRelay(url)]);

meshAcceptance("tunnels of two relays over NATS", async () => {
  const nats = await startNatsServer();
  const [here, there] = await startTwoRelays(nats);
  const [alice, bob] = [await here.join("alice", 1), await there.join("bob", 2)];
  return {
    alice: alice.client,
    bob: bob.client,
    unusedUrl: `http://127.0.0.1:${desertedPort}`,
    stop: async () => {
      await here.stop();
      await there.stop();
      await nats.stop();
    },
  };
});

let nats: NatsServer;
let firstRelay: Relay;
let secondRelay: Relay;
beforeAll(async () => {
  nats = await startNatsServer();
  [firstRelay, secondRelay] = await startTwoRelays(nats);
}, 60_000);
afterAll(async () => {
  await firstRelay.stop();
  await secondRelay.stop();
  await nats.stop();
});

const ping: MeshRequest = {
  method: "GET",
  target: "/ping",
  headers: new Map(),
  body: new Uint8Array(),
};
const bounds = { deadlineMs: 20_000, maxBodyBytes: 1_000_000 };

test("a name that has a key at one relay is refused to another key at the other relay", async () => {
  expect((await firstRelay.join("carol", 3)).address).toBeDefined();
  expect(await secondRelay.join("carol", 4)).toMatchObject({
    address: undefined,
    why: "the name carol belongs to another key here",
  });
});

test("a nara that moves to the other relay can be called there, and its old tunnel closes", async () => {
  const dora = await firstRelay.join("dora", 5);
  const emil = await firstRelay.join("emil", 6);
  const ended = new Promise<string>((resolve) => {
    dora.client.onChange(() => resolve(dora.client.trouble()));
  });
  const moved = await secondRelay.join("dora", 5);
  moved.client.serve(async () => ({ status: 200, headers: new Map(), body: new Uint8Array([7]) }));
  const answer = await emil.client.send(`http://${moved.address}`, ping, bounds);
  expect(answer).toMatchObject({ ok: true, value: { status: 200 } });
  expect(await ended).toBe("opened again elsewhere");
  dora.client.stop();
  expect((await fetch(`http://${dora.address}/ping`)).status).toBe(503);
});

test("requests between naras of two relays travel over the bus, not over HTTP", async () => {
  const fay = await firstRelay.join("fay", 7);
  const gus = await secondRelay.join("gus", 8);
  gus.client.serve(async ({ target }) => ({
    status: 200,
    headers: new Map(),
    body: Buffer.from(target),
  }));
  const answer = await fay.client.send(`http://${gus.address}`, ping, bounds);
  expect(answer.ok && Buffer.from(answer.value.body).toString()).toBe("/ping");
  expect(await secondRelay.metrics()).not.toMatch(/nara_relay_requests_total [1-9]/);
});

test("when a relay stops, only its own naras are unreachable", async () => {
  const ending = await startRelay(nats.url);
  const hal = await firstRelay.join("hal", 9);
  const [ida, joe] = [await ending.join("ida", 10), await secondRelay.join("joe", 11)];
  joe.client.serve(async () => ({ status: 200, headers: new Map(), body: new Uint8Array() }));
  let unanswered: Promise<unknown> = Promise.resolve();
  await new Promise<void>((resolve) => {
    ida.client.serve(() => {
      resolve();
      return new Promise(() => {});
    });
    unanswered = hal.client.send(`http://${ida.address}`, ping, bounds);
  });
  await ending.stop();
  expect(await unanswered).toMatchObject({ ok: false, refusal: { type: "unreachable" } });
  const after = await hal.client.send(`http://${ida.address}`, ping, bounds);
  expect(after).toMatchObject({ ok: false, refusal: { type: "unreachable" } });
  expect(await hal.client.send(`http://${joe.address}`, ping, bounds)).toMatchObject({ ok: true });
});
