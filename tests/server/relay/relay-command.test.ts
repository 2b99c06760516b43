/** Tests `nara-tab relay`. The numbers are those of the promises in the threat model. */

import { readFileSync } from "node:fs";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { utf8 } from "../../../src/nara/codec/utf8.ts";
import { topicPatterns } from "../../../src/relay/plaza/topics.ts";
import { lastWillPath, relayAuthority } from "../../../src/tunnel/relay-requests.ts";
import { codeLoadedBy } from "../../support/loaded-code.ts";
import { serverForTest } from "../support/fixtures.ts";
import { inProcess } from "../support/in-process.ts";
import { chatTopic, joinPlaza, openWebSocket } from "../support/plaza-client.ts";
import {
  chauOf,
  heyThereOf,
  httpRequest,
  keyOf,
  requestFrame,
  startRelay,
  until,
} from "../support/relay.ts";
import { runServer } from "../support/server.ts";

const asRelay = { ...inProcess, command: "relay" } as const;
const relay = await startRelay([], asRelay);
afterAll(relay.stop);
const get = (path: string, headers = {}) => httpRequest(relay.address, { path, headers });

async function startOnBroker() {
  const broker = await serverForTest("--residents 0", inProcess);
  const own = await startRelay(["--plaza", `mqtt://127.0.0.1:${broker.mqttPort}`], asRelay);
  onTestFinished(own.stop);
  return { broker, own, gopher: await joinPlaza(broker, "gopher", { filter: "nara/#" }) };
}

test("the help fits a terminal of 80 by 24", async () => {
  const { code, stdout } = await runServer(["--help"], asRelay);
  const lines = stdout.split("\n");
  expect([code, lines[0]]).toEqual([0, "Usage: nara-tab relay [options]"]);
  expect(lines.length).toBeLessThanOrEqual(24);
  expect(lines.filter(({ length }) => length > 80)).toEqual([]);
});

test.for([
  ["--data-dir data", 'the relay has no option "--data-dir"'],
  ["--constructor", 'the relay has no option "--constructor"'],
  ["--port many", "--port must be an integer"],
  ["--plaza-user me", "--plaza-user requires --plaza"],
  ["--plaza mqtt://127.0.0.1:1", "failed to connect to the broker"],
] as const)("%s is an error of one line", async ([line, error]) => {
  const { code, stderr } = await runServer(line.split(" "), asRelay);
  expect([code, stderr.split("\n")]).toEqual([1, [expect.stringContaining(error), ""]]);
});

