/** What the built pages and their workers can download (docs/explanation/embedding.md). */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { expect, test } from "vitest";
import * as texts from "../../../src/locales/en/views/index.ts";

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

const html = readFileSync("dist/page/index.html", "utf8");
const firstStages = ["nara-worker.js", ...(html.match(/assets\/[\w.-]+\.(?:js|css)/g) ?? [])];
const compressedKilobytes = (files: readonly string[]): number =>
  [...new Set(files)].reduce((sum, file) => sum + statSync(`dist/page/${file}.br`).size, 0) / 1024;

test("the first stage, which shows the nara, is a small part of the app", () => {
  expect(firstStages.length).toBeGreaterThan(2);
  expect(compressedKilobytes(firstStages)).toBeLessThan(80);
});

/** The files of the second stages, which a first visit needs until it connects. */
const secondStages = readdirSync("dist/page/assets")
  .filter((name) => /^(app|browser-runtime|mqtt)-.*\.(js|css)$/.test(name))
  .map((name) => `assets/${name}`);

test("both stages of the page and the worker, with the MQTT client, stay small", () => {
  expect(compressedKilobytes([...firstStages, ...secondStages])).toBeLessThan(340);
});

test("the stages import no other file, which would take one more round trip", () => {
  const files = [...firstStages, ...secondStages];
  const imported = files.flatMap(
    (file) =>
      readFileSync(`dist/page/${file}`, "utf8").match(/(?<=from"\.[./]*\/)[\w.-]+\.js/g) ?? [],
  );
  expect(imported.length).toBeGreaterThan(0);
  expect(imported.filter((name) => !files.some((file) => file.endsWith(name)))).toEqual([]);
});
