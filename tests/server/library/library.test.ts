/** Tests the library against a real server. tests/e2e/library/package.spec.ts tests the packed package. */

import { once } from "node:events";
import { createServer as createHttpServer } from "node:http";
import { createServer } from "node:net";
import { format, inspect } from "node:util";
import { expect, onTestFinished, test, vi } from "vitest";
import { type WebSocket, WebSocketServer } from "ws";
import { createMemoryDevice } from "../../../src/app/testing/memory-device.ts";
import {
  ConnectionError,
  createNara,
  type LetterEvent,
  type Nara,
  type NaraOptions,
  service,
} from "../../../src/library/node.ts";
import { startServer } from "../../../src/library/server.ts";
import { type Identity, mintIdentity, withNextName } from "../../../src/nara/identity/identity.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { isAttentive } from "../../../src/nara/trust/personality-filter.ts";
import { encodeChallenge } from "../../../src/tunnel/handshake.ts";
import { freePort } from "../../support/free-ports.ts";
import { takeName } from "../../support/take-name.ts";
import { eventually, foldersForFile, serverForFile, serverForTest } from "../support/fixtures.ts";
import { inProcess } from "../support/in-process.ts";

const server = await serverForFile("--residents 1");
const newFolder = foldersForFile();

async function naraForTest(options: Partial<NaraOptions> = {}): Promise<Nara> {
  const nara = await createNara({ server: server.url, ...options });
  onTestFinished(nara.stop);
  return nara;
}

async function startFriends(options: Partial<NaraOptions>, userOptions: Partial<NaraOptions> = {}) {
  const [bot, user] = [await naraForTest(options), await naraForTest(userOptions)];
  await Promise.all([bot.start(), user.start()]);
  const befriended = new Promise((resolve) => bot.once("friend", resolve));
  await unwrap(user.acceptInvitation((await unwrap(bot.invite())).url));
  expect(await befriended).toMatchObject({ name: user.name, key: user.key });
  return { bot, user };
}

test("a bot restarts from its folder, and answers each letter that arrived meanwhile once", async () => {
  const dataDir = newFolder();
  const { bot, user } = await startFriends({ dataDir, nickname: "Pen Pal" });
  expect(user.view().friends.all).toMatchObject([{ nickname: "Pen Pal" }]);
  await bot.stop();
  const replies: string[] = [];
  user.on("letter", ({ text }) => replies.push(text));
  const onFriend = vi.fn();

  for (const text of ["one", "two"]) {
    await unwrap(user.writeLetter(bot.key, text));
    const restarted = await naraForTest({ dataDir });
    restarted.on("letter", (letter) => letter.reply(`got ${letter.text}`)).on("friend", onFriend);
    await restarted.start();
    await eventually(() => expect(replies).toContain(`got ${text}`));
    await restarted.stop();
  }
  expect(replies).toEqual(["got one", "got two"]);
  expect(onFriend).not.toHaveBeenCalled();
});

test("a bot's view has its pats", async () => {
  const bot = await naraForTest();
  await bot.start();
  const pat = () => fetch(`${server.url}/embed/${bot.name}/pat`, { method: "POST" });
  await eventually(async () => expect((await pat()).status).toBe(204));
  await eventually(() =>
    expect(bot.view().friends).toMatchObject({ patCount: 1, pats: [{ count: 1, isRead: false }] }),
  );
});

test("a letter whose listener fails is logged, and emitted again after a restart from the soul", async () => {
  const log = vi.fn();
  const { bot, user } = await startFriends({ log });
  bot.on("letter", ({ text }) => (text === "hard" ? Promise.reject(new Error("boom")) : undefined));
  for (const text of ["easy", "hard"]) await unwrap(user.writeLetter(bot.key, text));
  const failure = {
    level: "error",
    service: "events",
    text: expect.stringContaining("boom"),
    error: new Error("boom"),
  };
  await eventually(() => expect(log).toHaveBeenCalledWith(failure));
  await bot.stop();

  const restarted = await naraForTest({ soul: bot.soul });
  const onFriend = vi.fn();
  await restarted.on("friend", onFriend).start();
  expect(restarted.view().friends.all).toHaveLength(1);
  const letter = await new Promise<LetterEvent>((resolve) => restarted.on("letter", resolve));
  expect(letter.text).toBe("hard");
  expect(onFriend).not.toHaveBeenCalled();
});

