/** Tests the timeouts and timers of the HTTP port, the plaza and the residents, in real time. */

import { readFileSync } from "node:fs";
import { test, vi } from "vitest";
import { startTestBroker } from "../../../src/adapters/plaza/testing/test-broker.ts";
import { browserBadge } from "../../../src/nara/identity/nara-kind.ts";
import { writeTestCertificate } from "../support/certificate.ts";
import {
  apiPortsOf,
  eventually,
  foldersForFile,
  nowNs,
  residentsOf,
  serverForFile,
  signerNamed,
} from "../support/fixtures.ts";
import { joinPlaza } from "../support/plaza-client.ts";
import type { StartedServer } from "../support/server.ts";
import {
  getText,
  rawSocket,
  statusAt,
  textUntilClosed,
  upgradeText,
  watch,
} from "../support/web-client.ts";

const certificateFolder = foldersForFile()();
const { certFile, keyFile } = writeTestCertificate(certificateFolder);
const broker = await startTestBroker();
const timeIn = (hours: number) =>
  new Date(Date.now() + hours * 3_600_000).toISOString().slice(11, 16);
const server = await serverForFile("--residents 1 --api 0");
const lively = await serverForFile("--residents 3 --api 0");
const passive = await serverForFile("--residents 3 --api 0 --passive-residents");
const quiet = await serverForFile(`--residents 3 --quiet-hours ${timeIn(-1)}-${timeIn(1)}`, {
  env: { TZ: "UTC" },
});
const secure = await serverForFile(`--tls-cert ${certFile} --tls-key ${keyFile}`);
const external = await serverForFile(`--plaza ${broker.tcpUrl} --residents 1`);
const apiPort = apiPortsOf(server)[0] ?? 0;
const upload = `PUT /rendezvous/${"0".repeat(64)} HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 9\r\n\r\n`;

test.concurrent("stalled connections time out, but idle event streams stay open", async ({
  expect,
}) => {
  const news = await watch(server, "/embed/erin/news");
  const events = await watch({ port: apiPort }, "/events");
  const starts: [number, string][] = [
    [server.port, ""],
    [server.port, getText("/").slice(0, -2)],
    [server.port, getText("/healthz")],
    [server.port, `${upload}half`],
    [server.port, upgradeText("/mqtt")],
    [server.mqttPort, ""],
    [server.mqttPort, "\x10\x20\x00"],
    [secure.port, ""],
    [secure.port, "\x16\x03\x01"],
    [apiPort, ""],
    [apiPort, getText("/").slice(0, -2)],
  ];
  await Promise.all(
    starts.map(([port, text]) => {
      const socket = rawSocket(port, "127.9.0.1");
      socket.write(text);
      return textUntilClosed(socket);
    }),
  );
  const erin = await joinPlaza(server, "erin");
  erin.publish("nara/plaza/hey_there", signerNamed("erin").heyThere(nowNs()));
  await Promise.all([news.waitFor('"isOnline":true'), events.waitFor("erin")]);
  expect([news.status, events.status]).toEqual([200, 200]);
});

test.concurrent("a request head that never ends and arrives byte by byte (Slowloris) times out", async ({
  expect,
}) => {
  const socket = rawSocket(server.port, "127.9.0.2");
  socket.write(`${getText("/").slice(0, -2)}X: `);
  const drip = setInterval(() => socket.write("x"), 500);
  const response = await textUntilClosed(socket);
  clearInterval(drip);
  expect(response).not.toContain(" 200 ");
});

test.concurrent("the server destroys the socket of a rejected client that never closes its side", async ({
  expect,
}) => {
  const starts = [
    [server.port, upgradeText("/nothing")],
    [server.port, upgradeText("/mqtt").replace("127.0.0.1", "evil.example")],
    [server.port, "garbage\r\n\r\n"],
    [server.mqttPort, "garbage\r\n\r\n"],
  ] as const;
  const sockets = starts.map(([port, text]) => {
    const socket = rawSocket(port, "127.9.0.3", true).resume();
    socket.write(text);
    return socket;
  });
  // A half-open socket notices that the server has destroyed its side only when it writes.
  await eventually(() => {
    for (const socket of sockets) if (socket.readableEnded) socket.write("x");
    expect(sockets.map(({ destroyed }) => destroyed)).not.toContain(false);
  });
});

