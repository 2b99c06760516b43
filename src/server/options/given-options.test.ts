import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import fc from "fast-check";
import { expect, onTestFinished, test } from "vitest";
import type { Result } from "../../nara/base/result.ts";
import { parseIpRanges } from "../../relay/base/network-address.ts";
import type { Environment } from "../../relay/options/environment.ts";
import { variableOf } from "../../relay/options/environment.ts";
import { optionTable } from "./option-table.ts";
import {
  parseOptions,
  parseProgramOptions,
  type ServerCommand,
  warningsAboutProgramOptions,
} from "./options.ts";

interface ConfigFile {
  readonly folder: string;
  readonly file: string;
  parse(line?: string, environment?: Environment): Result<ServerCommand>;
}

function configFile(content: unknown): ConfigFile {
  const folder = mkdtempSync(join(tmpdir(), "nara-config-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "nara.json");
  writeFileSync(
    file,
    typeof content === "string" || content instanceof Uint8Array
      ? content
      : JSON.stringify(content),
  );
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
    [{ prot: 80 }, 'unknown option "prot" in FILE (line 1) (see `nara-tab --help`)'],
    [{ help: true }, 'unknown option "help" in FILE (line 1) (see `nara-tab --help`)'],
    [{ port: 70_000 }, '"port" in FILE (line 1) must be an integer from 0 to 65535, not "70000"'],
    [{ port: null }, '"port" in FILE (line 1) must be a string or a number'],
    [{ verbose: null }, `"verbose" in FILE (line 1) must be true or false`],
    [{ origin: { a: 1 } }, '"origin" in FILE (line 1) must be a string or an array of strings'],
    [
      "port = 80",
      'configuration file FILE is not valid JSON (line 1): unexpected text. Keys and strings need straight double quotes, as in "port"',
    ],
    [
      '\u{feff}{\n  "port": 80,\n}',
      "configuration file FILE is not valid JSON (line 3): a key is expected. The last entry takes no comma",
    ],
    [{ origin: [null] }, '"origin" in FILE (line 1) must be a string or an array of strings'],
    [
      '{"lan": false,\r"lan": true}',
      '"lan" in FILE (line 2) is already set to another value in line 1',
    ],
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

const errorOf = (result: Result<unknown>): string => (result.ok ? "accepted" : result.error);
const seeded = { seed: 1, numRuns: 100 };

test('"data-dir": "Off" is refused with its line, and does not name a folder', () => {
  const { parse, folder } = configFile('{\n  "port": 80,\n  "data-dir": "Off"\n}');
  mkdirSync(join(folder, "Off"));
  expect(errorOf(parse())).toMatch(/^"data-dir" in .* \(line 3\) .*"Off" looks like a keyword/);
});

test.for(["off ", " off", "'off'", "off # why"])("%j is refused even if it is a folder", (name) => {
  const { parse, folder } = configFile({ "data-dir": name });
  mkdirSync(join(folder, name));
  expect(errorOf(parse())).toContain("looks like a keyword");
});

test("a keyword, URL or unexpanded path never passes as a path, in any option and source", () => {
  const names = Object.entries(optionTable).flatMap(([name, row]) =>
    "pathKind" in row && !("isList" in row) && name !== "config" ? name : [],
  );
  const word = fc.mixedCase(fc.constantFrom("off", "no", "false", "none", "disabled", "true"));
  const wrapping = fc.constantFrom("_", " _", "_ ", "_\r", '"_"', "'_'", "“_”", "_ # a", "=_");
  const nearPath = fc.oneof(
    fc.tuple(wrapping, word).map(([form, text]) => form.replace("_", text)),
    fc.constantFrom("", "nats:/a", "nats//a", "a.example:4222", "~/a", "$HOME/a", "%APPDATA%\\a"),
  );
  fc.assert(
    fc.property(fc.constantFrom(...names), nearPath, (name, text) => {
      fc.pre(name !== "data-dir" || text !== "off");
      const results = [
        parseOptions([`--${name}=${text}`], {}),
        configFile({ [name]: text }).parse(),
        ...(text === "" ? [] : [parseOptions([], { [variableOf(name)]: text })]),
      ];
      for (const result of results) expect(errorOf(result)).toContain("must be the path of");
    }),
    seeded,
  );
});

test.for(["./Off", "offline", "my data", "../off", "C:\\nara", "/srv/a#1", "Zoë's", "./~a"])(
  "%s is a folder",
  (dataDir) => {
    expect(parseOptions(["--data-dir", dataDir], {})).toMatchObject({
      value: { options: { dataDir } },
    });
  },
);

test("an incomplete or unusual IPv4 address never passes as a host", () => {
  const byte = fc.integer({ min: 1, max: 255 });
  const nearAddress = fc
    .tuple(byte, byte, byte, byte)
    .chain(([a, b, c, d]) =>
      fc.constantFrom(
        `${a}.${b}.${c}`,
        `${a}.${b}.${c}.${d}.${a}`,
        `${a}.${b}.${c}.${d + 255}`,
        `0${a}.${b}.${c}.${d}`,
        `${a}.${b}..${d}`,
        `${a}.${b}.${c}.${d}o`,
        `${a}.${b}.${c}.x`,
        `${a}.${b}.${c}.*`,
        `${a}.${b}.${c}.1-${d}`,
        `${a}${b}`,
      ),
    );
  const forms = Object.entries({
    host: "_",
    "mesh-host": "_",
    "trust-proxy": "_",
    "allow-egress": "_:7433",
    "public-url": "https://_",
    "terms-url": "https://_/terms",
    plaza: "wss://me:secret@_/mqtt",
    nats: "nats://_:4222",
  });
  const parse = (name: string, form: string, host: string) =>
    errorOf(parseOptions([`--${name}`, form.replace("_", host)], {}));
  for (const [name, form] of forms) {
    expect(parse(name, form, "192.0.2.1")).toBe("accepted");
    fc.assert(
      fc.property(nearAddress, (host) => parse(name, form, host).startsWith(`--${name}`)),
      seeded,
    );
  }
});

test.for([
  "--origin https://*.nara.example",
  "--mesh-host off",
  "--plaza mqtt://one,two",
  "--plaza mqtt://one/1884",
  "--plaza mqtt://one:1883/,two",
  "--trust-proxy ::ffff:10.0.0.0/8",
  "--nats nats://one,two",
])("%s is refused", (line) => {
  expect(errorOf(parseOptions(line.split(" "), {}))).toContain(line.split(" ")[0]);
});

test.for(["flase", "2", "yes no", '"on', "none"])("%j is refused for a flag", (text) => {
  expect(errorOf(parseOptions([], { NARA_TAB_METRICS: text }))).toMatch(/^NARA_TAB_METRICS must/);
});

function optionsOf(result: Result<ServerCommand>) {
  if (!result.ok || result.value.type !== "run") throw new Error(errorOf(result));
  return result.value.options;
}

test.for(["y", "true "])("the variable %j means on", (text) => {
  expect(optionsOf(parseOptions([], { NARA_TAB_METRICS: text })).metrics).toBe(true);
});

test("a word for on or off means that, in any case, padding, switch and source", () => {
  const words = fc.constantFrom(
    ...["1", "y", "yes", "t", "true", "on", "enabled"].map((word) => [word, true] as const),
    ...["0", "n", "no", "f", "false", "off", "disabled"].map((word) => [word, false] as const),
  );
  const forms = fc.constantFrom("_", "_ ", " _", "_\r", "_\n", '"_"', "'_'", "_ # why");
  const names = fc.constantFrom("metrics", "verbose", "sync");
  fc.assert(
    fc.property(names, words, forms, fc.boolean(), (name, [word, isOn], form, isUpper) => {
      const text = form.replace("_", isUpper ? word.toUpperCase() : word);
      for (const result of [
        parseOptions([`--${name}=${text}`], {}),
        parseOptions([], { [variableOf(name)]: text }),
        configFile({ [name]: text }).parse(),
        configFile({ [name]: isOn }).parse(),
      ])
        expect(optionsOf(result)).toHaveProperty(name, isOn);
    }),
    seeded,
  );
});

test("spaces around a value are ignored, except in a password", () => {
  const environment = {
    PORT: "9000 ",
    NARA_TAB_HOST: " ::1\r",
    NARA_TAB_VILLAGE_SIZE: "Off ",
    NARA_TAB_VERBOSE: " ",
    NARA_TAB_NATS: "nats://one ",
    NARA_TAB_NATS_TOKEN: "secret ",
  };
  expect(optionsOf(parseOptions([], environment))).toMatchObject({
    port: 9000,
    host: "::1",
    villageSize: undefined,
    verbose: false,
    natsToken: "secret ",
  });
});

test("a repeated key is accepted if and only if its values mean the same", () => {
  const spellings = Object.entries({
    port: [["80", '"80"', "8e1"], ["81"]],
    metrics: [
      ["true", '"yes"', "1"],
      ["false", '"off"'],
    ],
    "data-dir": [['"a"', '"./a"', '"a/"'], ['"b"'], ['"off"']],
    origin: [['"https://a.example"', '["https://A.example/"]'], ["[]"]],
  });
  const pairs = fc.constantFrom(...spellings).chain(([key, groups]) => {
    const value = fc.constantFrom(
      ...groups.flatMap((texts, meaning) => texts.map((text) => ({ text, meaning }))),
    );
    return fc.tuple(fc.constant(key), value, value);
  });
  fc.assert(
    fc.property(pairs, ([key, first, second]) => {
      const { file, parse } = configFile(`{"${key}": ${first.text},\n"${key}": ${second.text}}`);
      const repeated = parse();
      if (first.meaning !== second.meaning)
        return void expect(errorOf(repeated)).toMatch(/line 2.* another value in line 1/);
      writeFileSync(file, `{"${key}": ${first.text}}`);
      expect(optionsOf(repeated)).toEqual(optionsOf(parse()));
    }),
    seeded,
  );
});

test.for([
  ["trust-proxy", "10.0.0.0/8", "::1", "accepted"],
  ["allow-egress", "10.0.0.0/8", "10.1.0.0/16", "accepted"],
  ["origin", "https://a.example", "https://b.example", "accepted"],
  ["embed-on", "https://a.example", "https://b.example", "accepted"],
  ["public-url", "https://a.example", "https://b.example", "another value"],
  ["plaza", "mqtt://a", "mqtt://b", "another value"],
])("a repeated %s may have another order only if that has no meaning", ([key, a, b, outcome]) => {
  const repeat = (list: string) =>
    errorOf(configFile(`{"${key}": ["${a}", "${b}"], "${key}": "${list}"}`).parse());
  expect(repeat(`${b}, ${a}`)).toContain(outcome);
  expect(repeat(`${b}, ${b}`)).toContain("another value");
});

test("an argument that is repeated with the same value causes no warning", () => {
  expect(parseOptions(["--port", "80", "--port", "80"], {})).toMatchObject({
    value: { warnings: [] },
  });
});

test.for(["mqtt://one/mqtt", "mqtt://one:1883/1", "tcp://one:1883?keepalive=30"])(
  "the path of %s is ignored",
  (url) => {
    expect(optionsOf(parseOptions(["--plaza", url], {})).plaza).toMatchObject([
      { host: "one", port: 1883, query: "" },
    ]);
  },
);

test("a mistyped variable is refused, and an unknown one causes a warning", () => {
  for (const variable of ["NARA_TAB_DATADIR", "nara_tab_data_dir", "NARA_TAB_DATA_DRI"])
    expect(errorOf(parseOptions([], { [variable]: "off" }))).toContain("mean NARA_TAB_DATA_DIR?");
  expect(parseOptions([], { NARA_TAB_IMAGE: "a", NARA_TAB_SERVICE_PORT: "80" })).toMatchObject({
    value: { warnings: [expect.stringMatching(/^NARA_TAB_IMAGE is ignored/)] },
  });
});

test("a JSON error names its line and never quotes the file, with any line endings", () => {
  const entries = ['"port": 80,', '"lan": true,', '"nats-token": "XX",', '"sync": "on",'];
  const errors = ['"a": XX,', "'a': 1,", '"a" 1,', "// XX", '"a": “XX”,', '"a": "\\XX",', ","];
  fc.assert(
    fc.property(
      fc.nat(entries.length),
      fc.constantFrom(...errors),
      fc.constantFrom("\n", "\r\n", "\r"),
      (index, invalid, ending) => {
        const lines = ["{", ...entries.toSpliced(index, 0, invalid), '"verbose": true', "}"];
        const { file, parse } = configFile(lines.join(ending));
        const error = errorOf(parse()).replace(file, "");
        expect(error).toContain(`is not valid JSON (line ${index + 2}): `);
        expect(error).not.toContain("XX");
      },
    ),
    seeded,
  );
});

test.for(["utf16le", "latin1"] as const)("a configuration file in %s is refused", (encoding) => {
  const { parse } = configFile(Buffer.from('\u{feff}{"data-dir": "año"}', encoding));
  expect(errorOf(parse())).toContain("is not UTF-8");
});

test("a password that is written as a number keeps its digits", () => {
  const { parse } = configFile('{"nats": "nats://one", "nats-token": 12345678901234567890}');
  expect(parse()).toMatchObject({ value: { options: { natsToken: "12345678901234567890" } } });
});

test.for(["trust-proxy", "allow-egress"])(
  "--%s takes any address of a range for its network, and names that",
  (name) => {
    fc.assert(
      fc.property(fc.nat(2 ** 32 - 1), fc.nat(32), (address, bits) => {
        const start = address - (address % 2 ** (32 - bits));
        const range = (at: number) =>
          `${[24, 16, 8, 0].map((shift) => (at >>> shift) & 255).join(".")}/${bits}`;
        const parse = (at: number) => parseOptions([`--${name}`, `::1, ${range(at)}`], {});
        const notice = `--${name}: ${range(address)} covers all of ${range(start)}`;
        expect(parse(address)).toMatchObject({
          value: { options: optionsOf(parse(start)), warnings: start === address ? [] : [notice] },
        });
      }),
      seeded,
    );
  },
);

test("the network of a range is also named for IPv6, and to a program", () => {
  expect(warningsAboutProgramOptions({ trustProxy: ["172.17.0.1/16", "fd00::7/64"] })).toEqual([
    '"trustProxy": 172.17.0.1/16 covers all of 172.17.0.0/16',
    '"trustProxy": fd00::7/64 covers all of fd00::/64',
  ]);
});

test.for([
  ["NARA_TAB_LANG", "en"],
  ["NARA_TAB_APP", "web"],
  ["NARA_TAB_PORTS", "80,443"],
  ["NARA_TAB_1_PORT", "8080"],
  ["NARA_DATA_DIR", "off"],
] as const)("%s=%s only causes a warning", ([variable, text]) => {
  const ofGo = { NARA_ID: "maria", NARA_SOUL: "a", NARA_ENV: "test" };
  expect(parseOptions([], { [variable]: text, ...ofGo })).toMatchObject({
    value: { warnings: [expect.stringContaining(`${variable} is ignored`)] },
  });
});

test.for(["Project # 2", "$RECYCLE", "داده\u{200c}ها"])("%s is a folder once it exists", (name) => {
  const { folder, parse } = configFile({ "data-dir": `${name}/data` });
  const parseAll = () =>
    [name, `${name}/data`]
      .map((path) => parseOptions(["--data-dir", `${folder}/${path}`], {}))
      .concat(parse())
      .map(errorOf);
  for (const error of parseAll()) expect(error).toContain("create that folder first");
  mkdirSync(join(folder, name));
  expect(parseAll()).toEqual(["accepted", "accepted", "accepted"]);
});

test("a control character in a path gets advice about JSON only in the configuration file", () => {
  expect(errorOf(configFile({ souls: "C:\temp" }).parse())).toContain("In JSON");
  expect(errorOf(parseOptions(["--souls", "C:\temp"], {}))).toMatch(/control character(?!.*JSON)/);
});

test("an invisible character that breaks the JSON is named, as in UTF-16 without a BOM", () => {
  const utf16 = Buffer.from('{"port": 80}', "utf16le");
  for (const content of [utf16, Buffer.from(utf16).swap16()])
    expect(errorOf(configFile(content).parse())).toContain("unexpected character U+0000");
  expect(errorOf(configFile('{"port":\u{a0}80}').parse())).toContain("character U+00A0");
});
