/** Logging as plain text or JSON lines. */

import type { Log, LogLevel, LogLine } from "../../nara/base/ports.ts";

export const logFormats = ["text", "json"] as const;
export type LogFormat = (typeof logFormats)[number];

const marks: Readonly<Record<LogLevel, string>> = { debug: " ", info: "·", warn: "!", error: "✗" };

const stackOf = (error: unknown): string | undefined =>
  error instanceof Error ? error.stack : undefined;

/** The frames of a stack follow on indented lines, which cannot be mistaken for log lines. */
function textLine({ level, service, text, error }: LogLine): string {
  const frames = stackOf(error)?.match(/(?<=^ {4})at .*/gm) ?? [];
  const lines = [text, ...frames].map(toSingleLine);
  return `${marks[level]} ${service}: ${lines.join("\n    ")}`;
}

export const jsonLine = (
  { level, service, text, error }: LogLine,
  extraFields: object = {},
): string =>
  escapeControls(
    JSON.stringify({
      time: new Date().toISOString(),
      level,
      service,
      message: text,
      stack: stackOf(error),
      ...extraFields,
    }),
  );

/**
 * Creates a log that passes formatted lines to `write`.
 * @param verbose if false, only warnings and errors are written
 */
export function createLog(format: LogFormat, verbose: boolean, write: (line: string) => void): Log {
  return (line) => {
    if (!verbose && line.level !== "warn" && line.level !== "error") return;
    write(format === "json" ? jsonLine(line) : textLine(line));
  };
}

/**
 * Characters that can forge, hide or reorder output: C0 and C1 controls, DEL, line separators,
 * direction marks and other invisible formatting, and code points without a standard meaning.
 */
const controls = /[\p{C}\p{Zl}\p{Zp}]/gu;

/** Replaces control characters with their JSON escapes, so JSON text keeps its value. */
export const escapeControls = (text: string, pattern: RegExp = controls): string =>
  text.replace(pattern, (character) =>
    character.replace(/./gs, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`),
  );

/**
 * Replaces control characters and runs of white space with one space, to prevent log injection, and
 * truncates the text to 500 characters.
 */
export const toSingleLine = (text: string): string =>
  text.replace(controls, " ").replace(/\s+/g, " ").slice(0, 500);
