/** Tests the relay's timeouts in real time, and two servers that share one NATS node. */

import { expect, type TestContext, test } from "vitest";
import { chauTopic } from "../../../src/nara/events/presence.ts";
import { tunnelVersion } from "../../../src/tunnel/version.ts";
import { startNatsServer } from "../../nats/nats-server.ts";
import { seededBytes } from "../../support/seeds/seeded-process.ts";
import { attacker, startWithBystander } from "../support/bystander.ts";
import { startRawPeer } from "../support/peers.ts";
import {
  chauOf,
  dial,
  headersFor,
  heyThereOf,
  httpRequest,
  pingResponseOf,
  readToEnd,
  startRelay,
  until,
} from "../support/relay.ts";
import { publicMesh } from "../support/server.ts";

test.concurrent("the relay publishes the last will of a nara that does not reconnect, and no other", async ({
  onTestFinished,
}) => {
  const relay = await startRelay(await publicMesh());
  onTestFinished(relay.stop);
  const plaza = await relay.connectToPlaza();
  onTestFinished(() => plaza.endAsync(true));
  const published: string[] = [];
  plaza.on("message", (_, payload) => published.push(String(payload)));
  await plaza.subscribeAsync(chauTopic);
  const connectAndLeave = async (name: string, ...chaus: readonly string[]): Promise<void> => {
    const { fetchText, client, address } = await relay.join(name);
    for (const chau of chaus)
      await fetchText("", { method: "POST", target: "/chau", body: Buffer.from(chau) });
    client.stop();
    await until(async () => (await httpRequest(address)).status === 503);
  };
  await connectAndLeave("withdrawn", chauOf("withdrawn"), "");
  await connectAndLeave("other-name", chauOf("victim", "other-name"));
  await connectAndLeave("other-key", chauOf("other-key", "victim"));
  await connectAndLeave("forged", chauOf("forged", "forged", "mallory"));
  await connectAndLeave("returned", chauOf("returned"));
  await relay.join("returned");
  const [earlier, latest] = [chauOf("alice"), chauOf("alice")];
  await connectAndLeave("alice", earlier, latest);
  expect(published).toEqual([]);
  await until(() => published.length > 0);
  expect(published).toEqual([latest]);
});

test.concurrent("idle and half-open connections time out, and their file descriptors are freed", async ({
  onTestFinished,
}) => {
  const { relay, alice, expectService, openFiles } = await startWithBystander(onTestFinished);
  const deaf = await relay.openRawTunnel("mallory", { from: attacker });
  const before = openFiles();
  deaf.socket.pause();
  const unanswered = relay.connectRaw(attacker);
  const post = `POST /dm HTTP/1.1\r\n${headersFor("alice")}`;
  const upgrade = `GET /tunnel?version=${tunnelVersion} HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Protocol: nara-tunnel\r\nSec-WebSocket-Key: ${"A".repeat(22)}==\r\n`;
  const sockets = [
    ...[
      "",
      post,
      `${post}Content-Length: 9\r\n\r\nabc`,
      `${post}Content-Length: 0\r\n\r\n`,
      "nonsense\r\n\r\n",
    ].map((text) => [alice.address, text]),
    ...[`${upgrade}\r\n`, `${upgrade}Origin: https://evil.example\r\n\r\n`].map((text) => [
      relay.address,
      text,
    ]),
  ].map(([address = "", text = ""]) => {
    const socket = dial(address, attacker);
    socket.write(text);
    return socket;
  });
  const slowHead = dial(alice.address, attacker);
  slowHead.write(post);
  expect(await readToEnd(slowHead)).toMatch(/^HTTP\/1.1 408 /);
  expect(await unanswered.closed).toMatch(/^1008 \w/);
  await until(() => openFiles() < before, 150_000);
  expect(await relay.metric("tunnels")).toBe(1);
  await expectService();
  for (const socket of sockets) socket.destroy();
});

test.concurrent("requests whose response never completes time out", async ({ onTestFinished }) => {
  const { relay, alice, expectService } = await startWithBystander(onTestFinished);
  const silent = await startRawPeer(() => {});
  const endless = await startRawPeer((socket) => {
    socket.write("HTTP/1.1 200 OK\r\nContent-Length: 1000000\r\n\r\n");
    const drip = setInterval(() => socket.write("x"), 1_000);
    socket.once("close", () => clearInterval(drip));
  });
  for (const peer of [silent, endless]) onTestFinished(peer.stop);
  const mute = await relay.join("mallory", { handler: () => new Promise(() => {}) });
  const pending = httpRequest(mute.address);
  for (const response of await Promise.all(
    [silent, endless, mute].map(({ address }) => alice.fetchText(address)),
  )) {
    expect(response).toMatch(/^(timeout|unreachable|504)/);
  }
  expect((await pending).status).toBe(504);
  await until(() => silent.sockets.size + endless.sockets.size === 0);
  await expectService();
});

