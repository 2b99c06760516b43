/** The handshake of a tunnel, promise 1, and the requests that a nara sends to the relay itself. */
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import {
  answerTo,
  call,
  heyThereOf,
  keyOf,
  type RunningRelay,
  sourceOf,
  startRelay,
  until,
} from "./support/relay.ts";

let relay: RunningRelay;
beforeAll(async () => {
  relay = await startRelay(["--residents", "2", "--calm-residents"]);
  await until(async () => (await relay.metric("residents")) === 2);
});
afterAll(() => relay.stop());

const nameIsTaken = (name: string): string => `1008 the name ${name} belongs to another key here`;
const changed = (json: string, fields: object): string =>
  JSON.stringify({ ...JSON.parse(json), ...fields });

test("each challenge has a new nonce, the called host and the time", async () => {
  const [one, two] = await Promise.all(
    [1, 2].map(async () => JSON.parse(await relay.connectRaw("127.0.0.2").challenge)),
  );
  expect(one).toMatchObject({ versions: [2], host: relay.address });
  expect(Buffer.from(one.nonce, "base64")).toHaveLength(32);
  expect(one.nonce).not.toBe(two.nonce);
  expect(Math.abs(one.time - Date.now())).toBeLessThan(30_000);
});

test("the welcome has an address, and names the residents as guides", async () => {
  const welcome = await relay.openRawTunnel("alice");
  expect(welcome).toMatchObject({
    version: 2,
    address: expect.stringMatching(/^127\.0\.0\.1:\d+$/),
  });
  expect(welcome.guides).toHaveLength(2);
  expect(welcome.socket).toMatchObject({ protocol: "nara-tunnel", extensions: "" });
});

const neutralPoint = Buffer.concat([Buffer.from([1]), Buffer.alloc(31)]);
test.each<[string, (challenge: string) => string | Buffer]>([
  ["no JSON", () => "hello"],
  ["a binary message", (challenge) => Buffer.from(answerTo(challenge, "eve"))],
  ["another version", (challenge) => changed(answerTo(challenge, "eve"), { version: 1 })],
  ["an altered name", (challenge) => changed(answerTo(challenge, "eve"), { name: "eva" })],
  ["an altered id", (challenge) => changed(answerTo(challenge, "eve"), { id: "Bob" })],
  [
    "the key of another nara",
    (challenge) => changed(answerTo(challenge, "eve"), { key: keyOf("bob") }),
  ],
  [
    "a signature for another host",
    (challenge) => answerTo(changed(challenge, { host: "evil.example" }), "eve"),
  ],
  ["an invalid name", (challenge) => answerTo(challenge, "a/b #")],
  ["an empty name", (challenge) => answerTo(challenge, "")],
  [
    "a key with which anybody can sign",
    (challenge) =>
      changed(answerTo(challenge, "eve"), {
        key: neutralPoint.toString("base64"),
        signature: Buffer.concat([neutralPoint, Buffer.alloc(32)]).toString("base64"),
      }),
  ],
])("an answer with %s opens no tunnel", async (what, answer) => {
  const { socket, challenge, closed, nextText } = relay.connectRaw(sourceOf(what));
  socket.send(answer(await challenge));
  expect(await Promise.race([closed, nextText()])).toMatch(/^1008 \w/);
});

test("a copied answer opens no tunnel, and does not close the tunnel of its owner", async () => {
  const owner = relay.connectRaw(sourceOf("bob"));
  const answer = answerTo(await owner.challenge, "bob");
  owner.socket.send(answer);
  await owner.nextText();
  const thief = relay.connectRaw(sourceOf("thief"));
  await thief.challenge;
  thief.socket.send(answer);
  expect(await Promise.race([thief.closed, thief.nextText()])).toMatch(/^1008 /);
  expect(owner.socket.readyState).toBe(owner.socket.OPEN);
});

test.each([
  { host: "evil.example" },
  { host: "203.0.113.7:8080" },
  { origin: "https://evil.example" },
])("a client with %o gets no challenge, and the reason names an option", async (headers) => {
  const { challenge, closed } = relay.connectRaw(sourceOf("stranger"), headers);
  expect(await Promise.race([closed, challenge])).toMatch(/^1008 .*--(public-url|origin)/);
});