test("of two naras with the same soul, the later one keeps running, with its mesh", async () => {
  const log = vi.fn();
  const first = await naraForTest({ log });
  await first.start();
  const second = await naraForTest({ soul: first.soul });
  await second.start();
  const stopped = { text: expect.stringContaining("started somewhere else") };
  await eventually(() => expect(log).toHaveBeenCalledWith(expect.objectContaining(stopped)));
  await eventually(() => expect(second.view().mesh.error).toBeUndefined());
  await unwrap(second.invite());
});

test("a device keeps the identity", async () => {
  const device = createMemoryDevice();
  expect((await naraForTest({ device })).soul).toBe((await naraForTest({ device })).soul);
});

/** The thresholds of docs/reference/protocol/events-and-ledger.md §5. */
function ignoresNothing(nara: Nara): boolean {
  const { chill, agreeableness, sociability } = nara.view().me.personality;
  return chill <= 70 && agreeableness <= 80 && sociability >= 30;
}

test("an attentive nara ignores nothing with any storage, and its soul alone says so", async () => {
  for (let round = 0; round < 5; round++) {
    for (const storage of [{}, { dataDir: newFolder() }, { device: createMemoryDevice() }]) {
      const nara = await naraForTest({ ...storage, attentive: true });
      await nara.stop();
      expect([nara, await naraForTest({ soul: nara.soul })].map(ignoresNothing)).toEqual([
        true,
        true,
      ]);
    }
  }
});

/** Returns the first of a fixed series of identities that satisfies the condition. */
function findIdentity(condition: (identity: Identity) => boolean, index = 0): Identity {
  const identity = mintIdentity(new Uint8Array(32).fill(index));
  return condition(identity) ? identity : findIdentity(condition, index + 1);
}

test("a stored nara that ignores events cannot become attentive", async () => {
  const { soulText } = findIdentity(({ personality }) => personality.chill > 70);
  const dataDir = newFolder();
  await (await naraForTest({ dataDir, soul: soulText })).stop();
  await expect(naraForTest({ dataDir, attentive: true })).rejects.toThrow("needs a new soul");
  await naraForTest({ dataDir });
});

test("an attentive nara whose name is taken skips the names with which it would ignore events", async () => {
  const { soulText, name } = findIdentity(
    (identity) =>
      isAttentive(identity.personality) && Number(withNextName(identity)?.personality.chill) > 70,
  );
  const nara = await naraForTest({ soul: soulText, attentive: true, log: () => {} });
  await takeName(name, server.url);
  await nara.start({ acceptNewName: true });
  expect(nara.name).not.toBe(name);
  expect(ignoresNothing(nara)).toBe(true);
});

test("a letter that is written just before stop is sent", async () => {
  const { bot, user } = await startFriends({});
  const received = new Promise((resolve) => user.on("letter", resolve));
  await unwrap(bot.writeLetter(user.key, "goodbye"));
  await bot[Symbol.asyncDispose]();
  expect(await received).toMatchObject({ text: "goodbye", from: { name: bot.name } });
});

test("start rejects with the socket's error if nothing listens, and releases the folder", async () => {
  const options = { server: `http://127.0.0.1:${await freePort()}`, dataDir: newFolder() };
  const error = await (await createNara(options)).start().catch((error: unknown) => error);
  expect(error).toBeInstanceOf(ConnectionError);
  expect(error).toMatchObject({
    code: "unreachable",
    message: expect.stringContaining("ECONNREFUSED"),
    cause: { code: "ECONNREFUSED" },
  });
  await naraForTest(options);
});

