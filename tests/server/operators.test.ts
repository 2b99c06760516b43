/** What operators rely on: the data folder, logs, the blocklist, crowds, platforms and full disks. */
import { randomBytes } from "node:crypto";
import { chmodSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { heyThereTopic } from "../../src/nara/events/presence.ts";
import { bindSoul, formatSoul } from "../../src/nara/identity/soul.ts";
import {
  filesIn,
  foldersForFile,
  nowNs,
  refusalOf,
  residentsOf,
  serverForTest,
  signerNamed,
} from "./support/fixtures.ts";
import { chatTopic, joinPlaza, openWebSocket, type Way } from "./support/plaza-client.ts";
import { heyThereOf, keyOf, type RunningRelay, startRelay } from "./support/relay.ts";
import { runServer, type StartSettings } from "./support/server.ts";
import { ask, newsOf, statusAt } from "./support/web-client.ts";

const newFolder = foldersForFile();
const village = "/mqtt/blog.example";
const keepsSouls = { without: ["--souls"] };
const soon = (check: () => unknown) => vi.waitFor(check, { timeout: 60_000, interval: 25 });
const newPlace = (): string => `/rendezvous/${randomBytes(32).toString("hex")}`;
const soulOf = (name: string): string => formatSoul(bindSoul(new Uint8Array(32).fill(1), name));

async function relayForTest(line: string, more: StartSettings = {}) {
  const relay = await startRelay(line.split(" ").filter(Boolean), more);
  onTestFinished(relay.stop);
  return relay;
}

/** The welcome of a tunnel, or the code and the reason of its refusal. */
const outcomeOf = async (relay: RunningRelay, name: string, keyOwner = name) =>
  (await relay.shakeHands(name, { keyOwner })).outcome;
const welcome = /^\{"/;
const nameIsTaken = /^\d{4} .*another/;

test("a name that a nara without a mesh address has announced is not given to another key", async () => {
  const relay = await relayForTest("");
  await relay.announce({ alice: "" });
  expect(await outcomeOf(relay, "alice", "mallory")).toMatch(nameIsTaken);
  expect(await outcomeOf(relay, "alice")).toMatch(welcome);
});

describe("the data folder", () => {
  test.each([
    ["SIGTERM", "", ".nara"],
    ["SIGKILL", "--data-dir deep/data", "deep"],
  ] as const)("souls, names and wrapped souls survive %s", async (signal, option, folder) => {
    const [cwd, place] = [newFolder(), newPlace()];
    const start = () => relayForTest(`--residents 1 ${option}`, { cwd, ...keepsSouls });
    const before = await start();
    expect(await outcomeOf(before, "alice")).toMatch(welcome);
    expect(await statusAt(before.server, place, { method: "PUT", body: "sealed" })).toBe(201);
    await before.server.stop(signal);
    expect(readdirSync(cwd)).toEqual([folder]);

    const after = await start();
    const [resident = ""] = residentsOf(before.server);
    expect(residentsOf(after.server)).toEqual([resident]);
    expect(await outcomeOf(after, resident, "mallory")).toMatch(nameIsTaken);
    expect(await outcomeOf(after, "alice", "mallory")).toMatch(nameIsTaken);
    expect(await outcomeOf(after, "alice")).toMatch(welcome);
    expect((await ask(after.server, place)).text).toBe("sealed");
    await after.server.stop(signal);
    expect(await statusAt((await start()).server, place)).toBe(204);
  });

  test("after a restart, another key cannot take a name by announcing it first", async () => {
    const line = `--data-dir ${newFolder()}`;
    const before = await relayForTest(line);
    expect(await outcomeOf(before, "alice")).toMatch(welcome);
    await before.stop();

    const after = await relayForTest(line);
    await after.publishHeyThere(heyThereOf("alice", "203.0.113.66", "mallory"));
    await soon(async () => expect(await after.metric("announcements")).toBe(1));
    expect(await outcomeOf(after, "alice", "mallory")).toMatch(nameIsTaken);
    expect(await outcomeOf(after, "alice")).toMatch(welcome);
  });

  test("the souls and looks of an earlier version are taken over", async () => {
    const cwd = newFolder();
    const looks = {
      ...{ name: "carol", id: "", publicKey: keyOf("carol"), flair: "", trend: "", trendEmoji: "" },
      aura: { primary: "#112233", secondary: "#445566" },
      personality: { agreeableness: 1, sociability: 2, chill: 3 },
    };
    const oldLooks = join(cwd, ".nara/souls.embedded");
    mkdirSync(join(cwd, ".nara"));
    writeFileSync(join(cwd, ".nara/souls"), `maria ${soulOf("maria")}\n`, { mode: 0o600 });
    writeFileSync(oldLooks, `${JSON.stringify({ ...looks, buzz: 0 })}\n`);
    const first = await serverForTest("--residents 1", { cwd, ...keepsSouls });
    expect(residentsOf(first)).toEqual(["maria"]);
    await first.stop();
    writeFileSync(oldLooks, "");
    const second = await serverForTest("--residents 1", { cwd, ...keepsSouls });
    expect(await newsOf(second, "carol")).toMatchObject({ ...looks, isOnline: false });
  });

  test("with --data-dir off, the server writes nothing", async () => {
    const cwd = newFolder();
    const relay = await relayForTest("--residents 1 --data-dir off", { cwd, ...keepsSouls });
    expect(await outcomeOf(relay, "alice")).toMatch(welcome);
    await relay.stop();
    expect(readdirSync(cwd)).toEqual([]);
  });

  test("a second server leaves the folder alone, and does not start if --data-dir names it", async () => {
    const [settings, place] = [{ cwd: newFolder(), ...keepsSouls }, newPlace()];
    const first = await serverForTest("", settings);
    await ask(first, place, { method: "PUT", body: "sealed" });
    expect(await refusalOf("--data-dir .nara", settings)).toMatch(/another server.*--data-dir/);
    const second = await serverForTest("", settings);
    expect(await statusAt(second, place)).toBe(204);
    await soon(() => expect(second.stderr()).toContain("another server"));
    expect((await ask(first, place)).text).toBe("sealed");
  });

  test("in a read-only folder the server works from memory, unless --data-dir names it", async () => {
    // Root may write everywhere, unless it gives up this right.
    const wrapper = process.getuid?.() === 0 ? ["setpriv", "--bounding-set=-dac_override"] : [];
    const settings = { cwd: newFolder(), wrapper, ...keepsSouls };
    chmodSync(settings.cwd, 0o555);
    expect(await refusalOf("--data-dir .", settings)).toMatch(/cannot be written.*--data-dir/);
    const relay = await relayForTest("--residents 1", settings);
    await soon(() => expect(relay.server.stderr()).toContain("cannot be written"));
    expect(await outcomeOf(relay, "alice")).toMatch(welcome);
    expect(await outcomeOf(relay, "alice", "mallory")).toMatch(nameIsTaken);
    expect(await relay.server.stop()).toBe(0);
  });
});

describe("a write that fails half-way", () => {
  /** No file can grow beyond 512 bytes. */
  const wrapper = ["sh", "-c", 'ulimit -f 1 && exec "$@"', "sh"];

  test("leaves the souls and the dump as they were", async () => {
    const cwd = newFolder();
    const line = "--souls souls --data-dir off --dump dump --residents 3";
    const souls = `${"#".repeat(400)}\nmaria ${soulOf("maria")}\n`;
    writeFileSync(join(cwd, "souls"), souls, { mode: 0o600 });
    writeFileSync(join(cwd, "dump"), `${heyThereOf("alice", "")}\n`);
    const before = filesIn(cwd);
    const server = await serverForTest(line, { cwd, wrapper });
    const client = await joinPlaza(server, "tool", { at: "tcp", filter: heyThereTopic });
    await client.hear(`"emitter":"${residentsOf(server)[1]}"`);
    await server.stop();
    expect(server.stderr()).toMatch(/souls cannot be written \(file too large/);
    expect(server.stderr()).toMatch(/cannot be written to dump \(file too large/);
    expect(filesIn(cwd)).toMatchObject(before);
    expect(Object.keys(filesIn(cwd)).join()).not.toContain(".part");
  });

  test("leaves the store as it was, and the sender of a wrapped soul is told", async () => {
    const [folder, small, large] = [newFolder(), newPlace(), newPlace()];
    const server = await serverForTest(`--data-dir ${folder}`, { wrapper });
    expect(await statusAt(server, small, { method: "PUT", body: "sealed" })).toBe(201);
    const before = filesIn(folder);
    expect(await statusAt(server, large, { method: "PUT", body: randomBytes(1000) })).toBe(503);
    expect(filesIn(folder)).toEqual(before);
    expect(await statusAt(server, large)).toBe(204);
    expect((await ask(server, small)).text).toBe("sealed");
  });
});

describe("--log-format json", () => {
  function expectJsonLines(output: string): void {
    const text = expect.any(String);
    for (const line of output.trimEnd().split("\n"))
      expect(JSON.parse(line)).toMatchObject({ time: text, level: text, message: text });
  }

  test("makes each line a JSON object, from the start to the end", async () => {
    const line = "--log-format json --verbose --residents 1 --read-only --port 0 --port 0";
    const server = await serverForTest(`${line} --dump dump`, { cwd: newFolder() });
    await joinPlaza(server, "alice");
    await statusAt(server, "/", { headers: { host: "evil.example" } });
    expect(await server.stop()).toBe(0);
    expect(JSON.parse(server.stdout())).toMatchObject({ url: `${server.url}/` });
    expect(server.stderr()).toContain("--port");
    expectJsonLines(server.stdout() + server.stderr());
  });

  test("also tells in JSON why the server cannot start", async () => {
    const { code, stdout, stderr } = await runServer([
      "--log-format",
      "json",
      "--nats",
      "nats://127.0.0.1:1",
    ]);
    expect(code).toBe(1);
    expectJsonLines(stdout + stderr);
  });
});

test("the variables that Kubernetes sets for services are no options", async () => {
  const env: Record<string, string> = {};
  for (const service of ["NARA_TAB", "NARA_TAB_MESH", "NARA_TAB_PLAZA", "NARA_TAB_API"]) {
    env[`${service}_SERVICE_HOST`] = env[`${service}_PORT_8080_TCP_ADDR`] = "10.43.0.7";
    env[`${service}_SERVICE_PORT`] = env[`${service}_SERVICE_PORT_HTTP`] = "8080";
    env[`${service}_PORT`] = env[`${service}_PORT_8080_TCP`] = "tcp://10.43.0.7:8080";
    env[`${service}_PORT_8080_TCP_PORT`] = "8080";
    env[`${service}_PORT_8080_TCP_PROTO`] = "tcp";
  }
  const config = join(newFolder(), "options.json");
  writeFileSync(config, '{"port": 0}');
  const server = await serverForTest(`--config ${config}`, { env, without: ["--port"] });
  expect(await statusAt(server, "/readyz")).toBe(200);
  await server.stop();
  expect(server.stderr()).toBe("");
});

describe("the blocklist", () => {
  const blocked = { code: 1008, reason: expect.stringContaining("blocked") };

  test("blocks a name and a key at once on plaza, village and tunnel, until they are removed", async () => {
    const folder = newFolder();
    const relay = await relayForTest(`--data-dir ${folder}`);
    const comeIn = (name: string, keyOwner: string) =>
      Promise.all(
        ["/mqtt", village].map(async (at) => {
          const client = await joinPlaza(relay.server, name, { at });
          client.publish(heyThereTopic, heyThereOf(name, "", keyOwner));
          await client.ping();
          return client;
        }),
      );
    const visit = async (name: string, keyOwner = name) => ({
      plazas: await comeIn(name, keyOwner),
      tunnel: await relay.openRawTunnel(name, { keyOwner }),
    });
    const [alice, ...unwanted] = [await visit("alice"), await visit("troll"), await visit("eve")];

    writeFileSync(join(folder, "blocklist"), `# spam\ntroll\nno entry!\n${keyOf("eve")} # eve\n`);
    for (const { plazas, tunnel } of unwanted) {
      for (const { closed } of plazas) expect(await closed).toEqual(blocked);
      expect(await tunnel.closed).toMatch(/^1008 blocked/);
    }
    for (const [name, keyOwner] of Object.entries({ troll: "new-key", "new-name": "eve" })) {
      await expect(comeIn(name, keyOwner)).rejects.toThrow("blocked");
      expect(await outcomeOf(relay, name, keyOwner)).toMatch(/^1008 blocked/);
    }
    for (const plaza of alice.plazas) await plaza.ping();
    expect(alice.tunnel.socket.readyState).toBe(alice.tunnel.socket.OPEN);
    expect(relay.server.stderr()).toContain("line 3");

    writeFileSync(join(folder, "blocklist"), "");
    await soon(() => visit("troll"));
    await visit("eve");
  });

  test("blocks an address and a CIDR at once, also behind a proxy, until they are removed", async () => {
    const file = join(newFolder(), "blocked");
    const relay = await relayForTest(`--blocklist ${file} --trust-proxy 127.0.0.9`);
    const { server } = relay;
    const behindProxy = (client: string) => ({
      from: "127.0.0.9",
      headers: { "x-forwarded-for": client },
    });
    const direct: Way[] = [{ from: "127.6.6.6" }, { from: "127.7.1.2" }];
    const proxied: Way[] = [behindProxy("203.0.113.6"), behindProxy("2001:db8:6::1")];
    const others: Way[] = [{ from: "127.6.6.7" }, behindProxy("203.0.113.7")];
    const connectAll = (ways: readonly Way[], places: readonly string[]) =>
      Promise.all(ways.flatMap((way) => places.map((at) => joinPlaza(server, "", { ...way, at }))));
    const staying = await connectAll(others, ["/mqtt", village]);
    const leaving = [
      ...(await connectAll(direct, ["/mqtt", village, "tcp"])),
      ...(await connectAll(proxied, ["/mqtt", village])),
      await relay.openRawTunnel("troll", { from: "127.6.6.6" }),
    ];

    writeFileSync(file, "127.6.6.6\n127.7.0.0/16\n203.0.113.6\n2001:db8:6::/48\n");
    await Promise.all(leaving.map(({ closed }) => closed));
    for (const way of direct) await expect(ask(server, "/", way)).rejects.toThrow();
    for (const way of proxied) expect(await statusAt(server, "/", way)).toBe(403);
    for (const way of [...direct, ...proxied])
      await expect(joinPlaza(server, "troll", way)).rejects.toThrow();
    for (const way of others) expect(await statusAt(server, "/", way)).toBe(200);
    for (const client of staying) await client.ping();

    writeFileSync(file, "");
    for (const way of [...direct, ...proxied])
      await soon(async () => expect(await statusAt(server, "/", way)).toBe(200));
  });

  test("keeps the messages of blocked naras on a joined plaza from the pages", async () => {
    const [file, broker] = [join(newFolder(), "blocked"), await serverForTest()];
    writeFileSync(file, `troll\n${signerNamed("eve").publicKey}\n`);
    const server = await serverForTest(
      `--blocklist ${file} --plaza mqtt://127.0.0.1:${broker.mqttPort}`,
    );
    const page = await joinPlaza(server, "alice", { filter: "nara/#" });
    const elsewhere = await joinPlaza(broker, "tool");
    const heyThere = Buffer.from(signerNamed("troll").heyThere(nowNs())).toString();
    elsewhere.publish(heyThereTopic, heyThere.replaceAll('"troll"', '"\\u0074roll"'));
    for (const name of ["troll", "eve", "bob"]) {
      elsewhere.publish(`nara/newspaper/${name}`, signerNamed(name).newspaper());
      elsewhere.publish(heyThereTopic, signerNamed(name).heyThere(nowNs()));
    }
    await page.hear('"emitter":"bob"');
    expect(page.messages().map(({ topic }) => topic)).toEqual([
      "nara/newspaper/bob",
      heyThereTopic,
    ]);
  });
});

describe("many people behind one address", () => {
  test("300 readers of a village come and leave one after the other", async () => {
    const server = await serverForTest();
    for (let at = 0; at < 300; at++) {
      const name = `reader-${at}`;
      const way = { from: "127.1.0.2", at: village, filter: chatTopic };
      const reader = await joinPlaza(server, name, way);
      reader.publish(chatTopic, name);
      await reader.hear(name);
      reader.cut();
    }
  });

  test("a reader above the limit is told the reason, and gets the place of one who leaves", async () => {
    const server = await serverForTest();
    const way = { from: "127.1.0.3", at: "/mqtt/full.example" };
    const first = await joinPlaza(server, "first", way);
    const fill = async (): Promise<void> => {
      for (let at = 0; at < 5000; at++) await joinPlaza(server, `reader-${at}`, way);
    };
    await expect(fill()).rejects.toThrow();
    expect(await openWebSocket(server, way).closed).toEqual({
      code: 1013,
      reason: expect.stringMatching(/too many .* from your address/),
    });
    await joinPlaza(server, "neighbour", { ...way, from: "127.1.0.4" });
    first.cut();
    await soon(() => joinPlaza(server, "last", way));
  });
});