test.concurrent("a resident sends requests to a tunnelled nara after its hey_there", async ({
  onTestFinished,
}) => {
  const relay = await startRelay(["--residents", "1"]);
  onTestFinished(relay.stop);
  await until(() => relay.metric("residents"));
  const callers: (string | undefined)[] = [];
  const alice = await relay.join("alice", {
    handler: async ({ headers }) => {
      callers.push(headers.get("x-nara-name"));
      return { status: 200, headers: new Map(), body: Buffer.from(pingResponseOf("alice")) };
    },
  });
  await relay.publishHeyThere(heyThereOf("alice", ""));
  const resident = alice.client.bootstrapPeers()[0]?.name ?? "";
  await until(() => callers.includes(resident), 150_000);
});

async function startTwoServers(
  { onTestFinished }: TestContext,
  optionsOf = async (): Promise<readonly string[]> => [],
) {
  const nats = await startNatsServer();
  onTestFinished(nats.stop);
  const start = async () => {
    const relay = await startRelay(["--nats", nats.url, ...(await optionsOf())]);
    onTestFinished(relay.stop);
    return relay;
  };
  return { nats, here: await start(), there: await start() };
}

test.concurrent("naras on two servers reach each other over the bus, until one server stops", async (context) => {
  const { here, there } = await startTwoServers(context);
  const alice = await here.join("alice");
  const bob = await there.join("bob", {
    handler: async ({ headers, body }) => ({ status: 403, headers, body }),
  });
  const body = seededBytes(3_000_000);
  const headers = new Map([["x-nara-name", "zoë"]]);
  const response = await alice.send(bob.address, { method: "POST", target: "/dm", headers, body });
  if (!response.ok) throw new Error(response.error.message);
  expect([response.value.status, response.value.headers.get("x-nara-name")]).toEqual([403, "zoë"]);
  expect(body.equals(response.value.body)).toBe(true);
  expect(await bob.fetchText(alice.address)).toBe("200 alice");
  expect(await alice.client.hints?.("bob")).toMatchObject([{ meshIp: "bob@private-mesh.invalid" }]);
  expect((await httpRequest(there.address, { path: "/naras/alice/" })).text).toBe("alice");
  await there.stop();
  expect(await alice.fetchText(bob.address)).toMatch(/^unreachable/);
  expect(await alice.fetchText((await here.join("carol")).address)).toBe("200 carol");
});

test.concurrent("a name belongs to one key on both servers, and its nara can move between them", async (context) => {
  const { here, there } = await startTwoServers(context);
  const [alice, bob] = [await here.openRawTunnel("alice"), await here.join("bob")];
  const { outcome } = await there.handshake("alice", { keyOwner: "mallory" });
  expect(outcome).toBe("1008 the name alice belongs to another key here");
  const moved = await there.join("alice");
  expect(await alice.closed).toBe("1008 opened again elsewhere");
  expect(await bob.fetchText(moved.address)).toBe("200 alice");
});

test.concurrent("with --mesh-host, a nara is reachable at the mesh port of each server, and at its private address", async (context) => {
  const { here, there } = await startTwoServers(context, publicMesh);
  const [bob, alice] = [await here.join("bob"), await there.join("alice")];
  const publicAddresses = [alice.address, bob.address.replace("bob@", "alice@")];
  for (const address of publicAddresses)
    expect((await httpRequest(address)).text, address).toBe("alice");
  for (const address of [...publicAddresses, "alice@private-mesh.invalid"])
    expect(await bob.fetchText(address), address).toBe("200 alice");
  expect(await here.metric("egress_requests_total")).toBe(0);
});

test.concurrent("without NATS each server still serves its own naras, and new names wait until NATS recovers", async (context) => {
  const { nats, here, there } = await startTwoServers(context, publicMesh);
  const [alice, bob, carol] = [
    await here.join("alice"),
    await here.join("bob"),
    await there.join("carol"),
  ];
  nats.signal("SIGKILL");
  expect(await alice.fetchText(bob.address)).toBe("200 bob");
  expect((await httpRequest(carol.address)).text).toBe("carol");
  const newcomer = here.join("dora");
  expect(await alice.fetchText(carol.address)).toMatch(/^(unreachable|timeout)/);

  await nats.restart();
  await context.expect
    .poll(() => alice.fetchText(carol.address), { timeout: 60_000, interval: 500 })
    .toBe("200 carol");
  await newcomer;
  expect((await here.handshake("carol", { keyOwner: "mallory" })).outcome).toMatch(/^1008 /);
});

test.concurrent("a silent tunnel with a public address has its last will published before an ordinary one would close", async ({
  onTestFinished,
}) => {
  const relay = await startRelay(await publicMesh());
  onTestFinished(relay.stop);
  const plaza = await relay.connectToPlaza();
  onTestFinished(() => plaza.endAsync(true));
  const published: string[] = [];
  plaza.on("message", (_, payload) => published.push(String(payload)));
  await plaza.subscribeAsync(chauTopic);
  const [phone, chau] = [await relay.openRawTunnel("phone"), chauOf("phone")];
  const head = { method: "POST", authority: "", target: "/chau", fields: [] };
  phone.sendFrames({ type: "request", id: 1, head, body: Buffer.from(chau), chunkedBytes: 0 });
  await until(() => published.length > 0, 39_000);
  expect(published).toEqual([chau]);
});
