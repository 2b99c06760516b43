import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { get } from "node:https";
import { createServer } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { afterEach, beforeEach, expect, test } from "vitest";
import { WebSocket } from "ws";
import { createSystemClock } from "../adapters/clock.ts";
import { createTunnelClient } from "../adapters/mesh/tunnel-client.ts";
import { createWebSocketPlaza } from "../adapters/plaza/mqtt-web-socket.ts";
import {
  desertedPort,
  listen,
  startTestBroker,
  type TestBroker,
} from "../adapters/plaza/test-broker.ts";
import { createSystemRandom } from "../adapters/random.ts";
import type { Guide } from "../nara/base/mesh-transport.ts";
import type { Outcome } from "../nara/base/outcome.ts";
import type { LogLine, Random } from "../nara/base/ports.ts";
import { createIdentity } from "../nara/identity/identity.ts";
import { nameFromSeed } from "../nara/identity/names.ts";
import { formatSoul, mintSoulWithGeneratedName } from "../nara/identity/soul.ts";
import { createNaraWebApi } from "../nara/nara-web-api.ts";
import { writeTestCertificate } from "./entry/test-certificate.ts";
import type { ClientCountLimits } from "./limits.ts";
import { type Options, parseOptions } from "./options.ts";
import { freeRange, keyOf } from "./relay/testing.ts";
import { createResidentNara } from "./residents/resident-nara.ts";
import { type RunningServer, startServer } from "./server.ts";
import {
  connectPacket,
  createTestPage,
  openJoinedClient,
  openRawClient,
  packetBytes,
  publishPacket,
  subscribePacket,
} from "./testing.ts";

let page: ReturnType<typeof createTestPage>;
let cleanUps: (() => unknown)[] = [];
let lines: LogLine[] = [];
/** The guides that each resident got, by its name. */
const guidesOf = new Map<string, readonly Guide[]>();
beforeEach(() => {
  page = createTestPage();
  lines = [];
});
afterEach(async () => {
  for (const cleanUp of cleanUps.reverse()) await cleanUp();
  cleanUps = [];
  page.remove();
});

const optionsOf = (line: string): Options => {
  const parsed = parseOptions(line.split(" "), {});
  if (!parsed.ok || parsed.value.type !== "run") throw new Error(line);
  return parsed.value.options;
};
const start = async (
  line: string,
  clientCounts?: ClientCountLimits,
): Promise<Outcome<RunningServer>> => {
  const started = await startServer({
    clientCounts,
    options: optionsOf(line),
    log: (line) => lines.push(line),
    pageFolder: page.folder,
    createResident(identity, ports) {
      guidesOf.set(identity.name, ports.mesh.guides?.() ?? []);
      return createResidentNara({
        identity,
        ports: { ...ports, random: withoutWaiting(ports.random) },
        webApi: createNaraWebApi,
      });
    },
  });
  if (started.ok) cleanUps.push(started.value.stop);
  return started;
};
const running = async (line: string, clientCounts?: ClientCountLimits): Promise<RunningServer> => {
  const started = await start(line, clientCounts);
  if (!started.ok) throw new Error(started.refusal);
  return started.value;
};
const refusalOf = async (line: string): Promise<string> => {
  const started = await start(line);
  return started.ok ? "started" : started.refusal;
};
/**
 * Naras wait for random times before they send messages. Here the times are always the shortest.
 */
const withoutWaiting = (random: Random): Random => ({ ...random, fraction: () => 0 });
const firstGreetingAt = ({ aedes }: TestBroker): Promise<void> =>
  new Promise((resolve) => {
    aedes.on("publish", ({ topic }) => {
      if (topic === "nara/plaza/hey_there") resolve();
    });
  });
const portOf = (address: string | undefined): number => Number(new URL(address ?? "").port);

test("the page is served, and clients over WebSocket and TCP share one plaza", async () => {
  const server = await running("--port 0 --plaza-tcp 0 --residents 0");
  expect(await (await fetch(server.url)).text()).toContain("<title>nara</title>");
  const [webSocketAddress, tcpAddress] = server.plazaAddresses;
  const tool = await openJoinedClient(portOf(tcpAddress), "tool");
  tool.send(subscribePacket("nara/#"));
  await tool.waitFor("suback");
  const link = createWebSocketPlaza({
    url: webSocketAddress ?? "",
    openSocket: (url, protocols) =>
      new WebSocket(url, protocols) as unknown as globalThis.WebSocket,
  }).connect({
    clientId: "alice",
    onOpen: () => link.publish("nara/plaza/howdy", new Uint8Array([1]), 0),
    onFrame: () => {},
    onClosed: () => {},
  });
  expect(await tool.waitFor("publish")).toMatchObject({ topic: "nara/plaza/howdy" });
});

