/**
 * Tests the server's command line: options, environment, configuration file, startup errors and
 * signals.
 */

import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { networkInterfaces } from "node:os";
import { join, resolve } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { tryToListen } from "../../../src/relay/admission/http-server.ts";
import { onFakeInternet } from "../../support/environment.ts";
import { freeRange } from "../../support/free-ports.ts";
import {
  eventually,
  foldersForFile,
  residentsOf,
  serverForTest,
  startupErrorOf,
} from "../support/fixtures.ts";
import { inProcess } from "../support/in-process.ts";
import { joinPlaza, openWebSocket } from "../support/plaza-client.ts";
import { buildFolder, runServer } from "../support/server.ts";
import { getText, rawSocket, statusAt } from "../support/web-client.ts";

const newFolder = foldersForFile();

test("--version prints the version of the package", async () => {
  const { version } = JSON.parse(readFileSync("package.json", "utf8"));
  expect(await runServer(["--version"])).toEqual({ code: 0, stdout: `${version}\n`, stderr: "" });
});

test.each([
  ["--import-events /nowhere/in.jsonl", "/nowhere/in.jsonl"],
  ["--export-events /nowhere/out.jsonl", "/nowhere/out.jsonl"],
  ["--plaza mqtt://127.0.0.1:2", "127.0.0.1:2"],
])("with %s the server fails to start, and the error mentions %s", async (line, named) => {
  expect(await startupErrorOf(line, inProcess)).toContain(named);
});

test("an invalid option ends the process with an error that names it", async () => {
  const env = { NARA_TAB_TRANSPORT: "pigeons" };
  expect(await startupErrorOf("", { env })).toContain("NARA_TAB_TRANSPORT");
});

test("if a port is in use, the error names the option to change, and no souls are stored", async () => {
  const { port } = await serverForTest("", inProcess);
  const souls = join(newFolder(), "souls");
  expect(
    await startupErrorOf(`--port ${port} --residents 1 --souls ${souls}`, inProcess),
  ).toContain("--port");
  expect(existsSync(souls)).toBe(false);
  expect(await startupErrorOf(`--plaza-tcp ${port}`, inProcess)).toContain("--plaza-tcp");
});

test("the server runs without the default MQTT port if it is in use, unless it was chosen", async () => {
  const host = "127.0.18.83";
  const broker = createServer();
  onTestFinished(() => void broker.close());
  // If this fails, a real broker has the port, which serves the test just as well.
  await tryToListen(broker, { host, port: 1883 });
  const byDefault = { ...inProcess, without: ["--plaza-tcp"] };
  const server = await serverForTest(`--host ${host}`, byDefault);
  expect(server.stderr()).toContain("MQTT clients on port 1883 reach another broker");
  expect(server.stdout()).not.toContain("mqtt://");

  const config = join(newFolder(), "nara.json");
  writeFileSync(config, '{"plaza-tcp": 1883}');
  for (const [line, env] of [
    ["--plaza-tcp 1883", {}],
    [`--config ${config}`, {}],
    ["", { NARA_TAB_PLAZA_TCP: "1883" }],
  ] as const)
    expect(await startupErrorOf(`--host ${host} ${line}`, { ...byDefault, env })).toContain(
      "already in use",
    );
});

test("the advice of npm start works as printed, and one Ctrl+C then shuts down gracefully", async () => {
  const { first: port } = await freeRange();
  await serverForTest(`--port ${port}`, inProcess);
  const events = join(newFolder(), "my events.jsonl");
  // bash replaces itself with the server, which then gets each signal from npm too.
  const env = onFakeInternet({ PATH: process.env.PATH, npm_config_script_shell: "bash" });
  const line = `npm start -- --port ${port} --plaza-tcp off --data-dir off --export-events "${events}"`;
  const { stderr } = spawnSync(line, { shell: "bash", env, encoding: "utf8", timeout: 120_000 });
  const advice = /`(npm start .*)`/.exec(stderr)![1]!;

  const npm = spawn(advice, { shell: "bash", env, detached: true });
  onTestFinished(() => void npm.kill());
  let output = "";
  npm.stdout.on("data", (chunk) => {
    output += chunk;
  });
  await eventually(() => expect(output).toContain("Ctrl+C"));
  process.kill(-npm.pid!, "SIGINT");
  expect(await once(npm, "close")).toEqual([0, null]);
  expect(existsSync(events)).toBe(true);
});

