import { PassThrough } from "node:stream";
import decodeQR from "qr/decode.js";
import { expect, onTestFinished, test, vi } from "vitest";
import { err, ok, type Result } from "../nara/base/result.ts";
import { banner } from "../relay/process/banner.ts";
import { type ProcessPorts, run, type StartServer } from "./run.ts";
import type { RunningServer } from "./server.ts";

interface FakeProcess extends ProcessPorts {
  readonly printed: string[];
  readonly errors: string[];
  /** Resolves with the first exit code. */
  readonly ended: Promise<number>;
  signal(): void;
  exportSignal(): void;
  throwUncaught(error: unknown): void;
}

function fakeProcess(line = ""): FakeProcess {
  const printed: string[] = [];
  const errors: string[] = [];
  let signal = (): void => {};
  let exportSignal = (): void => {};
  let throwUncaught = (_error: unknown): void => {};
  let exit = (_code: number): void => {};
  const ended = new Promise<number>((resolve) => {
    exit = resolve;
  });
  return {
    launcher: "npm start --",
    args: line === "" ? [] : line.split(" "),
    environment: {},
    print: (text) => printed.push(text),
    printError: (text) => errors.push(text),
    openStreams: () => ({ stdin: new PassThrough(), stdout: new PassThrough() }),
    exit,
    onSignal: (listener) => {
      signal = listener;
    },
    onNpmEnded: () => {},
    onExportSignal: (listener) => {
      exportSignal = listener;
    },
    onUncaughtError: (listener) => {
      throwUncaught = listener;
    },
    printed,
    errors,
    ended,
    signal: () => signal(),
    exportSignal: () => exportSignal(),
    throwUncaught: (error) => throwUncaught(error),
  };
}

const serverThat = (overrides: Partial<RunningServer> = {}): StartServer => {
  const server: RunningServer = {
    url: "http://127.0.0.1:8080/",
    webApis: [],
    plazaAddresses: ["ws://127.0.0.1:8080/mqtt", "mqtt://127.0.0.1:1883"],
    residents: ["alice", "bob"],
    exportEvents: async () => {},
    stop: async () => {},
    ...overrides,
  };
  return async () => ok(server);
};
const neverStarts: StartServer = () => new Promise<Result<RunningServer>>(() => {});

test("after the start, the addresses and the names of the residents are printed", async () => {
  const program = fakeProcess();
  await run(program, serverThat());
  const [text] = program.printed;
  for (const part of [
    "http://127.0.0.1:8080/",
    "mqtt://127.0.0.1:1883",
    "Pim (alice), Oda (bob)",
  ]) {
    expect(text).toContain(part);
  }
  expect(program.errors).toEqual([]);
});

test("with --public-url, the banner shows the local address and then the public URL", async () => {
  const program = fakeProcess("--public-url https://nara.example");
  await run(program, serverThat());
  expect(program.printed[0]).toMatch(/127\.0\.0\.1:8080.*Open https:\/\/nara\.example/s);
});

test("help is printed and nothing is started", async () => {
  const program = fakeProcess("--help");
  await run(program, neverStarts);
  expect(program.printed[0]).toContain("--port PORT");
  expect(await program.ended).toBe(0);
});

test("an invalid option or a failed startup prints one line on stderr and exits with 1", async () => {
  const typo = fakeProcess("--prot 80");
  await run(typo, neverStarts);
  expect(await typo.ended).toBe(1);
  expect(typo.errors).toEqual(['nara-tab: unknown option "--prot" (see `npm start -- --help`)']);

  const failed = fakeProcess();
  await run(failed, async () => err("port 8080\non 127.0.0.1 is already in use"));
  expect(await failed.ended).toBe(1);
  expect(failed.errors).toEqual(["nara-tab: port 8080 on 127.0.0.1 is already in use"]);
  expect(failed.printed).toEqual([]);
});

test("the operator is told that pages do not see read-only residents", async () => {
  const program = fakeProcess("--read-only");
  await run(program, serverThat({}));
  expect(program.printed.at(-1)).toContain("read-only");
  const usual = fakeProcess();
  await run(usual, serverThat({}));
  expect(usual.printed.join()).not.toContain("read-only");
});

test("a signal stops the server and exits with 0", async () => {
  let stopped = false;
  const program = fakeProcess();
  await run(
    program,
    serverThat({
      stop: async () => {
        stopped = true;
      },
    }),
  );
  program.signal();
  expect(await program.ended).toBe(0);
  expect(stopped).toBe(true);
});

