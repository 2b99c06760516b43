/** Tests that a data folder and an export of version 0 keep working, in one process. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { PassThrough } from "node:stream";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test, vi } from "vitest";
import { WebSocket as NodeWebSocket } from "ws";
import { createSystemClock } from "../src/adapters/clock.ts";
import { createNobleCrypto } from "../src/adapters/crypto/noble-crypto.ts";
import { createTunnelClient } from "../src/adapters/mesh/tunnel-client.ts";
import { createSystemRandom } from "../src/adapters/random.ts";
import { createNara, type LetterEvent } from "../src/library/node.ts";
import { unwrap } from "../src/nara/testing/unwrap.ts";
import { parseCommandLine, runCommand } from "../src/server/admin/cli.ts";
import { type Options, parseProgramOptions } from "../src/server/options/options.ts";
import { createNodeHost, createResidentNara } from "../src/server/residents/node-host.ts";
import { startServer } from "../src/server/server.ts";
import files from "./fixtures/v0/server/data-folder.json" with { type: "json" };
import facts from "./fixtures/v0/server/facts.json" with { type: "json" };

const exportFile = fileURLToPath(new URL("fixtures/v0/server/export.gz", import.meta.url));
const log = () => {};

test.for(["data folder", "export"])(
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
    if (source === "export") await admin(options, "import", exportFile);
    else writeFiles(dataDir, files);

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
  onTestFinished(() => now.mockRestore());
}

function writeFiles(folder: string, contents: Readonly<Record<string, string>>): void {
  for (const [path, content] of Object.entries(contents)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content, "latin1");
  }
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