test.for(["a folder", "memory"])(
  "a nara in %s starts after a failure, with its soul, user data and listeners",
  async (storage) => {
    const port = await freePort();
    const dataDir = storage === "a folder" ? newFolder() : undefined;
    const nara = await naraForTest({ server: `http://127.0.0.1:${port}`, dataDir });
    const { soul } = nara;
    const met = new Promise((resolve) => nara.once("neighbour", resolve));
    await unwrap(nara.setPreferences({ nickname: "Patient" }));
    for (const _attempt of [1, 2])
      await expect(nara.start()).rejects.toMatchObject({ code: "unreachable" });

    await serverForTest(`--port ${port} --residents 1`, inProcess);
    await Promise.all([nara.start(), met]);
    expect([nara.soul, nara.view().preferences.nickname]).toEqual([soul, "Patient"]);
    await unwrap(nara.invite());
  },
);

test("a second start fails while another nara has the folder, and then takes it back", async () => {
  const options = { server: `http://127.0.0.1:${await freePort()}`, dataDir: newFolder() };
  const nara = await naraForTest(options);
  await expect(nara.start()).rejects.toMatchObject({ code: "unreachable" });
  const other = await naraForTest(options);
  await expect(nara.start()).rejects.toMatchObject({ code: "storage-in-use" });
  await other.stop();
  await expect(nara.start()).rejects.toMatchObject({ code: "unreachable" });

  const interrupted = expect(nara.start()).rejects.toMatchObject({ code: "stopped" });
  await Promise.all([interrupted, nara.stop()]);
  await naraForTest(options);
});

test("start rejects if the server is silent for too long, or if the nara is stopped", async () => {
  const silent = createServer((socket) => socket.resume()).listen(0, "127.0.0.1");
  onTestFinished(() => void silent.close());
  await once(silent, "listening");
  const url = `http://127.0.0.1:${Object(silent.address()).port}`;
  const [waiting, stopped] = [
    await naraForTest({ server: url }),
    await naraForTest({ server: url }),
  ];
  await expect(waiting.start({ timeoutMs: 50 })).rejects.toMatchObject({ code: "timeout" });
  const starting = expect(stopped.start()).rejects.toMatchObject({ code: "stopped" });
  await Promise.all([starting, stopped.stop()]);
  const finished = await naraForTest();
  await finished.start().then(finished.stop);
  await expect(finished.start()).rejects.toMatchObject({ code: "stopped" });
});

/** Returns a nara whose server has a silent plaza, no `Date` header, and the given relay. */
async function naraWithRelay(serve: (socket: WebSocket, host: string) => void): Promise<Nara> {
  const web = createHttpServer((_, response) => Object.assign(response, { sendDate: false }).end());
  onTestFinished(() => void web.close());
  new WebSocketServer({ server: web }).on("connection", (socket, { url, headers }) => {
    if (url?.startsWith("/tunnel")) serve(socket, String(headers.host));
  });
  await once(web.listen(0, "127.0.0.1"), "listening");
  return naraForTest({ server: `http://127.0.0.1:${Object(web.address()).port}` });
}

test.each([
  // Servers of other releases send these texts.
  [
    1008,
    "the server is newer. Upgrade the nara-tab library to its version, and replace a website's copy of browser.js",
    "incompatible",
  ],
  [
    1008,
    "the server is older. Upgrade it, or use its version of the nara-tab library and of a website's copy of browser.js",
    "incompatible",
  ],
  [1008, "this nara has been erased", "erased"],
  [1008, "no naras today", "rejected"],
  [1011, "internal error", "unreachable"],
])("start rejects if the server closes the tunnel with %i “%s”", async (status, reason, code) => {
  const nara = await naraWithRelay((socket) => socket.close(status, reason));
  const message = expect.stringContaining(reason);
  await expect(nara.start()).rejects.toMatchObject({ code, message });
});