test("SIGUSR2 exports the events only with --export-events", async () => {
  let dumps = 0;
  const server = serverThat({
    exportEvents: async () => {
      dumps += 1;
    },
  });
  const withoutExport = fakeProcess();
  await run(withoutExport, server);
  withoutExport.exportSignal();
  expect(dumps).toBe(0);

  const program = fakeProcess("--export-events memories.jsonl");
  await run(program, server);
  program.exportSignal();
  program.exportSignal();
  expect(dumps).toBe(2);
});

test("a duplicate of the signal is ignored, but another one after a second forces the exit", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const program = { ...fakeProcess(), exit: vi.fn() };
  await run(program, serverThat({ stop: () => new Promise(() => {}) }));
  program.signal();
  vi.advanceTimersByTime(900);
  program.signal();
  expect(program.exit).not.toHaveBeenCalled();
  vi.advanceTimersByTime(100);
  program.signal();
  expect(program.exit).toHaveBeenCalledWith(1);
});

test.each([
  ["--port 80 --verbose", "--port 81", "--verbose --port 81"],
  ["--trust-proxy private", "--trust-proxy ::1", "--trust-proxy private --trust-proxy ::1"],
  ["--port 80 --data-dir=db", "nara-tab repair", "repair --data-dir db"],
  ["--data-dir db", "nara-tab relay --help", "relay --help"],
  [
    "--plaza mqtt://me:secret@host --plaza-pass secret",
    "--port 81",
    "--plaza URL --plaza-pass PASSWORD --port 81",
  ],
  [
    "--nats nats://host --nats-token secret",
    "nara-tab sweep",
    "sweep --nats nats://host --nats-token TOKEN",
  ],
])("after %s, the advice %s is printed as a whole command", async (line, advice, expected) => {
  const program = fakeProcess(line);
  await run(program, async (_, log) => {
    log({ level: "warn", service: "test", text: `try \`${advice}\`` });
    return err(`try \`${advice}\``);
  });
  const text = `try \`npm start -- ${expected}\``;
  expect(program.errors).toEqual([`! test: ${text}`, `nara-tab: ${text}`]);
});

test("advice names the data that a variable has selected, and is not found in a client's text", async () => {
  const program = { ...fakeProcess(), environment: { NARA_TAB_DATA_DIR: "db" } };
  await run(program, async () => err("http://a`--lan`b `--lan;id` `nara-tab repair`"));
  expect(program.errors).toEqual([
    "nara-tab: http://a`--lan`b `--lan;id` `npm start -- repair --data-dir db`",
  ]);
});

test("an option that npm has taken for itself is an error", async () => {
  const environment = { npm_config_plaza_tcp: "true" };
  const program = { ...fakeProcess("off"), environment };
  await run(program, neverStarts);
  expect(await program.ended).toBe(1);
  expect(program.errors.join()).toContain("`npm start -- --plaza-tcp off`");
});

test("any uncaught error is printed with its stack, and ends the process", async () => {
  const program = fakeProcess();
  await run(program, serverThat());
  program.throwUncaught(new RangeError("a bug"));
  expect(await program.ended).toBe(1);
  expect(program.errors).toEqual([
    expect.stringMatching(/^nara-tab: internal error: RangeError: a bug\n +at /),
  ]);
});

const server = { url: "http://localhost:8080/", plazaAddresses: [], residents: [], webApis: [] };

/** Decodes the QR code in a text, as a camera would see it on a dark terminal. */
function scan(text: string): string {
  const lines = text.split("\n").filter((line) => /[█▀▄]/.test(line));
  const rows = lines.flatMap((line) =>
    ["█▀", "█▄"].map((bright) => [...line].map((half) => (bright.includes(half) ? 255 : 0))),
  );
  const fourTimes = <Item>(item: Item): Item[] => [item, item, item, item];
  const pixels = rows.flatMap(fourTimes).map((row) => row.flatMap(fourTimes));
  const data = Uint8Array.from(pixels.flat().flatMap((grey) => [grey, grey, grey, 255]));
  return decodeQR({ width: pixels[0]!.length, height: pixels.length, data });
}

test("with --lan, the banner has the address for phones, its QR code, and what needs HTTPS", () => {
  const text = banner(
    server,
    {
      host: "0.0.0.0",
      publicUrl: [],
      endpoint: undefined,
      lanAddresses: ["192.168.1.20", "10.0.0.7"],
      logFormat: "text",
    },
    { program: "server" },
    String,
  );
  expect(text).toMatch(/open http:\/\/192\.168\.1\.20:8080\/\n.*try http:\/\/10\.0\.0\.7:8080\//);
  expect(text).toContain("on all interfaces");
  expect(scan(text)).toBe("http://192.168.1.20:8080/");
  expect(text).toMatch(/Installing the app.* need HTTPS/);
});
