/** Lets the tests of `npm test` run on Windows, which lacks some POSIX features. */
import { statSync } from "node:fs";
import { expect, type TestContext } from "vitest";

export const isWindows = process.platform === "win32";

type PosixFeature = "file modes" | "ulimit" | "Unix sockets" | "unprivileged symlinks";

/** Skips the current test on Windows, and reports the reason. */
export const requirePosix = ({ skip }: TestContext, feature: PosixFeature): void =>
  skip(isWindows, `Windows has no ${feature}`);

/** Expects a file or folder to have these permission bits. On Windows, it only has to exist. */
export function expectMode(path: string, expected: number): void {
  const { mode } = statSync(path);
  if (!isWindows) expect(mode & 0o777, path).toBe(expected);
}