test("a reader of another website joins the village of that website, not the plaza", async () => {
  const server = await running("--port 0 --plaza-tcp 0 --residents 0");
  const [webSocketAddress, tcpAddress] = server.plazaAddresses;
  const tool = await openJoinedClient(portOf(tcpAddress), "tool");
  tool.send(subscribePacket("nara/plaza/howdy"));
  await tool.waitFor("suback");
  const sayHowdy = async (address: string, name: string): Promise<void> => {
    const socket = new WebSocket(address, ["mqtt"]);
    await once(socket, "open");
    const packets = [connectPacket({ clientId: name }), publishPacket("nara/plaza/howdy", name)];
    socket.send(Buffer.concat(packets.map(packetBytes)));
    await once(socket, "message");
  };
  await sayHowdy(`${webSocketAddress}/blog.example`, "reader");
  await sayHowdy(`${webSocketAddress}`, "alice");
  expect(await tool.waitFor("publish")).toMatchObject({ payload: Buffer.from("alice") });
});

test("with --embed-on, only the listed websites have a village", async () => {
  const server = await running(
    "--port 0 --plaza-tcp off --residents 0 --embed-on https://blog.example",
  );
  const [address] = server.plazaAddresses;
  const listed = new WebSocket(`${address}/blog.example`, ["mqtt"]);
  await once(listed, "open");
  listed.send(packetBytes(connectPacket({})));
  await once(listed, "message");
  const other = new WebSocket(`${address}/other.example`, ["mqtt"]);
  const [, reason] = await once(other, "close");
  expect(String(reason)).toBe("this server has no village with this name");
  await once(new WebSocket(`${address}/other.example`, ["mqtt"]), "close");
  expect(lines.map(({ text }) => text).filter((text) => text.includes("village"))).toEqual([
    'Refused the village "other.example". With --embed-on, its name must be one of: blog.example.',
  ]);
});

test("clients of the plaza over TCP have the limits of one source, also behind a trusted proxy", async () => {
  const counts = { maxClients: 4, maxClientsPerAddress: 1 };
  const line = "--port 0 --plaza-tcp 0 --residents 0 --trust-proxy loopback";
  const port = portOf((await running(line, counts)).plazaAddresses[1]);
  const first = await openJoinedClient(port, "first");
  const second = await openRawClient(port);
  second.send(connectPacket({ clientId: "second" }));
  const joined = second.waitFor("connack").then(() => "joined");
  expect(await Promise.race([joined, second.closed])).not.toBe("joined");
  for (const { socket } of [first, second]) socket.destroy();
});

test("with a certificate, the page, the plaza and tunnels are served over TLS", async () => {
  const { certFile, keyFile } = writeTestCertificate(page.folder);
  const meshPorts = await freeRange();
  const server = await running(
    `--port 0 --plaza-tcp off --residents 0 --tls-cert ${certFile} --tls-key ${keyFile} ` +
      `--mesh-ports ${meshPorts.first}-${meshPorts.last}`,
  );
  const ca = readFileSync(certFile);
  const { host, origin } = new URL(server.url);
  expect(server.url).toBe(`https://${host}/`);
  const [answer] = (await once(get(server.url, { ca }), "response")) as [IncomingMessage];
  expect(await text(answer)).toContain("<title>nara</title>");

  expect(server.plazaAddresses).toEqual([`wss://${host}/mqtt`]);
  const browser = new WebSocket(`wss://${host}/mqtt`, ["mqtt"], { ca, origin });
  await once(browser, "open");
  const forged = new WebSocket(`wss://${host}/mqtt`, ["mqtt"], { ca, origin: `http://${host}` });
  const [, reason] = await once(forged, "close");
  expect(String(reason)).toContain(`Pages from http://${host} may not use this server`);

  const tunnel = createTunnelClient({
    url: `wss://${host}/tunnel`,
    identity: { name: "alice", id: "A1ice", keyPair: keyOf(1) },
    clock: createSystemClock(),
    random: createSystemRandom(),
    openSocket: (url, protocol) =>
      new WebSocket(url, protocol, { ca, origin }) as unknown as globalThis.WebSocket,
  });
  cleanUps.push(tunnel.stop);
  await new Promise<void>((resolve) => void tunnel.onChange(resolve));
  expect(tunnel.address()).toContain("127.0.0.1");
});

