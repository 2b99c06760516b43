/**
 * Tests the tunnel handshake (promise 1 of docs/explanation/threat-model.md), and the requests that
 * a nara sends to the relay itself.
 */
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { tunnelVersion } from "../../../src/tunnel/version.ts";
import { inProcess } from "../support/in-process.ts";
import {
  challengeResponseTo,
  clientIpOf,
  heyThereOf,
  httpRequest,
  keyOf,
  type RunningRelay,
  startRelay,
  until,
} from "../support/relay.ts";
import { publicMesh } from "../support/server.ts";

let relay: RunningRelay;
beforeAll(async () => {
  relay = await startRelay(
    [...(await publicMesh()), "--residents", "2", "--passive-residents"],
    inProcess,
  );
  await until(async () => (await relay.metric("residents")) === 2);
});
afterAll(() => relay.stop());

const nameIsTaken = (name: string): string => `1008 the name ${name} belongs to another key here`;
const changed = (json: string, fields: object): string =>
  JSON.stringify({ ...JSON.parse(json), ...fields });

test("each challenge has a fresh nonce, the requested host and the time", async () => {
  const [first, second] = await Promise.all(
    [1, 2].map(async () => JSON.parse(await relay.connectRaw("127.0.0.2").challenge)),
  );
  expect(first).toMatchObject({ versions: [tunnelVersion], host: relay.address });
  expect(Buffer.from(first.nonce, "base64")).toHaveLength(32);
  expect(first.nonce).not.toBe(second.nonce);
  expect(Math.abs(first.time - Date.now())).toBeLessThan(30_000);
});

test("the welcome has an address, and lists the residents as bootstrap peers", async () => {
  const welcome = await relay.openRawTunnel("alice");
  expect(welcome).toMatchObject({
    version: tunnelVersion,
    address: expect.stringMatching(/^alice@127\.0\.0\.1:\d+$/),
  });
  expect(welcome.guides).toHaveLength(2);
  expect(welcome.socket).toMatchObject({ protocol: "nara-tunnel", extensions: "" });
});

const neutralPoint = Buffer.concat([Buffer.from([1]), Buffer.alloc(31)]);
test.each<[string, (challenge: string) => string | Buffer]>([
  ["no JSON", () => "hello"],
  ["a binary message", (challenge) => Buffer.from(challengeResponseTo(challenge, "eve"))],
  [
    "another version",
    (challenge) => changed(challengeResponseTo(challenge, "eve"), { version: 1 }),
  ],
  [
    "an altered name",
    (challenge) => changed(challengeResponseTo(challenge, "eve"), { name: "eva" }),
  ],
  ["an altered id", (challenge) => changed(challengeResponseTo(challenge, "eve"), { id: "Bob" })],
  [
    "the key of another nara",
    (challenge) => changed(challengeResponseTo(challenge, "eve"), { key: keyOf("bob") }),
  ],
  [
    "a signature for another host",
    (challenge) => challengeResponseTo(changed(challenge, { host: "evil.example" }), "eve"),
  ],
  ["an invalid name", (challenge) => challengeResponseTo(challenge, "a/b #")],
  ["an empty name", (challenge) => challengeResponseTo(challenge, "")],
  [
    "weak public key",
    (challenge) =>
      changed(challengeResponseTo(challenge, "eve"), {
        key: neutralPoint.toString("base64"),
        signature: Buffer.concat([neutralPoint, Buffer.alloc(32)]).toString("base64"),
      }),
  ],
])("a challenge response with %s opens no tunnel", async (what, respond) => {
  const { socket, challenge, closed, nextText } = relay.connectRaw(clientIpOf(what));
  socket.send(respond(await challenge));
  expect(await Promise.race([closed, nextText()])).toMatch(/^1008 \w/);
});

test("a replayed challenge response opens no tunnel, and does not close the original tunnel", async () => {
  const owner = relay.connectRaw(clientIpOf("bob"));
  const response = challengeResponseTo(await owner.challenge, "bob");
  owner.socket.send(response);
  await owner.nextText();
  const thief = relay.connectRaw(clientIpOf("thief"));
  await thief.challenge;
  thief.socket.send(response);
  expect(await Promise.race([thief.closed, thief.nextText()])).toMatch(/^1008 /);
  expect(owner.socket.readyState).toBe(owner.socket.OPEN);
});

test.each([
  { host: "evil.example" },
  { host: "203.0.113.7:8080" },
  { origin: "https://evil.example" },
])("a client with %o gets no challenge, and the reason names an option", async (headers) => {
  const { challenge, closed } = relay.connectRaw(clientIpOf("stranger"), headers);
  expect(await Promise.race([closed, challenge])).toMatch(/^1008 .*--(public-url|origin)/);
});

