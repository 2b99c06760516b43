import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { Result } from "../../nara/base/result.ts";
import { parseIpRanges } from "../../relay/base/network-address.ts";
import type { Environment } from "../../relay/options/given-options.ts";
import { parseOptions, parseProgramOptions, type ServerCommand } from "./options.ts";

interface ConfigFile {
  readonly folder: string;
  readonly file: string;
  parse(line?: string, environment?: Environment): Result<ServerCommand>;
}

function configFile(content: unknown): ConfigFile {
  const folder = mkdtempSync(join(tmpdir(), "nara-config-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "nara.json");
  writeFileSync(file, typeof content === "string" ? content : JSON.stringify(content));
  return {
    folder,
    file,
    parse: (line = "", environment = {}) =>
      parseOptions(
        ["--config", file, ...line.split(" ").filter((word) => word !== "")],
        environment,
      ),
  };
}

test("the keys of a configuration file are the names of the command-line options", () => {
  const content = {
    port: 9000,
    "plaza-tcp": "off",
    "allow-egress": ["127.0.0.0/8", "nara.example:7433"],
    "memory-mode": "medium",
    "read-only": true,
    verbose: false,
  };
  const options = {
    port: 9000,
    plazaTcp: undefined,
    allowEgress: {
      authorities: ["nara.example:7433"],
      ranges: parseIpRanges("127.0.0.0/8"),
    },
    memoryMode: { mode: "medium" },
    preferences: { readOnly: true },
    verbose: false,
  };
  expect(configFile(content).parse()).toMatchObject({ ok: true, value: { options } });
});

test("the command line overrides the environment, which overrides the configuration file", () => {
  const { parse } = configFile({ port: 1, host: "::1", residents: 1 });
  const environment = { NARA_TAB_PORT: "2", NARA_TAB_HOST: "::2" };
  expect(parse("--port 3", environment)).toMatchObject({
    value: { options: { port: 3, host: "::2", residents: 1 } },
  });
});

test("relative paths in a configuration file are relative to its folder", () => {
  const exportEvents = join(tmpdir(), "dump.jsonl");
  const { folder, parse } = configFile({ souls: "state/souls", "export-events": exportEvents });
  expect(parse()).toMatchObject({
    value: { options: { souls: join(folder, "state", "souls"), exportEvents } },
  });
  expect(configFile({ "data-dir": "off" }).parse()).toMatchObject({
    value: { options: { dataDir: undefined } },
  });
});

test("an invalid configuration file is rejected with the reason", () => {
  const cases: readonly (readonly [unknown, string])[] = [
    [{ prot: 80 }, 'unknown option "prot" in FILE (see `nara-tab --help`)'],
    [{ help: true }, 'unknown option "help" in FILE (see `nara-tab --help`)'],
    [{ port: 70_000 }, '"port" in FILE must be an integer from 0 to 65535, not "70000"'],
    [{ port: null }, '"port" in FILE must be a string or a number'],
    [{ verbose: "yes" }, `"verbose" in FILE must be true or false`],
    [{ origin: { a: 1 } }, '"origin" in FILE must be a string or an array of strings'],
    ["port = 80", "configuration file FILE is not valid JSON"],
    ['\u{feff}{\n  "port": 80,\n}', "configuration file FILE is not valid JSON (line 3)"],
    [[], `configuration file FILE must contain an object like {"port": 8080}`],
  ];
  for (const [content, error] of cases) {
    const { file, parse } = configFile(content);
    expect(parse()).toEqual({ ok: false, error: error.replace("FILE", file) });
  }
  const missing = join(configFile({}).folder, "missing.json");
  expect(parseOptions([], { NARA_TAB_CONFIG: missing })).toEqual({
    ok: false,
    error: `configuration file ${missing} cannot be read (no such file or directory)`,
  });
});

const parseSoulsFromEachSource = (souls: string) => [
  parseOptions(["--souls", souls], {}),
  parseOptions([], { NARA_TAB_SOULS: souls }),
  configFile({ souls }).parse(),
  parseProgramOptions({ souls }),
];

test("--souls off is rejected in every source, and the error names --data-dir off", () => {
  for (const result of parseSoulsFromEachSource("off"))
    expect(result).toEqual({ ok: false, error: expect.stringContaining("--data-dir off") });
});

test("a data folder next to the souls file is an error, unless an option says where the data is", () => {
  const { folder, parse } = configFile({ souls: "souls" });
  const souls = join(folder, "souls");
  expect(parse()).toMatchObject({ value: { options: { dataDir: ".nara" } } });
  expect(parseProgramOptions({ souls })).toMatchObject({ value: { dataDir: undefined } });

  mkdirSync(`${souls}.data`);
  for (const result of parseSoulsFromEachSource(souls))
    expect(result).toEqual({
      ok: false,
      error: expect.stringMatching(/souls\.data exists.*--data-dir/),
    });
  for (const line of ["--data-dir other", "--data-dir off", "--nats nats://one"])
    expect(parse(line).ok, line).toBe(true);
  expect(parse("", { NARA_TAB_DATA_DIR: `${souls}.data` }).ok).toBe(true);
  expect(parseProgramOptions({ souls, dataDir: `${souls}.data` }).ok).toBe(true);
});