const challenge = (host: string, timeMs = Date.now()): string =>
  encodeChallenge({ nonce: new Uint8Array(32), host, timeMs });

test.for<[string, (host: string) => (string | Uint8Array)[]]>([
  ["s behind the relay's", (host) => [challenge(host, Date.now() + 3_600_000)]],
  ["host mismatch", () => [challenge("elsewhere.example")]],
  ["not a relay", () => ["Hello"]],
  ["is not a relay", () => [new Uint8Array(1)]],
  ["invalid welcome", (host) => [challenge(host), "Welcome"]],
])("start rejects if the nara ends the handshake with “%s”", async ([reason, messages]) => {
  const nara = await naraWithRelay((socket, host) => {
    for (const message of messages(host)) socket.send(message);
  });
  const message = expect.stringContaining(reason);
  await expect(nara.start()).rejects.toMatchObject({ code: "rejected", message });
});

test("only the pages of --origin can read the server's time", async () => {
  const { url } = await serverForTest("--residents 0 --origin https://blog.example", inProcess);
  const allowedFor = async (origin: string) =>
    (await fetch(`${url}/healthz`, { headers: { origin } })).headers.get(
      "access-control-allow-origin",
    );
  expect(await allowedFor("https://blog.example")).toBe("https://blog.example");
  expect(await allowedFor("https://other.example")).toBeNull();
});

test("startServer rejects if the setup of a service throws", async () => {
  const broken = service({
    name: "broken",
    setup() {
      throw new Error("boom");
    },
  });
  await expect(startServer({ services: [broken] })).rejects.toMatchObject({
    code: "start-failed",
    message: expect.stringContaining("boom"),
  });
});

test("start rejects if another key owns the name of a given soul", async () => {
  const nara = await naraForTest({ soul: (await naraForTest()).soul });
  await takeName(nara.name, server.url);
  await expect(nara.start()).rejects.toMatchObject({ code: "name-taken" });
});

test("a new nara whose name is taken gets another, says so, and keeps its key and listeners", async () => {
  const [dataDir, log] = [newFolder(), vi.fn()];
  const nara = await naraForTest({ dataDir, log });
  const { name, key } = nara;
  const opened = new Promise((resolve) =>
    nara.watch("plaza", ({ state }) => state === "open" && resolve(state)),
  );
  await takeName(name, server.url);
  await Promise.all([nara.start(), opened]);
  expect(nara.name).not.toBe(name);
  const text = `The name ${name} is taken, so this nara is now ${nara.name}.`;
  expect(log).toHaveBeenCalledWith(expect.objectContaining({ text }));
  await unwrap(nara.invite());
  await nara.stop();
  for (const options of [{ dataDir }, { soul: nara.soul }])
    expect(await naraForTest(options)).toMatchObject({ name: nara.name, key });
});

test("an older copy of a soul follows to the name that its key owns", async () => {
  const nara = await naraForTest({ log: () => {} });
  const { soul, name } = nara;
  await takeName(name, server.url);
  await nara.start();
  await nara.stop();
  const options = { soul, dataDir: newFolder(), log: () => {} };
  for (const _run of ["first", "restarted"]) {
    const copy = await naraForTest(options);
    await copy.start();
    expect(copy.name).toBe(nara.name);
    await copy.stop();
  }
});

test("an established nara changes its name only if asked to, and its friends follow", async () => {
  const [dataDir, device] = [newFolder(), createMemoryDevice()];
  const { bot, user } = await startFriends({ dataDir }, { device });
  await Promise.all([bot.stop(), user.stop()]);
  // To the naras, a new server is one on which everything has expired.
  const { url } = await serverForTest("--residents 0", inProcess);
  await takeName(bot.name, url);
  const refused = await naraForTest({ server: url, dataDir });
  await expect(refused.start()).rejects.toMatchObject({ code: "name-taken" });

  const friend = await naraForTest({ server: url, device });
  const renamed = await naraForTest({ server: url, dataDir, log: () => {} });
  const letter = new Promise((resolve) => friend.once("letter", resolve));
  await friend.start();
  const arrivals = renamed.follow({ types: ["arrival"] });
  await renamed.start({ acceptNewName: true });
  await unwrap(renamed.writeLetter(friend.key, "It's me"));
  expect(renamed.name).not.toBe(bot.name);
  expect(await letter).toMatchObject({ from: { key: bot.key, name: renamed.name } });
  // A stream from before the change of name goes on.
  for await (const event of arrivals)
    if (event.type === "arrival" && event.actor === renamed.name) return;
  expect.unreachable("The stream has ended.");
});