test.each([
  ["dist/server/main.js -h", "nara-tab [options]"],
  ["dist/server/main.js help", "nara-tab [options]"],
  ["dist/server/main.js help relay", "nara-tab relay"],
  ["dist/server/main.js doctor -h", "nara-tab doctor"],
  ["dist/server/main.js health -h", "nara-tab health"],
  ["scripts/build-static.mjs --help", "npm run build:static"],
])("%s prints the usage", (line, usage) => {
  expect(spawnSync(process.execPath, line.split(" "), { encoding: "utf8" })).toMatchObject({
    status: 0,
    stdout: expect.stringContaining(`Usage: ${usage}`),
    stderr: "",
  });
});

test("a server without a built page does not start", async () => {
  const build = newFolder();
  cpSync(join(buildFolder, "server"), join(build, "server"), { recursive: true });
  writeFileSync(join(build, "package.json"), '{"type": "module"}');
  symlinkSync(resolve("node_modules"), join(build, "node_modules"));
  expect(await startupErrorOf("", { build })).toMatch(/built|build/);
});

test("the command line overrides the environment, which overrides the configuration file", async () => {
  const folder = newFolder();
  const { first } = await freeRange();
  const config = {
    port: first,
    residents: 3,
    metrics: true,
    souls: "beside-config",
    "public-url": ["https://one.example", "https://two.example"],
  };
  writeFileSync(join(folder, "nara.json"), JSON.stringify(config));
  const server = await serverForTest(`--config ${folder}/nara.json --residents 1`, {
    env: { NARA_TAB_RESIDENTS: "2", NARA_TAB_METRICS: "off" },
    cwd: newFolder(),
    without: ["--port"],
  });
  const target = { port: first };
  expect(residentsOf(server)).toHaveLength(1);
  expect(await statusAt(target, "/metrics")).toBe(404);
  expect(await statusAt(target, "/", { headers: { host: "two.example" } })).toBe(200);
  expect(existsSync(join(folder, "beside-config"))).toBe(true);
});

test("with PORT the server opens only that port, and accepts any host name behind an HTTPS proxy", async () => {
  const { first } = await freeRange();
  const server = await serverForTest("--host 127.0.0.1 --metrics", {
    env: { PORT: String(first) },
    without: ["--port", "--plaza-tcp"],
  });
  expect([server.port, server.mqttPort]).toEqual([first, Number.NaN]);
  const host = "app.platform.example";
  const headers = { host, "x-forwarded-proto": "https", origin: `https://${host}` };
  expect(await statusAt(server, "/", { headers })).toBe(200);
  expect(await statusAt(server, "/", { headers: { host } })).toBe(421);
  expect(await statusAt(server, "/metrics", { headers })).toBe(421);
  await joinPlaza(server, "alice", { headers });
  const foreign = { headers: { ...headers, origin: "https://evil.example" } };
  expect(await openWebSocket(server, foreign).closed).toMatchObject({ code: 1008 });
});

test("--lan prints an address for phones, or says that there is no network", async () => {
  const addresses = Object.values(networkInterfaces())
    .flatMap((ofInterface) => ofInterface ?? [])
    .filter(({ family, internal }) => family === "IPv4" && !internal);
  if (addresses.length === 0)
    return expect(await startupErrorOf("--lan", inProcess)).toContain("--lan");
  const server = await serverForTest("--lan --plaza-tcp off", inProcess);
  const urls = addresses.map(({ address }) => `http://${address}:${server.port}/`);
  expect(urls.filter((url) => !server.stdout().includes(url))).toEqual([]);
  expect(server.stdout()).toContain("█");
  expect((await fetch(`http://127.0.0.2:${server.port}/`)).status).toBe(200);
});

test.each(["SIGINT", "SIGTERM", "SIGHUP"] as const)(
  "on %s residents say chau, connections close with a reason, and the exit code is 0",
  async (signal) => {
    const server = await serverForTest("--residents 1");
    await expect(fetch(`http://127.0.0.2:${server.port}/`)).rejects.toThrow();
    const page = await joinPlaza(server, "page", { filter: "nara/plaza/chau" });
    const tool = await joinPlaza(server, "tool", { at: "tcp", filter: "nara/plaza/hey_there" });
    await tool.waitForMessage("hey-there");
    // Neither an unfinished request nor an idle MQTT connection may delay the shutdown.
    const stuck = [server.port, server.mqttPort].map((port) => rawSocket(port, "127.0.0.3", true));
    stuck[0]?.write(getText("/").slice(0, -2));
    await page.ping();

    expect(await server.stop(signal)).toBe(0);
    expect(await page.closed).toEqual({ code: 1001, reason: expect.stringMatching(/\w/) });
    expect(page.texts()).toEqual([expect.stringContaining(residentsOf(server).join())]);
    for (const socket of stuck) socket.destroy();
  },
);