test.each<[string, string | Buffer]>([
  ["a text message", "{}"],
  ["an empty frame", Buffer.alloc(0)],
  ["an unknown frame", Buffer.from([99, 0, 0, 0, 1])],
  ["an ack for nothing", Buffer.from([6, 0, 0, 0, 0])],
  ["a message larger than any frame", Buffer.alloc(1_000_000, 3)],
])("%s after the welcome closes the tunnel", async (what, message) => {
  const { socket, closed } = await relay.openRawTunnel("rude", { from: sourceOf(what) });
  socket.send(message);
  expect(await closed).toMatch(/^100[689] /);
});

test("a name belongs to the key that proved it first, also while its nara is away", async () => {
  const carol = await relay.join("carol");
  expect((await relay.shakeHands("carol", { keyOwner: "mallory" })).outcome).toBe(
    nameIsTaken("carol"),
  );
  expect((await call(carol.address)).text).toBe("carol");
  carol.client.stop();
  await until(async () => (await call(carol.address)).status === 503);
  expect((await relay.shakeHands("carol", { keyOwner: "mallory" })).outcome).toBe(
    nameIsTaken("carol"),
  );
});

test("no tunnel gets the name of a resident", async () => {
  const { guides } = await relay.openRawTunnel("alice");
  expect(guides).toHaveLength(2);
  for (const { name } of guides)
    expect((await relay.shakeHands(name)).outcome).toBe(nameIsTaken(name));
});

test("announcing the name of a known nara does not keep it out or hide it", async () => {
  const dora = await relay.join("dora");
  await relay.publishHeyThere(heyThereOf("dora", "10.0.0.9:7433", "mallory"));
  await relay.announce({ later: "10.0.0.10:7433" });
  const { client } = await relay.join("emil");
  expect(await client.hints?.("dora")).toEqual([
    { name: "dora", publicKey: keyOf("dora"), meshIp: dora.address },
  ]);
  expect((await relay.join("dora")).address).toBe(dora.address);
});

test("if the same key opens a second tunnel, that one stays and gets the address", async () => {
  const older = await relay.openRawTunnel("fay");
  const newer = await relay.join("fay", { from: "127.0.0.3" });
  expect(await older.closed).toBe("1008 opened again elsewhere");
  expect((await call(older.address)).text).toBe("fay");
  expect(newer.address).toBe(older.address);
});

test("the list of naras has tunnels, residents and announced naras, but not the asker or naras that left", async () => {
  const own = await startRelay(["--residents", "1"]);
  onTestFinished(own.stop);
  await until(() => own.metric("residents"));
  const [alice, bob, carol] = [
    await own.join("alice"),
    await own.join("bob"),
    await own.join("carol"),
  ];
  carol.client.stop();
  await until(async () => (await call(carol.address)).status === 503);
  await own.announce({ far: "8.8.4.4:7433" });
  // The hey_there of the resident may have ended the wait before.
  await expect.poll(() => bob.client.hints?.("far"), { interval: 500 }).toHaveLength(1);
  const listed = await alice.client.hints?.();
  const bobsHint = { name: "bob", publicKey: keyOf("bob"), meshIp: bob.address };
  expect(listed).toHaveLength(3);
  expect(listed).toContainEqual(bobsHint);
  expect(listed).toContainEqual(expect.objectContaining(alice.client.guides()[0]));
  expect(listed?.at(-1)).toEqual({ name: "far", publicKey: keyOf("far"), meshIp: "8.8.4.4:7433" });
  expect(await alice.client.hints?.("bob")).toEqual([bobsHint]);
  expect(await alice.client.hints?.("nobody")).toEqual([]);
});

test("the list has at most sixteen naras", async () => {
  await relay.announce(
    Object.fromEntries(Array.from({ length: 20 }, (_, at) => [`far-${at}`, `8.8.${at}.1:7433`])),
  );
  const gus = await relay.join("gus");
  expect(JSON.parse((await gus.ask("", { target: "/naras" })).slice(4)).naras).toHaveLength(16);
});

test("the relay refuses other requests to itself", async () => {
  const hal = await relay.join("hal");
  for (const request of [
    { target: "/metrics" },
    { target: "/chau" },
    { method: "POST", target: "/naras" },
  ]) {
    expect(await hal.ask("", request)).toBe("unreachable: the relay does not allow this address");
  }
  expect(await hal.ask("", { method: "POST", target: "/chau" })).toBe("204 ");
});

test("a server that stops closes its tunnels with code 1001 and a reason", async () => {
  const own = await startRelay();
  const { closed } = await own.openRawTunnel("alice");
  expect(await own.server.stop()).toBe(0);
  expect(await closed).toMatch(/^1001 \w/);
});
