/** Tests that the databases and the export of earlier builds keep working, in one process. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { fileURLToPath } from "node:url";
import { gunzipSync } from "node:zlib";
import { expect, onTestFinished, test, vi } from "vitest";
import { WebSocket as NodeWebSocket } from "ws";
import { createSystemClock } from "../src/adapters/clock.ts";
import { createNobleCrypto } from "../src/adapters/crypto/noble-crypto.ts";
import { createTunnelClient } from "../src/adapters/mesh/tunnel-client.ts";
import { createSystemRandom } from "../src/adapters/random.ts";
import { createNara, type LetterEvent } from "../src/library/node.ts";
import { unwrap } from "../src/nara/testing/unwrap.ts";
import { runCommand } from "../src/server/admin/cli.ts";
import { parseCommandLine } from "../src/server/admin/command-line.ts";
import { type Options, parseProgramOptions } from "../src/server/options/options.ts";
import { createNodeHost, createResidentNara } from "../src/server/residents/node-host.ts";
import { startServer } from "../src/server/server.ts";
import facts from "./fixtures/server/facts.json" with { type: "json" };

const fixture = (name: string) =>
  fileURLToPath(new URL(`fixtures/server/${name}.gz`, import.meta.url));
const unpack = (name: string) => gunzipSync(readFileSync(fixture(name)));
const log = () => {};

test.for(["database with schema 1", "database with schema 2", "export"])(
  "users and residents get their data back from the %s",
  async (source) => {
    setWallClock(facts.writtenAtMs + 3_600_000);
    const folder = mkdtempSync(join(tmpdir(), "nara-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const [dataDir, exportEvents] = [join(folder, "data"), join(folder, "events")];
    const ports = { port: 0, plazaTcp: "off" };
    const parsed = parseProgramOptions({ ...ports, residents: 2, dataDir, exportEvents });
    if (!parsed.ok) throw new Error(parsed.error);
    const options = parsed.value;
    if (source === "export") await admin(options, "import", fixture("export"));
    else if (source === "database with schema 2")
      writeFiles(dataDir, { "store.db": unpack("schema-2.db") });
    else
      writeFiles(dataDir, {
        "store.db": unpack("store.db"),
        "store.db-wal": unpack("store.db-wal"),
      });

    const server = await startWithEmptyPage(options, join(folder, "page"));
    expect(server.residents).toEqual(facts.residents);
    expect(await admin(options, "reports")).toContain("eve");
    expect(await admin(options, "inspect", "bob")).toMatch(/^push-subscriptions +1 /m);
    expect(await admin(options, "inspect", "bob")).toMatch(/^recovery +1 /m);
    expect(await admin(options, "inspect", "dave")).toMatch(/^erased /m);
    expect((await connectWithNewKey(server.url, "eve")).unreachableReason()).toContain("blocked");
    expect((await connectWithNewKey(server.url, "bob")).unreachableReason()).toContain(
      "another key",
    );
    const newcomer = await connectWithNewKey(server.url, "carol");
    const push = await unwrap(newcomer.server.request("push.update", { unsubscribe: [] }));
    expect(push.serverKey).toBe(facts.pushKey);
    const recovery = await fetch(`${server.url}recovery/souls/${"b0".repeat(32)}`);
    expect(atob(await recovery.text())).toBe("a wrapped soul");

    // Bob's device has only his soul, so all of his data comes from the server.
    const bob = await createNara({ server: server.url, name: "bob", soul: facts.bobSoul, log });
    onTestFinished(bob.stop);
    const letter = new Promise<LetterEvent>((resolve) => bob.once("letter", resolve));
    await bob.start();
    expect(bob.view().mesh.village).toBe(2);
    expect(bob.view().friends.all).toMatchObject([{ name: "alice", nickname: "Alice" }]);
    expect((await unwrap(bob.readNote())).note?.text).toBe("Water the plant");
    expect(await letter).toMatchObject({ text: "Welcome back", from: { key: facts.aliceKey } });
    expect(JSON.stringify(await unwrap(bob.historyWith(facts.aliceKey)))).toContain("See you soon");

    // Alice has not connected, so the residents can know her only from their stored state.
    await expect
      .poll(() => server.exportEvents().then(() => readFileSync(exportEvents, "utf8")))
      .toContain('"emitter":"alice"');
  },
);

/** Shifts the running wall clock for this test, so that the fixture's entries have not expired. */
function setWallClock(unixMs: number): void {
  const offsetMs = unixMs - performance.now();
  const now = vi
    .spyOn(Date, "now")
    .mockImplementation(() => Math.floor(performance.now() + offsetMs));
  // The library adopts the time in the `Date` header, which Node takes from the real clock.
  const realFetch = fetch;
  const fetching = vi.spyOn(globalThis, "fetch").mockImplementation(async (...request) => {
    const response = await realFetch(...request);
    const headers = new Headers(response.headers);
    headers.set("date", new Date(Date.now()).toUTCString());
    return new Response(response.body, { status: response.status, headers });
  });
  onTestFinished(() => now.mockRestore());
  onTestFinished(() => fetching.mockRestore());
}

function writeFiles(folder: string, files: Readonly<Record<string, string | Uint8Array>>): void {
  mkdirSync(folder);
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
}

async function startWithEmptyPage(options: Options, pageFolder: string) {
  writeFiles(pageFolder, { "index.html": "" });
  const host = createNodeHost();
  const server = await unwrap(
    startServer({
      options,
      log,
      pageFolder,
      createResident: (identity, ports, memory) =>
        createResidentNara({ identity, ports, memory, host }),
    }),
  );
  onTestFinished(server.stop);
  return server;
}

/** Runs an administration command, and returns its output. */
async function admin(options: Options, ...args: string[]): Promise<string> {
  const parsed = parseCommandLine(args);
  if (!parsed.ok) throw new Error(parsed.error);
  const lines: string[] = [];
  const print = (line: string) => void lines.push(line);
  const terminal = {
    stdin: new PassThrough(),
    stdout: new PassThrough(),
    print,
    printError: print,
    completeAdvice: String,
  };
  await unwrap(runCommand(parsed.value.invocation!, { options, log, terminal }));
  return lines.join("\n");
}

/** Opens a tunnel, and resolves when the server has accepted or rejected it. */
async function connectWithNewKey(serverUrl: string, name: string) {
  const random = createSystemRandom();
  const seed = random.bytes(32);
  const client = createTunnelClient({
    url: `${serverUrl.replace("http", "ws")}tunnel`,
    identity: { name, id: "A1ice", keyPair: createNobleCrypto().keyPair(seed) },
    seed,
    clock: createSystemClock(),
    random,
    openSocket: (url, protocol) => new NodeWebSocket(url, protocol) as unknown as WebSocket,
  });
  onTestFinished(client.stop);
  client.serve(async () => ({ status: 404, headers: new Map(), body: new Uint8Array() }));
  await new Promise<void>((resolve) => client.onChange(resolve));
  return client;
}