test.each<[string, string | Buffer]>([
  ["a text message", "{}"],
  ["an empty frame", Buffer.alloc(0)],
  ["an unknown frame", Buffer.from([99, 0, 0, 0, 1])],
  ["unexpected ack frame", Buffer.from([6, 0, 0, 0, 0])],
  ["a message larger than any frame", Buffer.alloc(1_000_000, 3)],
])("%s after the welcome closes the tunnel", async (what, message) => {
  const { socket, closed } = await relay.openRawTunnel("rude", { from: clientIpOf(what) });
  socket.send(message);
  expect(await closed).toMatch(/^100[689] /);
});

test("a name belongs to the first key that proved it, even while its nara is offline", async () => {
  const carol = await relay.join("carol");
  expect((await relay.handshake("carol", { keyOwner: "mallory" })).outcome).toBe(
    nameIsTaken("carol"),
  );
  expect((await httpRequest(carol.address)).text).toBe("carol");
  carol.client.stop();
  await until(async () => (await httpRequest(carol.address)).status === 503);
  expect((await relay.handshake("carol", { keyOwner: "mallory" })).outcome).toBe(
    nameIsTaken("carol"),
  );
});

test("no tunnel gets the name of a resident", async () => {
  const { guides } = await relay.openRawTunnel("alice");
  expect(guides).toHaveLength(2);
  for (const { name } of guides)
    expect((await relay.handshake(name)).outcome).toBe(nameIsTaken(name));
});

test("announcing the name of a known nara neither locks it out nor hides it", async () => {
  const dora = await relay.join("dora");
  await relay.publishHeyThere(heyThereOf("dora", "10.0.0.9:7433", "mallory"));
  await relay.announce({ later: "10.0.0.10:7433" });
  const { client } = await relay.join("emil");
  expect(await client.hints?.("dora")).toEqual([
    { name: "dora", publicKey: keyOf("dora"), meshIp: "dora@private-mesh.invalid" },
  ]);
  expect((await relay.join("dora")).address).toBe(dora.address);
});

test("a second tunnel with the same key replaces the first and takes over its address", async () => {
  const older = await relay.openRawTunnel("fay");
  const newer = await relay.join("fay", { from: "127.0.0.3" });
  expect(await older.closed).toBe("1008 opened again elsewhere");
  expect((await httpRequest(older.address)).text).toBe("fay");
  expect(newer.address).toBe(older.address);
});

test("the directory lists tunnels, residents and announced naras, but not the requester or naras that have left", async () => {
  const own = await startRelay([...(await publicMesh()), "--residents", "1"], inProcess);
  onTestFinished(own.stop);
  await until(() => own.metric("residents"));
  const [alice, bob, carol] = [
    await own.join("alice"),
    await own.join("bob"),
    await own.join("carol"),
  ];
  carol.client.stop();
  await until(async () => (await httpRequest(carol.address)).status === 503);
  await own.announce({ far: "8.8.4.4:7433" });
  // `announce` may have returned early because it counted the resident's hey_there, so poll for
  // "far".
  await expect.poll(() => bob.client.hints?.("far"), { interval: 500 }).toHaveLength(1);
  const listed = await alice.client.hints?.();
  const bobsHint = { name: "bob", publicKey: keyOf("bob"), meshIp: "bob@private-mesh.invalid" };
  expect(listed).toHaveLength(3);
  expect(listed).toContainEqual(bobsHint);
  expect(listed).toContainEqual(expect.objectContaining(alice.client.bootstrapPeers()[0]));
  expect(listed?.at(-1)).toEqual({ name: "far", publicKey: keyOf("far"), meshIp: "8.8.4.4:7433" });
  expect(await alice.client.hints?.("bob")).toEqual([bobsHint]);
  expect(await alice.client.hints?.("nobody")).toEqual([]);
});

test("the directory lists at most sixteen naras", async () => {
  await relay.announce(
    Object.fromEntries(
      Array.from({ length: 20 }, (_, index) => [`far-${index}`, `8.8.${index}.1:7433`]),
    ),
  );
  const gus = await relay.join("gus");
  expect(JSON.parse((await gus.fetchText("", { target: "/naras" })).slice(4)).naras).toHaveLength(
    16,
  );
});

test("the relay rejects other requests to itself", async () => {
  const hal = await relay.join("hal");
  for (const request of [
    { target: "/metrics" },
    { target: "/chau" },
    { method: "POST", target: "/naras" },
  ]) {
    expect(await hal.fetchText("", request)).toBe(
      "unreachable: the relay does not allow this address",
    );
  }
  expect(await hal.fetchText("", { method: "POST", target: "/chau" })).toBe("204 ");
});

test("a server that stops closes its tunnels with code 1001 and a reason", async () => {
  const own = await startRelay([], inProcess);
  const { closed } = await own.openRawTunnel("alice");
  expect(await own.server.stop()).toBe(0);
  expect(await closed).toMatch(/^1001 \w/);
});