test("start rejects with the error of a service that fails to start", async () => {
  const broken = service({
    name: "broken",
    setup: () => ({ start: () => Promise.reject("boom") }),
  });
  const nara = await createNara({ server: server.url, services: [broken], log: () => {} });
  await expect(nara.start()).rejects.toMatchObject({
    message: "broken failed to start: boom",
    cause: "boom",
  });
});

test.for<[object, string]>([
  [{ server: undefined }, '"server" or "plaza" is required'],
  [{ plaza: "mqtt://localhost" }, "cannot be used together"],
  [{ server: undefined, plaza: "http://localhost" }, '"plaza" is invalid'],
  [{ database: "mine" }, '"database" requires a browser'],
  [{ server: "localhost:8080" }, '"server" must be an http: or https: URL'],
  [{ name: "bob" }, '"name" requires "soul"'],
  [{ soul: "not a soul" }, 'Invalid "soul"'],
  [{ datadir: "typo" }, 'Unknown option "datadir"'],
  [{ dataDir: "" }, '"dataDir" is empty'],
  [{ dataDir: "both", device: { list() {}, write() {} } }, "cannot be used together"],
  [{ device: new Map() }, '"device" must have the methods'],
  [{ services: [{}] }, '"services" must be an array of services'],
  [{ invitation: "hello" }, '"invitation" must be an invitation'],
])("the options %j are rejected", async ([options, message]) => {
  const created = createNara({ server: server.url, ...options });
  await expect(created).rejects.toThrow(TypeError);
  await expect(created).rejects.toThrow(message);
});

test("unknown events and view parts throw, and logging a nara does not reveal its soul", async () => {
  const nara = await naraForTest();
  expect(() => nara.on("letters" as never, () => {})).toThrow('Unknown event "letters"');
  expect(() => nara.watch("neighbors" as never, () => {})).toThrow('no part "neighbors"');
  expect(inspect(nara) + JSON.stringify(nara)).not.toContain(nara.soul);
});

test("the rejection of an async watcher is printed with its stack instead of crashing the process", async () => {
  const printError = vi.spyOn(console, "error").mockImplementation(() => {});
  onTestFinished(() => printError.mockRestore());
  const nara = await naraForTest();
  const error = new Error("boom");
  nara.watch("plaza", () => Promise.reject(error));
  await nara.start();
  const printed = () => printError.mock.calls.map((args) => format(...args)).join("\n");
  await eventually(() => expect(printed()).toContain("nara: A listener failed: boom"));
  expect(printed()).toMatch(/at .*library\.test\.ts/);
});

test("a program lists a sleeper that it has never met with its face and nickname", async () => {
  const [sleeper, witness] = [await naraForTest({ nickname: "Dozy" }), await naraForTest()];
  await Promise.all([sleeper.start(), witness.start()]);
  const sleeperFor = (nara: Nara) =>
    nara.view().neighbours.find(({ name }) => name === sleeper.name);
  await eventually(() => expect(sleeperFor(witness)?.nickname).toBe("Dozy"));
  const { personality } = sleeper.view().me;
  await sleeper.stop();
  const program = await naraForTest();
  await program.start();
  await unwrap(program.waitForHistory());
  expect(sleeperFor(program)).toMatchObject({ nickname: "Dozy", personality, online: "OFFLINE" });
});
