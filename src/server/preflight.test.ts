/** Tests that a start or a command that is refused leaves the data of an older version as it was. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { crc32, gunzipSync } from "node:zlib";
import fc from "fast-check";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import facts from "../../tests/fixtures/server/facts.json" with { type: "json" };
import { err, ok, type Result } from "../nara/base/result.ts";
import { unwrap } from "../nara/testing/unwrap.ts";
import { tryToListen } from "../relay/admission/http-server.ts";
import { unwrapOrThrow } from "../relay/base/startup.ts";
import { runCommand } from "./admin/cli.ts";
import { parseCommandLine } from "./admin/command-line.ts";
import { lockFile } from "./base/file-system.ts";
import { launchServer } from "./launch.ts";
import { parseOptions } from "./options/options.ts";
import { pathsIn } from "./store/data-folder.ts";
import {
  checksumOf,
  type EntryRow,
  openDatabase,
  type SqliteDatabase,
} from "./store/sqlite-file.ts";

const readFixture = (name: string) =>
  gunzipSync(readFileSync(new URL(`../../tests/fixtures/server/${name}.gz`, import.meta.url)));
const errorWith = (text: string) => err(expect.stringContaining(text));
const log = () => {};

function createOldFolder(schema: number) {
  vi.setSystemTime(facts.writtenAtMs);
  onTestFinished(() => void vi.useRealTimers());
  const folder = mkdtempSync(join(tmpdir(), "nara-old-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const write = (name: string, content: string | Uint8Array): string => {
    writeFileSync(join(folder, name), content);
    return join(folder, name);
  };
  write("store.db", readFixture(schema === 1 ? "store.db" : "schema-2.db"));
  if (schema === 1) write("store.db-wal", readFixture("store.db-wal"));
  const pageFolder = join(folder, "page");
  mkdirSync(pageFolder);
  write("page/index.html", "");

  function query<Output>(read: (database: SqliteDatabase) => Output): Output {
    const database = openDatabase(pathsIn(folder).database);
    try {
      return read(database);
    } finally {
      database.close();
    }
  }

  /** Runs a command, or starts and stops the server. Resolves with what a command prints. */
  async function run(...args: readonly string[]): Promise<Result<string>> {
    const line = [...args, "--data-dir", folder];
    const { invocation, optionArgs } = unwrapOrThrow(parseCommandLine(line));
    const parsed = parseOptions(optionArgs, { NARA_TAB_PORT: "0", NARA_TAB_PLAZA_TCP: "off" });
    if (!parsed.ok || parsed.value.type !== "run") throw new Error("the options are invalid");
    const { options } = parsed.value;
    const lines: string[] = [];
    const print = (text: string) => void lines.push(text);
    const streams = { stdin: new PassThrough().end(), stdout: new PassThrough() };
    const terminal = { ...streams, print, printError() {}, completeAdvice: String };
    const result = invocation
      ? await runCommand(invocation, { options, log, terminal })
      : await launchServer(options, log, { pageFolder });
    await (result.ok && result.value?.stop());
    return result.ok ? ok(lines.join("\n")) : result;
  }

  return {
    folder,
    write,
    run,
    exec: (sql: string) => query((database) => database.exec(sql)),
    /** Returns the schema's version and all rows, with their checksums, as one text. */
    dump: () =>
      query((database) =>
        JSON.stringify(
          [
            "PRAGMA user_version",
            "SELECT id, table_name, hex(key), written_ms, checksum, hex(value) FROM entries",
          ].map((sql) => database.prepare(sql).all()),
        ),
      ),
    /** Gives the entries of a table a value that has a valid checksum, but cannot be decoded. */
    garble: (table: string) =>
      query((database) => {
        const select = database.prepare<EntryRow>("SELECT * FROM entries WHERE table_name = ?");
        const update = database.prepare(
          "UPDATE entries SET value = x'3f', checksum = ? WHERE id = ?",
        );
        for (const row of select.all(table))
          update.run(schema === 1 ? crc32("?") : checksumOf(row, crc32("?")), row.id);
      }),
  };
}

type OldFolder = ReturnType<typeof createOldFolder>;

/** Returns a port whose server hangs up on every client. */
async function busyPort(): Promise<string> {
  const server = createServer((socket) => socket.destroy());
  onTestFinished(() => void server.close());
  return String(await unwrap(tryToListen(server, { host: "127.0.0.1", port: 0 })));
}

const exportText = String(readFixture("export"));

/** Writes an unzipped export, in which the last but one byte of an entry is changed. */
function withTypo({ write }: OldFolder, table: string, key: string): string {
  const lines = exportText.split("\n").map((line) => {
    const entry = JSON.parse(line || "{}");
    if (entry.table !== table || entry.key !== key) return line;
    const value = Buffer.from(entry.value, "base64");
    return line.replace(
      entry.value,
      value.fill("0", value.length - 2, value.length - 1).toString("base64"),
    );
  });
  return write("backup", lines.join("\n"));
}

/** The cause that is named, and a function that prepares it and returns the arguments. */
type Refusal = readonly [
  string,
  (old: OldFolder) => readonly string[] | Promise<readonly string[]>,
];

const withoutArguments = (prepare: (old: OldFolder) => unknown) => async (old: OldFolder) => {
  await prepare(old);
  return [];
};

