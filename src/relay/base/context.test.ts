import fc from "fast-check";
import { expect, test } from "vitest";
import { limits } from "../base/limits.ts";
import { createLog, type LogFormat } from "./log.ts";
import { createWarn } from "./warn.ts";

function linesOf(format: LogFormat, verbose: boolean): string[] {
  const lines: string[] = [];
  const log = createLog(format, verbose, (line) => lines.push(line));
  log({ level: "info", service: "plaza", text: "hello" });
  log({ level: "warn", service: "relay", text: "one\n\u001btwo" });
  return lines;
}

test("newlines and control characters cannot forge a log line, and info lines need verbose mode", () => {
  expect(linesOf("text", false)).toEqual(["! relay: one two"]);
  expect(linesOf("text", true)).toEqual(["· plaza: hello", "! relay: one two"]);
});

test("a JSON line has the time, the level, the service and the message", () => {
  expect(linesOf("json", false).map((line) => JSON.parse(line))).toEqual([
    { time: expect.any(String), level: "warn", service: "relay", message: "one\n\u001btwo" },
  ]);
});

test("no format writes a control character, and JSON keeps the text", () => {
  const controls = [..."\0\u001b\u007f\u0085\u009b\u061c\u200f\u2028\u2029\u202e\u2066\u{e0041}"];
  const unit = fc.oneof(
    fc.constantFrom(...controls, "\ud800", "\\", '"', "é", "🦊"),
    fc.string({ unit: "binary", maxLength: 1 }),
  );
  const check = (text: string): void => {
    const lines: string[] = [];
    const line = { level: "warn", service: "web", text } as const;
    const error = Object.assign(new Error(), { stack: text });
    createLog("json", false, (written) => lines.push(written))({ ...line, error });
    createLog("text", false, (written) => lines.push(written))(line);
    expect(lines.join()).not.toMatch(/[\p{C}\p{Zl}\p{Zp}\p{Bidi_Control}]/u);
    expect(JSON.parse(lines[0] ?? "")).toMatchObject({ message: text, stack: text });
  };
  fc.assert(fc.property(fc.string({ unit }), check), { seed: 1, numRuns: 500 });
});

test("warnings are deduplicated and rate limited, and the next one reports how many were suppressed", () => {
  const { burst, perSecond } = limits.server.warnings;
  const texts: string[] = [];
  let nowMs = 0;
  const warn = createWarn(
    ({ text }) => texts.push(text),
    () => nowMs,
  );
  warn("limits", "warning 0");
  for (let count = 0; count < burst + 3; count++) warn("limits", `warning ${count}`);
  expect([texts.length, new Set(texts).size]).toEqual([burst, burst]);
  nowMs += 1000 / perSecond;
  warn("limits", "later");
  expect(texts.at(-1)).toBe("later (3 earlier warnings were suppressed)");
});

test("an exception is logged with its stack, and its message cannot forge a line", () => {
  const lines: string[] = [];
  const error = new Error("boom\n✗ server: forged");
  for (const format of ["text", "json"] as const)
    createLog(format, false, (line) => lines.push(line))({
      level: "error",
      service: "knocks",
      text: error.message,
      error,
    });
  const [text = "", json = ""] = lines;
  expect(text).toMatch(/^✗ knocks: boom ✗ server: forged(\n {4}at .*)+$/);
  expect(text).toContain("context.test.ts");
  expect(JSON.parse(json).stack).toBe(error.stack);
});
