/**
 * Tests behaviour that operators rely on: the data folder, logs, the blocklist, shared IP
 * addresses, hosting platforms and full disks.
 */

import { execFileSync } from "node:child_process";
import { chmodSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { heyThereTopic } from "../../../src/nara/events/presence.ts";
import { bindSoul, formatSoul } from "../../../src/nara/identity/soul.ts";
import { seededBytes } from "../../support/seeds/seeded-process.ts";
import {
  filesIn,
  foldersForFile,
  nowNs,
  residentsOf,
  serverForTest,
  signerNamed,
  startupErrorOf,
} from "../support/fixtures.ts";
import { inProcess } from "../support/in-process.ts";
import {
  type ConnectOptions,
  chatTopic,
  joinPlaza,
  openWebSocket,
} from "../support/plaza-client.ts";
import { heyThereOf, keyOf, type RunningRelay, startRelay } from "../support/relay.ts";
import { runServer, type StartOptions } from "../support/server.ts";
import { fetchPath, statusAt } from "../support/web-client.ts";

const newFolder = foldersForFile();
const village = "/mqtt/blog.example";
const defaultFolder = { without: ["--data-dir"] };
const soon = (check: () => unknown) => vi.waitFor(check, { timeout: 60_000, interval: 25 });
const newRendezvousPath = (): string => `/rendezvous/${seededBytes(32).toString("hex")}`;
const soulOf = (name: string): string => formatSoul(bindSoul(new Uint8Array(32).fill(1), name));

async function relayForTest(line: string, overrides: StartOptions = {}) {
  const relay = await startRelay(line.split(" ").filter(Boolean), overrides);
  onTestFinished(relay.stop);
  return relay;
}

/** Returns the welcome message of a tunnel, or the close code and reason if it is rejected. */
const outcomeOf = async (relay: RunningRelay, name: string, keyOwner = name) =>
  (await relay.handshake(name, { keyOwner })).outcome;
const welcome = /^\{"/;
const nameIsTaken = /^\d{4} .*another/;

test("a name announced by a nara without a mesh address is not granted to another key", async () => {
  const relay = await relayForTest("", inProcess);
  await relay.announce({ alice: "" });
  expect(await outcomeOf(relay, "alice", "mallory")).toMatch(nameIsTaken);
  expect(await outcomeOf(relay, "alice")).toMatch(welcome);
});

describe("the data folder", () => {
  test.each([
    ["SIGTERM", "", ".nara"],
    ["SIGKILL", "--data-dir deep/data", "deep"],
  ] as const)("souls, names and wrapped souls survive %s", async (signal, option, folder) => {
    const [cwd, rendezvous] = [newFolder(), newRendezvousPath()];
    const start = () => relayForTest(`--residents 1 ${option}`, { cwd, ...defaultFolder });
    const before = await start();
    expect(await outcomeOf(before, "alice")).toMatch(welcome);
    expect(await statusAt(before.server, rendezvous, { method: "PUT", body: "sealed" })).toBe(201);
    await before.server.stop(signal);
    expect(readdirSync(cwd)).toEqual([folder]);

    const after = await start();
    const [resident = ""] = residentsOf(before.server);
    expect(residentsOf(after.server)).toEqual([resident]);
    expect(await outcomeOf(after, resident, "mallory")).toMatch(nameIsTaken);
    expect(await outcomeOf(after, "alice", "mallory")).toMatch(nameIsTaken);
    expect(await outcomeOf(after, "alice")).toMatch(welcome);
    expect((await fetchPath(after.server, rendezvous)).text).toBe("sealed");
    await after.server.stop(signal);
    expect(await statusAt((await start()).server, rendezvous)).toBe(204);
  });

  test("after a restart, another key cannot claim a name by announcing it first", async () => {
    const line = `--data-dir ${newFolder()}`;
    const before = await relayForTest(line, inProcess);
    expect(await outcomeOf(before, "alice")).toMatch(welcome);
    await before.stop();

    const after = await relayForTest(line, inProcess);
    await after.publishHeyThere(heyThereOf("alice", "203.0.113.66", "mallory"));
    await soon(async () => expect(after.server.stderr()).toContain("misstates the key"));
    expect(await outcomeOf(after, "alice", "mallory")).toMatch(nameIsTaken);
    expect(await outcomeOf(after, "alice")).toMatch(welcome);
  });

  test("with --data-dir off, the server writes nothing", async () => {
    const cwd = newFolder();
    const relay = await relayForTest("--residents 1 --data-dir off", { cwd, ...defaultFolder });
    expect(await outcomeOf(relay, "alice")).toMatch(welcome);
    await relay.stop();
    expect(readdirSync(cwd)).toEqual([]);
  });

  test("a second server does not start on a locked folder", async () => {
    const [settings, rendezvous] = [{ cwd: newFolder(), ...defaultFolder }, newRendezvousPath()];
    const first = await serverForTest("", settings);
    await fetchPath(first, rendezvous, { method: "PUT", body: "sealed" });
    expect(await startupErrorOf("", settings)).toMatch(/another server.*--data-dir/);
    expect((await fetchPath(first, rendezvous)).text).toBe("sealed");
  });

  test("a volume or a database that cannot be written stops the start, with the remedy", async () => {
    // Root ignores file permissions unless it drops the CAP_DAC_OVERRIDE capability.
    const wrapper = process.getuid?.() === 0 ? ["setpriv", "--bounding-set=-dac_override"] : [];
    const settings = { cwd: newFolder(), wrapper, ...defaultFolder };
    const remedy = /permission denied.*chown.*--data-dir/;
    chmodSync(settings.cwd, 0o555);
    expect(await startupErrorOf("", settings)).toMatch(remedy);

    chmodSync(settings.cwd, 0o755);
    await (await serverForTest(`--data-dir ${join(settings.cwd, ".nara")}`, inProcess)).stop();
    chmodSync(join(settings.cwd, ".nara", "store.db"), 0o400);
    expect(await startupErrorOf("", settings)).toMatch(remedy);
  });
});

describe("a write that fails half-way", () => {
  /** Limits the size of every file that the server writes to 512 bytes. */
  const wrapper = ["sh", "-c", 'ulimit -f 1 && exec "$@"', "sh"];

  test("leaves the souls file and the event export unchanged", async () => {
    const cwd = newFolder();
    const line = "--souls souls --data-dir off --export-events dump --residents 3";
    const souls = `${"#".repeat(400)}\nmaria ${soulOf("maria")}\n`;
    writeFileSync(join(cwd, "souls"), souls, { mode: 0o600 });
    writeFileSync(join(cwd, "dump"), `${heyThereOf("alice", "")}\n`);
    const before = filesIn(cwd);
    const server = await serverForTest(line, { cwd, wrapper });
    const client = await joinPlaza(server, "tool", { at: "tcp", filter: heyThereTopic });
    await client.waitForMessage(`"emitter":"${residentsOf(server)[1]}"`);
    await server.stop();
    expect(server.stderr()).toMatch(/souls cannot be written \(file too large/);
    expect(server.stderr()).toMatch(/cannot be written to dump \(file too large/);
    expect(filesIn(cwd)).toMatchObject(before);
    expect(Object.keys(filesIn(cwd)).join()).not.toContain(".part");
  });

  test("in the database is an error for the user, the log and /readyz, and loses nothing", async () => {
    const line = `--data-dir ${newFolder()}`;
    const relay = await relayForTest(line);
    const { server } = relay;
    const [earlier, later] = [newRendezvousPath(), newRendezvousPath()];
    expect(await statusAt(server, earlier, { method: "PUT", body: "sealed" })).toBe(201);
    execFileSync("prlimit", ["--pid", `${server.pid}`, "--fsize=512"]);

    expect(await statusAt(server, later, { method: "PUT", body: "sealed" })).toBe(503);
    expect(await outcomeOf(relay, "alice")).toMatch(/^1013 /);
    expect(await statusAt(server, "/readyz")).toBe(503);
    await soon(() => expect(server.stderr()).toMatch(/store\.db cannot be used.*free space/));
    await relay.stop();

    const restarted = await serverForTest(line, inProcess);
    expect(await statusAt(restarted, later)).toBe(204);
    expect((await fetchPath(restarted, earlier)).text).toBe("sealed");
  });
});

describe("--log-format json", () => {
  function expectJsonLines(output: string): void {
    const text = expect.any(String);
    for (const line of output.trimEnd().split("\n"))
      expect(JSON.parse(line)).toMatchObject({ time: text, level: text, message: text });
  }

  test("makes every line a JSON object, from startup to shutdown", async () => {
    const line = "--log-format json --verbose --residents 1 --read-only --port 0 --port 0";
    const server = await serverForTest(`${line} --export-events dump`, { cwd: newFolder() });
    await joinPlaza(server, "alice");
    await statusAt(server, "/", { headers: { host: "evil.example" } });
    expect(await server.stop()).toBe(0);
    expect(JSON.parse(server.stdout())).toMatchObject({ url: `${server.url}/` });
    expect(server.stderr()).toContain("--port");
    expectJsonLines(server.stdout() + server.stderr());
  });

  test("also reports a startup error as JSON", async () => {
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

test("the service variables that Kubernetes injects are not mistaken for options", async () => {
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

  test("blocks a name and a key immediately on plaza, village and tunnel, until they are removed", async () => {
    const folder = newFolder();
    const relay = await relayForTest(`--data-dir ${folder}`, inProcess);
    const joinPlazas = (name: string, keyOwner: string) =>
      Promise.all(
        ["/mqtt", village].map(async (at) => {
          const client = await joinPlaza(relay.server, name, { at });
          client.publish(heyThereTopic, heyThereOf(name, "", keyOwner));
          await client.ping();
          return client;
        }),
      );
    const connect = async (name: string, keyOwner = name) => ({
      plazas: await joinPlazas(name, keyOwner),
      tunnel: await relay.openRawTunnel(name, { keyOwner }),
    });
    const [alice, ...unwanted] = [
      await connect("alice"),
      await connect("troll"),
      await connect("eve"),
    ];

    writeFileSync(join(folder, "blocklist"), `# spam\ntroll\nno entry!\n${keyOf("eve")} # eve\n`);
    for (const { plazas, tunnel } of unwanted) {
      for (const { closed } of plazas) expect(await closed).toEqual(blocked);
      expect(await tunnel.closed).toMatch(/^1008 blocked/);
    }
    for (const [name, keyOwner] of Object.entries({ troll: "new-key", "new-name": "eve" })) {
      await expect(joinPlazas(name, keyOwner)).rejects.toThrow("blocked");
      expect(await outcomeOf(relay, name, keyOwner)).toMatch(/^1008 blocked/);
    }
    for (const plaza of alice.plazas) await plaza.ping();
    expect(alice.tunnel.socket.readyState).toBe(alice.tunnel.socket.OPEN);
    expect(relay.server.stderr()).toContain("line 3");

    writeFileSync(join(folder, "blocklist"), "");
    await soon(() => connect("troll"));
    await connect("eve");
  });

  test("blocks an IP address and a CIDR range immediately, also behind a proxy, until they are removed", async () => {
    const file = join(newFolder(), "blocked");
    writeFileSync(file, "");
    const relay = await relayForTest(`--blocklist ${file} --trust-proxy 127.0.0.9`, inProcess);
    const { server } = relay;
    const behindProxy = (client: string) => ({
      from: "127.0.0.9",
      headers: { "x-forwarded-for": client },
    });
    const direct: ConnectOptions[] = [{ from: "127.6.6.6" }, { from: "127.7.1.2" }];
    const proxied: ConnectOptions[] = [behindProxy("203.0.113.6"), behindProxy("2001:db8:6::1")];
    const others: ConnectOptions[] = [{ from: "127.6.6.7" }, behindProxy("203.0.113.7")];
    const connectAll = (routes: readonly ConnectOptions[], endpoints: readonly string[]) =>
      Promise.all(
        routes.flatMap((route) => endpoints.map((at) => joinPlaza(server, "", { ...route, at }))),
      );
    const staying = await connectAll(others, ["/mqtt", village]);
    const leaving = [
      ...(await connectAll(direct, ["/mqtt", village, "tcp"])),
      ...(await connectAll(proxied, ["/mqtt", village])),
      await relay.openRawTunnel("troll", { from: "127.6.6.6" }),
    ];

    writeFileSync(file, "127.6.6.6\n127.7.0.0/16\n203.0.113.6\n2001:db8:6::/48\n");
    await Promise.all(leaving.map(({ closed }) => closed));
    for (const route of direct) await expect(fetchPath(server, "/", route)).rejects.toThrow();
    for (const route of proxied) expect(await statusAt(server, "/", route)).toBe(403);
    for (const route of [...direct, ...proxied])
      await expect(joinPlaza(server, "troll", route)).rejects.toThrow();
    for (const route of others) expect(await statusAt(server, "/", route)).toBe(200);
    for (const client of staying) await client.ping();

    writeFileSync(file, "");
    for (const route of [...direct, ...proxied])
      await soon(async () => expect(await statusAt(server, "/", route)).toBe(200));
  });

  test("does not forward messages of blocked naras from an external broker to pages", async () => {
    const [file, broker] = [join(newFolder(), "blocked"), await serverForTest()];
    writeFileSync(file, `troll\n${signerNamed("eve").publicKey}\n`);
    const server = await serverForTest(
      `--blocklist ${file} --plaza mqtt://127.0.0.1:${broker.mqttPort}`,
      inProcess,
    );
    const page = await joinPlaza(server, "alice", { filter: "nara/#" });
    const elsewhere = await joinPlaza(broker, "tool");
    const heyThere = Buffer.from(signerNamed("troll").heyThere(nowNs())).toString();
    elsewhere.publish(heyThereTopic, heyThere.replaceAll('"troll"', '"\\u0074roll"'));
    for (const name of ["troll", "eve", "bob"]) {
      elsewhere.publish(`nara/newspaper/${name}`, signerNamed(name).newspaper());
      elsewhere.publish(heyThereTopic, signerNamed(name).heyThere(nowNs()));
    }
    await page.waitForMessage('"emitter":"bob"');
    expect(page.messages().map(({ topic }) => topic)).toEqual([
      "nara/newspaper/bob",
      heyThereTopic,
    ]);
  });
});

describe("many users behind one IP address", () => {
  test("300 guests of a website village connect and leave one after the other", async () => {
    const server = await serverForTest();
    for (let index = 0; index < 300; index++) {
      const name = `reader-${index}`;
      const route = { from: "127.1.0.2", at: village, filter: chatTopic };
      const guest = await joinPlaza(server, name, route);
      guest.publish(chatTopic, name);
      await guest.waitForMessage(name);
      guest.terminate();
    }
  });

  test("a guest above the connection limit is told the reason, and gets the slot of one who leaves", async () => {
    const server = await serverForTest();
    const route = { from: "127.1.0.3", at: "/mqtt/full.example" };
    const first = await joinPlaza(server, "first", route);
    const fill = async (): Promise<void> => {
      for (let index = 0; index < 5000; index++) await joinPlaza(server, `reader-${index}`, route);
    };
    await expect(fill()).rejects.toThrow();
    expect(await openWebSocket(server, route).closed).toEqual({
      code: 1013,
      reason: expect.stringMatching(/too many .* from your address/),
    });
    await joinPlaza(server, "neighbour", { ...route, from: "127.1.0.4" });
    first.terminate();
    await soon(() => joinPlaza(server, "last", route));
  });
});