test("a wrong certificate or key is refused with its file", async () => {
  const { certFile, keyFile } = writeTestCertificate(page.folder);
  const refusalFor = (cert: string, key: string): Promise<string> =>
    refusalOf(`--port 0 --plaza-tcp off --tls-cert ${cert} --tls-key ${key}`);
  const lost = join(page.folder, "lost.pem");
  expect(await refusalFor(lost, keyFile)).toBe(
    `certificate file ${lost} cannot be read (no such file or directory)`,
  );
  expect(await refusalFor(keyFile, certFile)).toBe(
    `${keyFile} contains no readable certificate in PEM format`,
  );
  expect(await refusalFor(certFile, certFile)).toBe(
    `${certFile} contains no readable private key in PEM format`,
  );
  const otherCert = readFileSync(certFile);
  writeTestCertificate(page.folder);
  writeFileSync(certFile, otherCert);
  expect(await refusalFor(certFile, keyFile)).toBe(
    `the private key in ${keyFile} does not belong to the certificate in ${certFile}`,
  );
});

test("other paths accept no WebSocket, and the plaza's path serves no page", async () => {
  const server = await running("--port 0 --plaza-tcp off --residents 0");
  expect(server.plazaAddresses.length).toBe(1);
  const socket = new WebSocket(`${server.url.replace("http", "ws")}elsewhere`, ["mqtt"]);
  const [error] = await once(socket, "error");
  expect(String(error)).toContain("404");
  expect((await fetch(`${server.url}mqtt`)).status).toBe(404);
});

test("residents join, differ, and say chau when the server stops", async () => {
  const server = await running("--port 0 --plaza-tcp 0 --residents 2");
  expect(new Set(server.residents).size).toBe(2);
  const tool = await openJoinedClient(portOf(server.plazaAddresses[1]), "tool");
  const greeted = new Set<string>();
  const left = new Set<string>();
  const allGreeted = new Promise<void>((resolve) => {
    tool.onPublish(({ topic, payload }) => {
      const { emitter } = JSON.parse(payload.toString()) as { emitter: string };
      if (topic === "nara/plaza/hey_there") greeted.add(emitter);
      if (topic === "nara/plaza/chau") left.add(emitter);
      if (greeted.size === 2) resolve();
    });
  });
  tool.send(subscribePacket("nara/plaza/hey_there", "nara/plaza/chau"));
  await allGreeted;
  await server.stop();
  await tool.closed;
  expect([...greeted].sort()).toEqual([...server.residents].sort());
  expect([...left].sort()).toEqual([...server.residents].sort());
});

test("residents are the guides of each other and of pages, but learn from others at an older plaza", async () => {
  const meshPorts = await freeRange();
  const ports = `--port 0 --residents 2 --mesh-ports ${meshPorts.first}-${meshPorts.last}`;
  const server = await running(`${ports} --plaza-tcp off`);
  const { port } = new URL(server.url);
  const page = createTunnelClient({
    url: `ws://127.0.0.1:${port}/tunnel`,
    identity: { name: "alice", id: "A1ice", keyPair: keyOf(1) },
    clock: createSystemClock(),
    random: createSystemRandom(),
    openSocket: (url, protocol) => new WebSocket(url, protocol) as unknown as globalThis.WebSocket,
  });
  cleanUps.push(page.stop);
  await new Promise<void>((resolve) => void page.onChange(resolve));
  const guides = page.guides();
  expect(guides.map(({ name }) => name)).toEqual(server.residents);
  expect(guidesOf.get(server.residents[0] ?? "")).toEqual(guides);

  const upstream = await startTestBroker();
  cleanUps.push(upstream.stop);
  const greeting = firstGreetingAt(upstream);
  const newcomers = await running(`--port 0 --mesh-ports off --plaza ${upstream.tcpUrl}`);
  await greeting;
  expect(guidesOf.get(newcomers.residents[0] ?? "")).toEqual([]);
});

test("residents at a remote plaza use the operator's credentials", async () => {
  const upstream = await startTestBroker({ user: "operator", password: "secret" });
  cleanUps.push(upstream.stop);
  const greeting = firstGreetingAt(upstream);
  const server = await running(
    `--port 0 --plaza ${upstream.tcpUrl} --plaza-user operator --plaza-pass secret --residents 1`,
  );
  await greeting;
  expect(server.plazaAddresses[1]).toBe(upstream.tcpUrl);
  expect(JSON.stringify([lines, server.plazaAddresses])).not.toMatch(/secret|operator/);
});