test("the build loads no nara, and none of the server's code and libraries", async () => {
  const sources = (await codeLoadedBy("src/relay/run.ts")).files;
  const main = readFileSync("dist/server/main.js", "utf8");
  const [, chunk] = /runRelay.*import\("\.\/(.+?)"/.exec(main) ?? [];
  const { packages, files } = await codeLoadedBy(`dist/server/${chunk}`);
  for (const [, shared] of main.matchAll(/^import .*"\.\/(.+?)"/gm))
    expect(files).toContain(`dist/server/${shared}`);
  const foreign = /^src\/(server|app|nara\/(services|ledger|life|trust|nara\.ts))/;
  expect(sources).toContain("src/relay/standalone.ts");
  expect(sources.filter((file) => foreign.test(file))).toEqual([]);
  expect(packages).toContain("hono");
  expect(packages.join()).not.toMatch(/sqlite|nats|canvas|web-push|prom-client|hpke/);
});

test("it relays without permission to write files, and shuts down cleanly", async () => {
  const isStable = process.allowedNodeEnvironmentFlags.has("--permission");
  const nodeOptions = [
    isStable ? "--permission" : "--experimental-permission",
    "--allow-fs-read=*",
    "--no-warnings",
  ];
  if (process.allowedNodeEnvironmentFlags.has("--allow-net")) nodeOptions.push("--allow-net");
  const own = await startRelay([], { command: "relay", nodeOptions });
  onTestFinished(own.stop);
  const [alice, bob] = [await own.join("alice"), await own.join("bob")];
  expect(await alice.fetchText(bob.address)).toBe("200 bob");
  expect((await httpRequest(own.address, { path: "/naras/alice/" })).text).toBe("alice");
  const { closed } = await own.openRawTunnel("carol");
  expect([await own.server.stop(), own.server.stderr()]).toEqual([0, ""]);
  expect(await closed).toBe("1001 the relay is shutting down");
});

test("1: a name stays with its key after the nara has left", async () => {
  const first = await relay.openRawTunnel("dora");
  first.socket.close();
  await first.closed;
  expect((await relay.handshake("dora", { keyOwner: "mallory" })).outcome).toMatch(/another key/);
  await relay.join("dora");
});

test("1: a nara on the external broker owns the name that it announces", async () => {
  const { own, gopher } = await startOnBroker();
  const { client } = await own.join("alice");
  await until(async () => {
    gopher.publish(topicPatterns.heyThere, heyThereOf("gopher", ""));
    return (await client.findOwners?.(["gopher"]))?.[0]?.publicKey === keyOf("gopher");
  });
  expect((await own.handshake("gopher", { keyOwner: "mallory" })).outcome).toMatch(/another key/);
});

test("the page's licences are served as plain text", async () => {
  const { headers, text } = await get("/licences.txt");
  expect(headers["content-type"]).toBe("text/plain; charset=utf-8");
  expect(text).toContain("Package: mqtt");
});

test("3: other websites can neither connect, nor rebind DNS, nor frame a page", async () => {
  const headers = { origin: "https://evil.example" };
  expect(await relay.connectRaw("127.0.0.1", headers).closed).toMatch(/^1008/);
  expect((await openWebSocket(relay.server, { headers }).closed).code).toBe(1008);
  expect((await get("/", { host: "evil.example" })).status).toBe(421);
  for (const path of ["/", "/settings", "/village.html", "/embed.html"])
    expect((await get(path)).headers["content-security-policy"]).toContain(
      "frame-ancestors 'none'",
    );
  for (const path of ["/embed/alice", "/village/blog.example", "/metrics"])
    expect((await get(path)).status).toBe(404);
});

test("3: a nara cannot call a private address", async () => {
  const eve = await relay.join("eve");
  expect(await eve.fetchText(relay.address)).not.toMatch(/^\d/);
  await until(() =>
    relay.server.stderr().includes(`blocked a request to the nara at ${relay.address}`),
  );
});

test("7: a message that would crash Go naras does not reach their broker", async () => {
  const { own, gopher } = await startOnBroker();
  const mallory = await joinPlaza(own.server, "mallory");
  mallory.publish(topicPatterns.howdy, "{}");
  mallory.publish(chatTopic, "hello");
  await gopher.waitForMessage("hello");
  expect(gopher.texts()).toEqual(["hello"]);
  expect(own.server.stderr()).toContain("unsafe for Go naras");
});

test("7: the last will of a crashed page reaches the broker, at the latest on shutdown", async () => {
  const { own, gopher } = await startOnBroker();
  const [alice, chau] = [await own.openRawTunnel("alice"), chauOf("alice")];
  const head = { method: "POST", authority: relayAuthority, target: lastWillPath, fields: [] };
  alice.sendFrames(requestFrame(1, head, utf8(chau)));
  await until(() => alice.frames.length);
  alice.socket.terminate();
  await until(
    async () => (await httpRequest(own.address, { path: "/naras/alice/" })).status === 503,
  );
  await own.server.stop();
  await gopher.waitForMessage(chau);
});

test("9: it offers only the mesh, and sets no recovery cookie", async () => {
  for (const path of ["/mqtt", "/tunnel"]) expect((await get(path)).status).toBe(426);
  expect((await get("/healthz")).headers["nara-capabilities"]).toBe("mesh");
  expect(await relay.openRawTunnel("fay")).toMatchObject({ session: null, guides: [] });
  const path = `/recovery/cookie/${relay.server.port}`;
  const request = (method: string) =>
    httpRequest(relay.address, { method, path, headers: { origin: relay.server.url } });
  expect([(await request("POST")).status, (await request("PUT")).status]).toEqual([204, 405]);
  // A full server may have set one at this origin.
  expect((await request("DELETE")).headers["set-cookie"]?.[0]).toContain("Max-Age=0");
});

test("9: it is not ready while its broker is down", async () => {
  const { own, broker } = await startOnBroker();
  const readiness = async () => (await httpRequest(own.address, { path: "/readyz" })).status;
  expect(await readiness()).toBe(200);
  await broker.stop();
  await expect.poll(readiness).toBe(503);
});
