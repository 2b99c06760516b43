/** Tests the residents: their souls, persisted events, options and web APIs. */
import { readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { bindSoul, formatSoul } from "../../../src/nara/identity/soul.ts";
import { freeRange } from "../../support/free-ports.ts";
import {
  apiPortsOf,
  eventually,
  foldersForFile,
  nowNs,
  residentsOf,
  serverForFile,
  serverForTest,
  signerNamed,
  startupErrorOf,
} from "../support/fixtures.ts";
import { inProcess } from "../support/in-process.ts";
import { joinPlaza } from "../support/plaza-client.ts";
import type { StartedServer } from "../support/server.ts";
import { fetchPath, statusAt, watch } from "../support/web-client.ts";

const newFolder = foldersForFile();
const { first: firstApiPort } = await freeRange();
const shared = await serverForFile(
  `--residents 2 --api ${firstApiPort} --memory-mode medium --transport mqtt`,
);
const api = { port: firstApiPort };
const [name = "", secondName = ""] = residentsOf(shared);
const soulOf = (owner: string): string =>
  formatSoul(bindSoul(new Uint8Array(32).fill(owner.length), owner));

/** Joins over TCP, and waits until all residents are on the plaza. */
async function meetResidents(server: StartedServer) {
  const client = await joinPlaza(server, "tool", { at: "tcp", filter: "nara/plaza/hey_there" });
  for (const resident of residentsOf(server))
    await client.waitForMessage(`"emitter":"${resident}"`);
  return client;
}

test("by default there are seven residents, whose souls are stored in a private folder in the working directory", async () => {
  const settings = { cwd: newFolder(), without: ["--data-dir", "--residents"] };
  const before = await serverForTest("", settings);
  expect(new Set(residentsOf(before)).size).toBe(7);
  expect(statSync(join(settings.cwd, ".nara/store.db")).mode & 0o077).toBe(0);
  await before.stop();
  expect(residentsOf(await serverForTest("", settings))).toEqual(residentsOf(before));
});

test("a souls file defines the residents, and is extended if it has too few souls", async () => {
  const cwd = newFolder();
  const text = `# who lives here\n\nmaria ${soulOf("maria")}\r\nbob ${soulOf("bob")}\n`;
  writeFileSync(join(cwd, "souls"), text, { mode: 0o600 });
  const larger = await serverForTest("--souls souls --residents 3", { cwd });
  expect(residentsOf(larger)).toEqual(["maria", "bob", expect.any(String)]);
  await larger.stop();
  const again = await serverForTest("--souls souls", { cwd, without: ["--residents"] });
  expect(residentsOf(again)).toEqual(residentsOf(larger));
});

test("an invalid souls file is rejected with the line number, without printing a soul", async () => {
  const cwd = newFolder();
  const damaged = soulOf("bob").slice(10);
  writeFileSync(join(cwd, "souls"), `maria ${soulOf("maria")}\nbob ${damaged}\n`, { mode: 0o600 });
  const line = await startupErrorOf("--souls souls --residents 2", { cwd });
  expect(line).toContain("line 2");
  expect(line).not.toContain(damaged);
});

test("--export-events does not overwrite a file that is not an event export", async () => {
  const cwd = newFolder();
  writeFileSync(join(cwd, "notes"), "my notes\n");
  expect(await startupErrorOf("--export-events notes", { cwd })).toContain("--export-events");
  expect(
    await startupErrorOf("--export-events souls --souls souls --residents 1", { cwd }),
  ).toContain("--export-events");
  expect(readFileSync(join(cwd, "notes"), "utf8")).toBe("my notes\n");
});

test("without persistence, exported events and appearances survive a restart, and SIGUSR2 exports immediately", async () => {
  const cwd = newFolder();
  const dumped = (file: string): string => readFileSync(join(cwd, file), "utf8");
  const before = await serverForTest(
    "--residents 1 --data-dir data --persist-residents off --export-events first",
    {
      cwd,
    },
  );
  const client = await meetResidents(before);
  const heyThere = signerNamed("carol").heyThere(nowNs());
  const { id } = JSON.parse(Buffer.from(heyThere).toString());
  client.publish("nara/plaza/hey_there", heyThere);
  await (await watch(before, "/embed/carol/news")).waitFor('"isOnline":true');
  process.kill(before.pid, "SIGUSR2");
  await eventually(() => expect(dumped("first")).toContain(id));
  expect(await before.stop()).toBe(0);
  expect(dumped("first")).toContain('"svc":"chau"');

  const line =
    "--residents 1 --data-dir data --persist-residents off --import-events first --export-events second --verbose";
  const after = await serverForTest(line, { cwd });
  await eventually(() => expect(after.stderr()).toContain("imported"));
  await (await watch(after, "/embed/carol/news")).waitFor(signerNamed("carol").publicKey);
  await after.stop();
  expect(dumped("second")).toContain(id);
});

test("residents with --read-only receive messages, but send nothing", async () => {
  const server = await serverForTest("--residents 1 --read-only", inProcess);
  const client = await joinPlaza(server, "carol", { at: "tcp", filter: "nara/#" });
  const news = await watch(server, "/embed/carol/news");
  const heyThere = signerNamed("carol").heyThere(nowNs());
  // A read-only resident does not announce that it has connected, so publish until it has received
  // the event.
  await eventually(() => {
    client.publish("nara/plaza/hey_there", heyThere);
    expect(news.text()).toContain('"isOnline":true');
  });
  await server.stop();
  await client.closed;
  expect(new Set(client.texts())).toEqual(new Set([Buffer.from(heyThere).toString()]));
});

test("a client that connects over TCP soon after startup receives the hey_theres that it missed", async () => {
  const [early, late] = [await meetResidents(shared), await meetResidents(shared)];
  const signatures = (texts: string[]) => new Set(texts.map((text) => JSON.parse(text).sig));
  expect(signatures(late.texts())).toEqual(signatures(early.texts()));
});

test("the web APIs of the residents listen on consecutive ports", async () => {
  await meetResidents(shared);
  expect(apiPortsOf(shared)).toEqual([firstApiPort, firstApiPort + 1]);
  expect((await fetchPath(api, "/")).text).toContain(name);
  const { text, headers } = await fetchPath({ port: firstApiPort + 1 }, "/narae.json");
  expect(JSON.parse(text)).toMatchObject({ server: secondName });
  expect(headers).toMatchObject({
    "content-security-policy": "sandbox; default-src 'none'",
    "x-content-type-options": "nosniff",
    "cross-origin-resource-policy": "same-origin",
    "cache-control": "no-store",
  });
});

test("residents use the given --memory-mode and --transport", async () => {
  const { text } = await fetchPath(api, "/api.json");
  expect(text).toContain('"medium"');
  expect(text).toContain('"mqtt"');
});

test.each([
  ["GET", "/api.json", 200],
  ["GET", "/social/clout", 200],
  ["GET", "/world/journeys", 200],
  ["GET", "/network/map", 200],
  ["GET", "/api/inspector/events", 200],
  ["GET", "/metrics", 200],
  ["GET", "/ping", 200],
  ["GET", "/nothing", 404],
  ["GET", "/api/stash/status", 401],
  ["POST", "/world/start", 401],
])("the web API responds to %s %s with %i", async (method, path, status) => {
  expect(await statusAt(api, path, { method, ...(method === "POST" && { body: "{}" }) })).toBe(
    status,
  );
});

test("the web API streams events as they happen", async () => {
  const client = await meetResidents(shared);
  const events = await watch(api, "/events");
  expect(events.headers["content-type"]).toContain("text/event-stream");
  await events.waitFor(`event: connected\ndata: {"server":"${name}"}\n\n`);
  client.publish("nara/plaza/hey_there", signerNamed("dora").heyThere(nowNs()));
  await events.waitFor("dora");
  events.close();
});