test("souls from a file become residents with their names", async () => {
  const first = mintSoulWithGeneratedName(new Uint8Array(32).fill(1));
  const second = mintSoulWithGeneratedName(new Uint8Array(32).fill(2));
  const file = join(page.folder, "souls.txt");
  const text = `# who lives here\n\n${formatSoul(first)}\r\nmaria-luisa ${formatSoul(second)}\n`;
  writeFileSync(file, text);
  const server = await running(`--port 0 --plaza-tcp off --souls ${file}`);
  expect(server.residents).toEqual([nameFromSeed(first.seed), "maria-luisa"]);
});

test("a start that fails stores no souls, so that they are still new at the next start", async () => {
  const file = join(page.folder, "souls.txt");
  const { port } = new URL((await running("--port 0 --plaza-tcp off --residents 0")).url);
  expect(await refusalOf(`--port ${port} --plaza-tcp off --souls ${file}`)).toContain(port);
  expect(existsSync(file)).toBe(false);
  await running(`--port 0 --plaza-tcp off --residents 1 --souls ${file}`);
  expect(existsSync(file)).toBe(true);
});

test("a wrong souls file is refused with file and line, without showing the soul", async () => {
  const soul = formatSoul(createIdentity(mintSoulWithGeneratedName(new Uint8Array(32)), "x").soul);
  const file = join(page.folder, "souls.txt");
  const refusalFor = (text: string): Promise<string> => {
    writeFileSync(file, text);
    return refusalOf(`--port 0 --plaza-tcp off --souls ${file}`);
  };
  const at = `souls file ${file}, line`;
  expect(await refusalFor(`a ${soul}\nb not-a-soul`)).toBe(`${at} 2: not a soul (not base58)`);
  expect(await refusalFor(`a ${soul.slice(10)}`)).toMatch(/line 1: not a soul \(not 40 bytes\)$/);
  expect(await refusalFor(`a ${soul}\na ${soul}`)).toBe(`${at} 2: "a" lives here already`);
  expect(await refusalFor(`a b ${soul}`)).toBe(`${at} 1: wanted \`soul\` or \`name soul\``);
  expect(await refusalFor(`A! ${soul}`)).toMatch(/line 1: its name is not 1 to 63/);
  expect(await refusalOf(`--port 0 --plaza-tcp off --souls ${page.folder}`)).toBe(
    `souls file ${page.folder} cannot be read (illegal operation on a directory)`,
  );
});

test("memories are written to a file, and residents start with them again", async () => {
  const file = join(page.folder, "memories.jsonl");
  const where = `--port 0 --plaza-tcp 0 --residents 1 --dump ${file}`;
  const before = await running(where);
  const tool = await openJoinedClient(portOf(before.plazaAddresses[1]), "tool");
  tool.send(subscribePacket("nara/plaza/hey_there"));
  await tool.waitFor("publish");
  await before.dump();
  const [greeting = ""] = readFileSync(file, "utf8").split("\n");
  expect(JSON.parse(greeting)).toMatchObject({ svc: "hey-there", emitter: before.residents[0] });
  await before.stop();
  expect(readFileSync(file, "utf8")).toContain(greeting);
  expect(readFileSync(file, "utf8")).toContain('"svc":"chau"');

  const kept = readFileSync(file, "utf8").trim().split("\n");
  const after = await running(`${where} --memories ${file} --verbose`);
  while (!lines.some(({ text }) => text.startsWith("remembers"))) {
    await new Promise((next) => setImmediate(next));
  }
  await after.dump();
  const together = readFileSync(file, "utf8");
  for (const line of kept) expect(together).toContain(JSON.parse(line).id);
  expect(await refusalOf("--port 0 --plaza-tcp off --memories /nowhere/m.jsonl")).toBe(
    "memories file /nowhere/m.jsonl cannot be read (no such file or directory)",
  );
});

test("a client that connects over TCP soon after the start gets the hey_there that it has missed", async () => {
  const server = await running("--port 0 --plaza-tcp 0 --residents 1");
  const hearHeyThere = async (name: string) => {
    const client = await openJoinedClient(portOf(server.plazaAddresses[1]), name);
    client.send(subscribePacket("nara/plaza/hey_there"));
    const packet = await client.waitFor("publish");
    return JSON.parse(String("payload" in packet && packet.payload));
  };
  const first = await hearHeyThere("early");
  expect(first).toMatchObject({ svc: "hey-there", emitter: server.residents[0] });
  expect(await hearHeyThere("late")).toMatchObject({
    id: first.id,
    sig: first.sig,
    hey_there: first.hey_there,
  });
});

