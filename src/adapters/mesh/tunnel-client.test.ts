import { expect, test } from "vitest";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { textResponse } from "../../nara/mesh/wire/http.ts";
import { createVirtualClock, type VirtualClock } from "../../simulation/virtual-clock.ts";
import { busyReason } from "../../tunnel/busy-reason.ts";
import { encodeChallenge, encodeWelcome } from "../../tunnel/handshake.ts";
import { createNobleCrypto } from "../crypto/noble-crypto.ts";
import { createSystemRandom } from "../random.ts";
import { createTunnelClient, limitInFlight, type TunnelClient } from "./tunnel-client.ts";

test("two browsers with the same soul displace each other's tunnels at most about once a minute", async () => {
  const clock = createVirtualClock();
  let opened = 0;
  /**
   * Simulates a relay that accepts the nara and closes the tunnel soon afterwards, as if the same
   * nara had connected from another device.
   */
  const openSocket = (): WebSocket => {
    const socket = Object.assign(new EventTarget(), {
      OPEN: 1,
      readyState: 1,
      bufferedAmount: 0,
      binaryType: "",
      close: () => {},
      send: (data: unknown) => {
        if (typeof data !== "string") return;
        opened += 1;
        const welcome = {
          address: "alice@relay.example",
          relay: { mesh: "public", outbound: "ok", inbound: "unknown" } as const,
          village: 1,
          bootstrapPeers: [],
        };
        deliver(encodeWelcome({ ...welcome, sessionKey: new Uint8Array(32).fill(9) }));
        clock.after(100, () => {
          const closed = { code: 1008, reason: "opened again elsewhere" };
          socket.dispatchEvent(Object.assign(new Event("close"), closed));
        });
      },
    });
    const deliver = (data: string): void =>
      void socket.dispatchEvent(Object.assign(new Event("message"), { data }));
    const timeMs = msOf(clock.nowNs());
    const challenge = { nonce: new Uint8Array(32), host: "relay.example", timeMs };
    clock.after(1, () => deliver(encodeChallenge(challenge)));
    return socket as unknown as WebSocket;
  };
  const client = createAlicesClient(clock, openSocket);
  await clock.pass({ minutes: 10 });
  client.stop();
  expect(opened).toBeGreaterThan(5);
  expect(opened).toBeLessThan(10 * 2 + 7);
});

test("reconnectNow skips the backoff delay, once, and not after stop", async () => {
  const clock = createVirtualClock();
  let opened = 0;
  const openSocket = (): WebSocket => {
    opened += 1;
    const socket = Object.assign(new EventTarget(), { close: () => {} });
    clock.after(1, () => socket.dispatchEvent(Object.assign(new Event("close"), { reason: "" })));
    return socket as unknown as WebSocket;
  };
  const client = createAlicesClient(clock, openSocket);
  await clock.pass({ minutes: 10 });
  const before = opened;
  client.reconnectNow();
  client.reconnectNow();
  expect(opened).toBe(before + 1);
  await clock.pass({ seconds: 1 });
  client.stop();
  client.reconnectNow();
  expect(opened).toBe(before + 1);
});

test("however long the network has been silent, the next attempt comes within 25 seconds", async () => {
  const clock = createVirtualClock();
  const openedAtMs: number[] = [];
  const client = createAlicesClient(clock, () => {
    openedAtMs.push(clock.monotonicMs());
    return Object.assign(new EventTarget(), { close: () => {} }) as unknown as WebSocket;
  });
  await clock.pass({ hours: 1 });
  openedAtMs.push(clock.monotonicMs());
  const gapsMs = openedAtMs.slice(1).map((atMs, index) => atMs - openedAtMs[index]!);
  expect(Math.max(...gapsMs)).toBeLessThanOrEqual(25_000);
  expect(client.isLost?.()).toBe(true);
});

test("the client retries when a busy relay tells it to, and not earlier", async () => {
  const clock = createVirtualClock();
  let opened = 0;
  const client = createAlicesClient(clock, () => {
    opened += 1;
    const socket = Object.assign(new EventTarget(), { close: () => {} });
    const closed = Object.assign(new Event("close"), { code: 1013, reason: busyReason(20_000) });
    clock.after(1, () => socket.dispatchEvent(closed));
    return socket as unknown as WebSocket;
  });
  await clock.pass({ seconds: 19 });
  client.reconnectNow();
  expect(opened).toBe(1);
  await clock.pass({ seconds: 2 });
  expect(opened).toBe(2);
});

test("a relay with another tunnel version makes the client report that it needs an update", () => {
  const socket = Object.assign(new EventTarget(), { close: () => {} });
  const client = createAlicesClient(createVirtualClock(), () => socket as unknown as WebSocket);
  expect(client.needsUpdate()).toBe(false);
  const challenge = encodeChallenge({
    nonce: new Uint8Array(32),
    host: "relay.example",
    timeMs: 1,
  });
  const data = JSON.stringify({ ...JSON.parse(challenge), versions: [99] });
  socket.dispatchEvent(Object.assign(new Event("message"), { data }));
  expect(client.needsUpdate()).toBe(true);
  client.stop();
});

function createAlicesClient(clock: VirtualClock, openSocket: () => WebSocket): TunnelClient {
  const keyPair = createNobleCrypto().keyPair(new Uint8Array(32));
  return createTunnelClient({
    url: "ws://relay.example/tunnel",
    identity: { name: "alice", id: "A1ice", keyPair },
    clock,
    random: createSystemRandom(),
    openSocket,
  });
}

test("requests are rejected with 503 while too many handlers are running", async () => {
  const running: (() => void)[] = [];
  const handle = limitInFlight(
    () => new Promise((resolve) => running.push(() => resolve(textResponse(200, "ok")))),
  );
  const request = { method: "POST", target: "/dm", headers: new Map(), body: new Uint8Array() };
  const responses = Array.from({ length: 2_000 }, () => handle(request));
  expect(running).toHaveLength(1_024);
  for (const finish of running.splice(0)) finish();
  expect((await Promise.all(responses)).at(-1)?.status).toBe(503);
  void handle(request);
  expect(running).toHaveLength(1);
});
