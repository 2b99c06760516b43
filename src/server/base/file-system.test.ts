import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "vite";
import { expect, onTestFinished, test } from "vitest";
import { expectMode, requirePosix } from "../testing/platform.ts";
import { replaceFile } from "./file-system.ts";

function newFolder(): string {
  const folder = fs.mkdtempSync(join(tmpdir(), "nara-replace-"));
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
  return folder;
}

test("symlinks are followed, a new file gets the given mode, and an existing file keeps its mode", async (context) => {
  requirePosix(context, "unprivileged symlinks");
  const folder = newFolder();
  const [link, file] = [join(folder, "link"), join(folder, "file")];
  fs.symlinkSync("file", link);
  await replaceFile(link, "old", 0o600);
  expectMode(file, 0o600);
  fs.chmodSync(file, 0o660);
  fs.writeFileSync(`${file}.part`, "left by a crash");
  const lines = ["a".repeat(70_000), "b", "c"];
  await replaceFile(link, lines, 0o600);
  expect(fs.readFileSync(file, "utf8")).toBe(lines.join(""));
  expectMode(file, 0o660);
  expect(fs.readdirSync(folder)).toEqual(["file", "link"]);
});

test("a write that fails midway throws, preserves the old file and leaves no temporary file", async (context) => {
  requirePosix(context, "ulimit");
  const [outDir, folder] = [newFolder(), newFolder()];
  const ssr = fileURLToPath(new URL("./file-system.ts", import.meta.url));
  const rolldownOptions = { output: { entryFileNames: "replace.mjs" } };
  await build({
    configFile: false,
    publicDir: false,
    logLevel: "silent",
    build: { ssr, outDir, rolldownOptions },
  });
  const file = join(folder, "souls");
  fs.writeFileSync(file, "old");
  const program = `import { replaceFile } from "./replace.mjs";
    const text = "x".repeat(20000);
    for (const content of [text, Buffer.from(text), [text]])
      await replaceFile(process.argv[2], content).catch((error) => console.log(error.code));`;
  fs.writeFileSync(join(outDir, "main.mjs"), program);
  const command = ["-c", 'ulimit -f 8 && exec "$0" main.mjs "$1"', process.execPath, file];
  expect(execFileSync("sh", command, { cwd: outDir, encoding: "utf8" })).toBe("EFBIG\n".repeat(3));
  expect(fs.readFileSync(file, "utf8")).toBe("old");
  expect(fs.readdirSync(folder)).toEqual(["souls"]);
});