test.concurrent("a renewed certificate is used without a restart", async ({ expect }) => {
  writeTestCertificate(certificateFolder);
  const ca = readFileSync(certFile);
  const status = () => statusAt(secure, "/healthz", { ca });
  await expect.poll(status, { timeout: 150_000, interval: 1000 }).toBe(200);
});

test.concurrent("the loss of an external broker is reported to pages and logged", async ({
  expect,
}) => {
  const page = await joinPlaza(external, "page", { filter: "nara/#" });
  await eventually(() => expect(broker.seen()).not.toEqual([]));
  await broker.stop();
  const { code, reason } = await page.closed;
  expect([1012, 4502]).toContain(code);
  expect(reason).toMatch(/\w/);
  await eventually(() => expect(external.stderr()).toContain("plaza"));
  expect(await statusAt(external, "/")).toBe(200);
});

test.concurrent("a website village publishes the last will of a guest who has disappeared, but not of one who has reconnected", async ({
  expect,
}) => {
  const route = { at: "/mqtt/blog.example" };
  const watcher = await joinPlaza(server, "watcher", { ...route, filter: "nara/plaza/chau" });
  const setLastWill = async (name: string, seed = name) => {
    const guest = await joinPlaza(server, name, route);
    guest.publish("chau", signerNamed(name, seed).chau(nowNs()));
    await guest.ping();
    return guest;
  };
  (await setLastWill("back")).terminate();
  await watcher.ping();
  await setLastWill("back");
  (await setLastWill("gone")).terminate();
  await setLastWill("gone", "another key");
  await watcher.waitForMessage('"emitter":"gone"');
  expect(watcher.texts()).toHaveLength(1);
});

/** Announces a new browser nara to the residents, and records what the residents do. */
async function visit(target: StartedServer) {
  const carol = await joinPlaza(target, "carol", { at: "tcp", filter: "nara/plaza/hey_there" });
  // Scripted gestures go to the topic that Go naras do not read.
  for (const topic of ["social", "heartbeat"]) await carol.subscribe(`nara/plaza/${topic}`);
  for (const resident of residentsOf(target)) await carol.waitForMessage("hey-there", resident);
  const streams = await Promise.all(apiPortsOf(target).map((port) => watch({ port }, "/events")));
  carol.publish("nara/plaza/hey_there", signerNamed("carol").heyThere(nowNs()));
  carol.publish("nara/newspaper/carol", signerNamed("carol").newspaper("", 0, "", browserBadge));
  const events = () => streams.flatMap((stream) => stream.text().split("\n"));
  const isOfResidents = (line: string) =>
    residentsOf(target).filter((name) => line.includes(name)).length > 1;
  return {
    ...carol,
    wavesOfResidents: () => events().filter((line) => line.includes("👋") && isOfResidents(line)),
  };
}

test.concurrent("residents welcome a newcomer except in quiet hours, and wave at each other unless they are passive", {
  timeout: 200_000,
}, async ({ expect }) => {
  const [atLively, atPassive, atQuiet] = await Promise.all([
    visit(lively),
    visit(passive),
    visit(quiet),
  ]);
  await Promise.all(
    [atLively, atPassive].map((carol) => carol.waitForMessage('"joke ', '"target":"carol"')),
  );
  // The wave is the residents' second turn after the first minute, hence the long timeout.
  await vi.waitFor(() => expect(atLively.wavesOfResidents()).not.toEqual([]), {
    timeout: 160_000,
    interval: 1000,
  });
  expect(atPassive.wavesOfResidents()).toEqual([]);
  expect(atQuiet.texts().join()).not.toContain('"target":"carol"');
});