test("a dump that could not be written, or would replace the souls, is refused at the start", async () => {
  expect(await refusalOf("--port 0 --plaza-tcp off --dump /nowhere/m.jsonl")).toBe(
    "memories cannot be written to /nowhere/m.jsonl (no such file or directory)",
  );
  expect(await refusalOf(`--port 0 --plaza-tcp off --dump ${page.folder}`)).toBe(
    `memories cannot be written to ${page.folder} (illegal operation on a directory)`,
  );
  const other = join(page.folder, "another-file");
  for (const content of ["# Whoever has one of these souls is that nara.\n", '{"port": 8080}']) {
    writeFileSync(other, content);
    expect(await refusalOf(`--port 0 --plaza-tcp off --dump ${other}`)).toBe(
      `${other} exists and contains no events: choose another file with --dump`,
    );
  }
  const file = join(page.folder, "souls-and-dump");
  expect(await refusalOf(`--port 0 --plaza-tcp off --souls ${file} --dump ${file}`)).toBe(
    `${file} contains the souls of the residents: choose another file with --dump`,
  );
});

test("a port that is in use is refused with the option to change", async () => {
  const occupant = createServer();
  const port = await listen(occupant);
  cleanUps.push(() => occupant.close());
  expect(await refusalOf(`--port ${port} --plaza-tcp off`)).toBe(
    `port ${port} on 127.0.0.1 is already in use: choose another with --port`,
  );
  expect(await refusalOf(`--port 0 --plaza-tcp ${port}`)).toBe(
    `port ${port} on 127.0.0.1 is already in use: ` +
      "choose another with --plaza-tcp PORT, or --plaza-tcp off",
  );
  expect(await refusalOf("--host 192.0.2.1 --port 0 --plaza-tcp off")).toBe(
    "192.0.2.1 is no address of this machine: choose another with --host",
  );
});

test("a plaza that cannot be joined is refused with the reason", async () => {
  const upstream = await startTestBroker({ user: "operator", password: "secret" });
  cleanUps.push(upstream.stop);
  expect(await refusalOf(`--port 0 --plaza ${upstream.tcpUrl}`)).toBe(
    `the plaza ${upstream.tcpUrl} cannot be joined: wrong user or password`,
  );
  const url = `mqtt://127.0.0.1:${desertedPort}`;
  expect(await refusalOf(`--port 0 --plaza ${url} --plaza-user me --plaza-pass hush`)).toBe(
    `the plaza ${url} cannot be joined: nobody answers at ${url}`,
  );
});

test("an error of the broker is repaired, any other is not", async () => {
  const server = await running("--port 0 --plaza-tcp 0 --residents 0");
  const port = portOf(server.plazaAddresses[1]);
  const before = await openJoinedClient(port, "alice");
  expect(server.recover(new RangeError("Maximum call stack size exceeded"))).toBe(true);
  await before.closed;
  const after = await openJoinedClient(port, "alice");
  after.send(subscribePacket("nara/#"));
  after.send(publishPacket("nara/plaza/howdy"));
  await after.waitFor("publish");
  expect(server.recover(new TypeError("a bug of ours"))).toBe(false);
  expect(server.recover("not even an error")).toBe(false);
});

test("stopping ends every connection and frees the ports", async () => {
  const server = await running("--port 0 --plaza-tcp 0 --residents 0");
  const tool = await openJoinedClient(portOf(server.plazaAddresses[1]), "tool");
  const browser = new WebSocket(server.plazaAddresses[0] ?? "", ["mqtt"]);
  await once(browser, "open");
  const closing = once(browser, "close");
  await server.stop();
  await tool.closed;
  const [code, reason] = await closing;
  expect([code, String(reason)]).toEqual([1001, "the plaza's server is going away"]);
  await expect(fetch(server.url)).rejects.toThrow();
});

test("with --api, each resident has its web API on a port of its own", async () => {
  const server = await running("--port 0 --plaza-tcp off --mesh-ports off --residents 2 --api 0");
  expect(server.webApis).toHaveLength(2);
  for (const [index, url] of server.webApis.entries()) {
    const answer = await fetch(`${url}narae.json`);
    expect(await answer.json()).toMatchObject({ server: server.residents[index] });
    const start = { method: "POST", body: JSON.stringify({ message: "hi" }) };
    expect((await fetch(`${url}world/start`, start)).status).toBe(401);
    expect((await fetch(`${url}ping`)).status).toBe(200);
  }
  const taken = new URL(server.webApis[0] ?? "").port;
  const line = `--port 0 --plaza-tcp off --mesh-ports off --residents 1 --api ${taken}`;
  expect(await refusalOf(line)).toBe(
    `port ${taken} on 127.0.0.1 is already in use: choose another with --api`,
  );
  expect((await running("--port 0 --plaza-tcp off --residents 1")).webApis).toEqual([]);
});
