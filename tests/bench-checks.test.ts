/** Each kind of fault must fail a benchmark (bench/support/checks.ts). */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { countContent, timeOf } from "../bench/features/table.ts";
import { findInviter } from "../bench/load/correspondence.ts";
import { startBuiltServer } from "../bench/support/built-server.ts";
import { checkLog, checkLogLine, checkWork, runChecked } from "../bench/support/checks.ts";
import { printMeasurement } from "../bench/support/report.ts";
import { createLogger, type LogLine } from "../src/nara/base/ports.ts";
import { createItemGuard } from "../src/nara/runtime/item-guard.ts";
import { builtInService } from "../src/nara/runtime/service.ts";
import { createLog } from "../src/relay/base/log.ts";
import { createNetwork } from "./support/network.ts";

beforeEach(() => {
  for (const level of ["log", "error"] as const)
    vi.spyOn(console, level).mockImplementation(() => {});
});
afterEach(() => void vi.restoreAllMocks());

const passes = (benchmark: () => unknown) => runChecked(async () => void (await benchmark()));

test("a benchmark fails if it throws, and the next one starts afresh", async () => {
  expect(await passes(() => Promise.reject(new Error("broken")))).toBe(false);
  expect(await passes(() => {})).toBe(true);
});

test.each([
  [450, true],
  [3, false],
  [Number.NaN, false],
])("with %d of 450 friendships, passing is %s", async (done, isPassed) => {
  expect(await passes(() => checkWork({ what: "friendships", done, claimed: 450 }))).toBe(isPassed);
});

test("a row of the features fails if its result has less than it claims", async () => {
  const time = (count: number) =>
    timeOf(
      () => "<li><li>",
      (text) => countContent("a page", text, ["<li>", count]),
    );
  expect(await passes(() => time(2))).toBe(true);
  expect(await passes(() => time(3))).toBe(false);
});

test.each([
  [5, true],
  [0, false],
  [Number.NaN, false],
])("a missed budget is no failure, but a missing result is: %d ms", async (value, isPassed) => {
  const print = () =>
    printMeasurement({ name: "time", value, unit: "ms", budget: { deadline: 1 } });
  expect(await passes(print)).toBe(isPassed);
});

test("an exception that a nara survives, such as that of an incomplete stub, fails a benchmark", async () => {
  const outbox = builtInService({
    name: "outbox",
    setup: (nara) => ({ guard: createItemGuard(nara, "outgoing mail") }),
  });
  const nara = createNetwork({ log: checkLogLine }).join("ana", {
    services: [outbox],
    startsLater: true,
  });
  const send = () =>
    nara.runtime
      .apiOf(outbox)
      .guard.attempt("letter", () =>
        Promise.reject(new TypeError("flushNickname is not a function")),
      );

  expect(await passes(send)).toBe(false);
});

test.each<[LogLine["level"], string, boolean]>([
  ["error", "anything", false],
  ["warn", "set aside a mail item: x is not a function", false],
  ["warn", "mail.send failed: x is not a function", false],
  ["warn", "Failed to deliver a message to bob: timeout", true],
  ["warn", "set aside outgoing mail: unavailable", true],
  ["warn", "the server is busy, so new connections have to wait", true],
  ["info", "a look-up failed", true],
])("for a nara or a server that logs the %s '%s', passing is %s", async (level, text, isPassed) => {
  for (const log of [checkLogLine, createLog("text", true, checkLog)])
    expect(await passes(() => createLogger(log, "api")[level](text))).toBe(isPassed);
});

test("during an outage, a server's requests may fail, but it must log no error", async () => {
  expect(await passes(() => checkLog("! api: mail.send failed: timeout", true))).toBe(true);
  expect(await passes(() => checkLog("✗ api: broken", true))).toBe(false);
});

/** Starts a checkout whose server runs a script, and then prints its address. */
function startFakeServer(script: string) {
  const checkout = mkdtempSync(join(tmpdir(), "nara-"));
  onTestFinished(() => rmSync(checkout, { recursive: true }));
  mkdirSync(join(checkout, "dist", "server"), { recursive: true });
  writeFileSync(
    join(checkout, "dist", "server", "main.js"),
    `${script}; console.log("http://127.0.0.1:1")`,
  );
  return startBuiltServer([], [], checkout);
}

test("a benchmark fails if its server logs an error, or ends by itself", async () => {
  const stay = "setInterval(() => {}, 1000)";
  const startAndStop = async (script: string) => (await startFakeServer(script)).stop();

  expect(await passes(() => startAndStop(stay))).toBe(true);
  expect(await passes(() => startAndStop(`${stay}; console.error("✗ api: broken")`))).toBe(false);
  expect(await passes(async () => (await startFakeServer("")).ended)).toBe(false);
});

test.each([1, 2, 7, 100, 150, 900, 901])("%d visitors of the load test form pairs", (visitors) => {
  const pairs = Array.from({ length: visitors }, (_, index) => [
    findInviter(index, visitors),
    index,
  ]).filter(([inviter]) => inviter !== undefined);

  expect(pairs).toHaveLength(Math.floor(visitors / 2));
  expect(new Set(pairs.flat()).size).toBe(2 * pairs.length);
});
