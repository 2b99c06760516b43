/** What the built pages and their workers can download (docs/explanation/embedding.md). */
import { existsSync, readFileSync, statSync } from "node:fs";
import { expect, test } from "vitest";
import * as texts from "../../../src/locales/en/index.ts";

/** Returns a built file, joined with all scripts that it names directly or indirectly. */
function readWithScripts(entry: string): string {
  const paths = new Set([`dist/page/${entry}`]);
  let code = "";
  for (const path of paths) {
    const file = readFileSync(path, "utf8");
    code += file;
    for (const [name] of file.matchAll(/(?<=\/)[\w.-]+\.js\b/g))
      for (const found of [`dist/page/${name}`, `dist/page/assets/${name}`].filter(existsSync))
        paths.add(found);
  }
  return code;
}

const [app, village] = [readWithScripts("index.html"), readWithScripts("village.html")];

test("a website village has the protocol, and the command that moves its guest to the app", () => {
  for (const text of ["hey_there", "nara:wrapped-soul:v1"])
    expect(village.includes(text), text).toBe(true);
});

// Command names and string literals survive minification.
test.each([
  ["letters", "writeLetter"],
  ["mail encryption", "nara:airmail:v1"],
  ["friends", "acceptInvitation"],
  ["mail in its activity feed", "unreadLetters"],
  ["dreams", "listDreams"],
  ["sync", "wrapped-souls"],
  ["notifications", "renewPush"],
  ["backups", "NARA BACKUP"],
  ["queries for the Network page", "compareOpinions"],
  ["texts of the app", texts.devices.code.picture],
])("unlike the app, a website village has no %s", (_, text) => {
  expect({ app: app.includes(text), village: village.includes(text) }).toEqual({
    app: true,
    village: false,
  });
});

test("the first stage, which shows the nara, is a small part of the app", () => {
  const html = readFileSync("dist/page/index.html", "utf8");
  const files = ["nara-worker.js", ...(html.match(/assets\/[\w.-]+\.(?:js|css)/g) ?? [])];
  const bytes = files.reduce((sum, file) => sum + statSync(`dist/page/${file}.br`).size, 0);
  expect(files.length).toBeGreaterThan(2);
  expect(bytes).toBeLessThan(80 * 1024);
});
