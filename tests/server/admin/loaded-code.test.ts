/** Counts the files that the built command and library load, because loading is most of their time. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";

/** Runs a built file in an empty folder. V8's coverage report lists every script that has run. */
function filesLoadedBy(file: string, args: readonly string[]): string[] {
  const folder = mkdtempSync(join(tmpdir(), "nara-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const reports = join(folder, "coverage");
  spawnSync(process.execPath, [join(process.cwd(), "dist/server", file), ...args], {
    cwd: folder,
    env: { NODE_V8_COVERAGE: reports },
  });
  return readdirSync(reports)
    .flatMap((report) => JSON.parse(readFileSync(join(reports, report), "utf8")).result)
    .map(({ url }: { url: string }) => url)
    .filter((url) => url.startsWith("file:"));
}

const packagesIn = (files: readonly string[]): string =>
  files.map((url) => /.*node_modules\/((@[^/]+\/)?[^/]+)/.exec(url)?.[1]).join();

test.each([
  ["--help", 5],
  ["--version", 5],
  ["relay --help", 4],
  ["status", 40],
  ["erase alice --yes", 65],
  ["export backup", 65],
])("`nara-tab %s` loads at most %d files, and nothing that serves", (line, maxFiles) => {
  const files = filesLoadedBy("main.js", line.split(" "));
  expect(files.join()).toContain("main.js");
  expect(files.length).toBeLessThanOrEqual(maxFiles);
  expect(packagesIn(files)).not.toMatch(/nats|hono|mqtt|prom-client|web-push|\bws\b|\bqr\b/);
  expect(files.join()).not.toMatch(/\/launch-/);
});

test("the health check loads none of the packages that serve", () => {
  const files = filesLoadedBy("main.js", ["health", "--port", "0"]);
  expect(files.join()).toMatch(/\/health-/);
  expect(packagesIn(files)).not.toMatch(/nats|hono|prom-client|web-push/);
});

test("the library loads none of the server's options, and no cipher that it does not use", () => {
  const files = filesLoadedBy("library.js", []).join();
  expect(files).toContain("@noble/curves/ed25519.js");
  expect(files).not.toMatch(/server-options|post-quantum|ed448|nist|aes/);
});