const refusedStarts: readonly Refusal[] = [
  ["looks like an IP address", withoutArguments((old) => old.write("blocklist", "203.0.113.256"))],
  ["no such file", ({ folder }) => ["--blocklist", join(folder, "missing")]],
  ["not a soul", ({ write }) => ["--souls", write("souls", "bob 123")]],
  ["plugin", ({ folder }) => ["--plugin", join(folder, "missing.js")]],
  ["PEM", ({ write }) => ["--tls-cert", write("cert", ""), "--tls-key", write("key", "")]],
  ["page", withoutArguments(({ folder }) => rmSync(join(folder, "page"), { recursive: true }))],
  ["import file", ({ folder }) => ["--import-events", join(folder, "missing")]],
  ["contains no events", ({ write }) => ["--export-events", write("notes", "precious")]],
  ["--port", async () => ["--port", await busyPort()]],
  ["--plaza-tcp", async () => ["--plaza-tcp", await busyPort()]],
  ["--api", async () => ["--api", await busyPort()]],
  ["leaves no ports", () => ["--api", "65535"]],
  ["stop the program", async () => ["--mesh-host", "127.0.0.1", "--mesh-port", await busyPort()]],
  ["broker", async () => ["--plaza", `mqtt://127.0.0.1:${await busyPort()}`]],
  ["souls is damaged", withoutArguments((old) => old.garble("souls"))],
  ["push-keys is damaged", withoutArguments((old) => old.garble("push-keys"))],
  // After a failed write, SQLite may or may not have rolled back its transaction.
  ...["ABORT", "ROLLBACK"].map(
    (effect): Refusal => [
      "Free some space. The data is unchanged",
      withoutArguments(({ exec }) =>
        exec(`CREATE TRIGGER fill_disk BEFORE DELETE ON entries WHEN old.table_name = 'homes'
          BEGIN SELECT RAISE(${effect}, 'database or disk is full'); END`),
      ),
    ],
  ),
  [
    "another server",
    withoutArguments(async ({ folder }) => {
      const lock = await lockFile(pathsIn(folder).lock);
      onTestFinished(() => lock?.release());
    }),
  ],
];

const refusedCommands: readonly Refusal[] = [
  ["looks like an IP address", () => ["block", "203.0.113.256"]],
  ["is not in the list", () => ["unblock", "nobody"]],
  ["there is no report", () => ["reports", "1", "--dismiss"]],
  ["nothing is stored", () => ["inspect", "nobody"]],
  ["nothing was erased", () => ["erase", "bob"]],
  ["is a resident", () => ["erase", ...facts.residents.slice(0, 1), "--yes"]],
  ...["erasures", "mail"].map(
    (table): Refusal => [
      `${table} is damaged`,
      ({ exec }) => {
        exec(`UPDATE entries SET checksum = checksum + 1 WHERE table_name = '${table}'`);
        return ["sweep"];
      },
    ],
  ),
  ["no such file", ({ folder }) => ["export", join(folder, "missing", "backup")]],
  [
    "invalid lines",
    ({ write }) => ["export", write("backup", ""), "--blocklist", write("list", "a b")],
  ],
  ["not empty", ({ write }) => ["import", write("backup", exportText)]],
  ["truncated", ({ write }) => ["import", write("backup", exportText.slice(0, -9)), "--replace"]],
  ["souls are damaged", (old) => ["import", withTypo(old, "souls", "1"), "--replace"]],
  ["push keys are damaged", (old) => ["import", withTypo(old, "push-keys", "vapid"), "--replace"]],
  [
    "cannot be written",
    ({ write, folder }) => ["import", write("backup", exportText), "--replace", "--souls", folder],
  ],
];

/** Omits the times, because those of converted entries vary. */
async function exportEntries({ run, write }: OldFolder): Promise<readonly string[]> {
  const file = write("backup", "");
  await unwrap(run("export", file));
  const text = String(gunzipSync(readFileSync(file)));
  return text
    .replace(/"writtenMs":\d+/g, "")
    .split("\n")
    .slice(1)
    .sort();
}

describe.for([1, 2])("with format 3 and schema %i", (schema) => {
  test.for([...refusedStarts, ...refusedCommands])(
    "refusal %# (%s) changes nothing",
    async ([cause, prepare]) => {
      const old = createOldFolder(schema);
      const args = await prepare(old);
      const before = old.dump();
      expect(await old.run(...args)).toEqual(errorWith(cause));
      expect(old.dump() === before).toBe(true);
    },
  );

  test("a start that is not refused upgrades the data", async () => {
    const old = createOldFolder(schema);
    old.write("blocklist", "3cpo");
    expect(await unwrap(old.run("status"))).toContain("format 3");
    await unwrap(old.run("--residents", "0"));
    expect(await unwrap(old.run("status"))).toContain("format 5");
  });

  test("a command changes the data only if it writes and succeeds, and reads what an upgrade would give", async () => {
    const [old, upgraded] = [createOldFolder(schema), createOldFolder(schema)];
    for (const command of ["block", "unblock"]) await unwrap(upgraded.run(command, "nobody"));
    expect(await unwrap(upgraded.run("status"))).toContain("format 5");
    const before = old.dump();
    const operand = fc.oneof(fc.constantFrom("alice", "bob", "dave"), fc.string({ minLength: 1 }));
    const line = fc.oneof(
      fc.constantFrom(["block"], ["reports"], ["repair"]),
      fc.tuple(fc.constantFrom("inspect", "erase", "unblock", "reports"), operand),
      fc.tuple(
        fc.constant("block"),
        operand.map((text) => `${text}?`),
      ),
    );
    await fc.assert(
      fc.asyncProperty(line, async (args) => {
        fc.pre(!args.at(-1)?.startsWith("-"));
        expect(await old.run(...args)).toEqual(await upgraded.run(...args));
      }),
      { numRuns: 20 },
    );
    expect(await exportEntries(old)).toEqual(await exportEntries(upgraded));
    expect(old.dump() === before).toBe(true);

    for (const { run } of [old, upgraded]) await unwrap(run("sweep"));
    expect(await exportEntries(old)).toEqual(await exportEntries(upgraded));
  });
});
