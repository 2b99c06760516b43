import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { Outcome } from "../../nara/base/outcome.ts";
import { ipRangesOf } from "../base/network-address.ts";
import type { Environment } from "./given-options.ts";
import { parseOptions, type ServerCommand } from "./options.ts";

interface ConfigFile {
  readonly folder: string;
  readonly file: string;
  parse(line?: string, environment?: Environment): Outcome<ServerCommand>;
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

test("a configuration file has the options with the same names as on the command line", () => {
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
      ranges: ipRangesOf("127.0.0.0/8"),
    },
    memoryMode: { mode: "medium" },
    manners: { readOnly: true },
    verbose: false,
  };
  expect(configFile(content).parse()).toMatchObject({ ok: true, value: { options } });
});

test("the command line replaces the environment, which replaces the configuration file", () => {
  const { parse } = configFile({ port: 1, host: "::1", residents: 1 });
  const environment = { NARA_TAB_PORT: "2", NARA_TAB_HOST: "::2" };
  expect(parse("--port 3", environment)).toMatchObject({
    value: { options: { port: 3, host: "::2", residents: 1 } },
  });
});

test("relative paths in a configuration file are relative to its folder", () => {
  const { folder, parse } = configFile({ souls: "state/souls", dump: "/tmp/dump.jsonl" });
  expect(parse()).toMatchObject({
    value: { options: { souls: join(folder, "state", "souls"), dump: "/tmp/dump.jsonl" } },
  });
  expect(configFile({ souls: "off" }).parse()).toMatchObject({
    value: { options: { souls: false } },
  });
});

test("a wrong configuration file is refused with the reason", () => {
  const cases: readonly (readonly [unknown, string])[] = [
    [{ prot: 80 }, `"prot" in FILE is not an option (see --help)`],
    [{ help: true }, `"help" in FILE is not an option (see --help)`],
    [{ port: 70_000 }, `"port" in FILE must be 0 to 65535, not "70000"`],
    [{ port: null }, `"port" in FILE must be text or a number`],
    [{ verbose: "yes" }, `"verbose" in FILE must be true or false`],
    [{ origin: { a: 1 } }, `"origin" in FILE must be text or a list of texts`],
    ["port = 80", "configuration file FILE is not valid JSON"],
    ['\u{feff}{\n  "port": 80,\n}', "configuration file FILE is not valid JSON (line 3)"],
    [[], `configuration file FILE must contain an object like {"port": 8080}`],
  ];
  for (const [content, refusal] of cases) {
    const { file, parse } = configFile(content);
    expect(parse()).toEqual({ ok: false, refusal: refusal.replace("FILE", file) });
  }
  const missing = join(configFile({}).folder, "missing.json");
  expect(parseOptions([], { NARA_TAB_CONFIG: missing })).toEqual({
    ok: false,
    refusal: `configuration file ${missing} cannot be read (no such file or directory)`,
  });
});
