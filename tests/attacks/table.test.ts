/** Checks that the tables in README.md name existing tests and reasons. */
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { dropTexts } from "../../src/ui/texts/en/drops.ts";

const folder = fileURLToPath(new URL(".", import.meta.url));
const root = fileURLToPath(new URL("../../", import.meta.url));
const read = (path: string): string => readFileSync(path, "utf8");

/** The text of all wanted files in a folder, and in its subfolders if `isDeep`. */
const textIn = (path: string, isWanted: (name: string) => boolean, isDeep = false): string =>
  readdirSync(path, { recursive: isDeep, encoding: "utf8" })
    .filter((name) => isWanted(name) && name !== "table.test.ts")
    .map((name) => read(`${path}/${name}`))
    .join("\n");

const isTest = (name: string): boolean => name.endsWith(".test.ts");
const isCode = (name: string): boolean => name.endsWith(".ts") && !isTest(name);

const rowsOf = (text: string) =>
  text
    .split("\n")
    .filter((line) => line.startsWith("| ") && !/^\| (weakness|attack) \|/.test(line))
    .map((line) => line.split("|").map((cell) => cell.trim()))
    .map(([, weakness = "", name = "", reasons = ""]) => ({ weakness, name, reasons }));
const [eventsText = "", meshText = "", websitesText = ""] = read(`${folder}README.md`).split(
  /^## .*/m,
);
const rows = rowsOf(eventsText);
const meshRows = rowsOf(meshText);
const sources = textIn(folder, isTest) + textIn(`${root}tests/networks`, isTest);

/** Most tests have their name in the source. Those with several cases add the case in brackets. */
const isInSource = (name: string): boolean =>
  sources.includes(`test("${name}"`) || sources.includes(`"${name} (`);
/** The names in `every-path.test.ts` are composed. */
const isComposed = (name: string): boolean => {
  const [event = "", result = ""] = name.split(": ");
  return (
    sources.includes(`name: "${event}"`) && /^[a-z_]+ by (plaza|zine|sync|dm|import)$/.test(result)
  );
};

test("each weakness in the table has its test", () => {
  expect(rows.length).toBeGreaterThan(40);
  expect(rows.filter(({ name }) => !isInSource(name) && !isComposed(name))).toEqual([]);
});

test("each drop reason in the table exists", () => {
  const words = rows.flatMap(({ reasons }) => reasons.split(", "));
  const reasons = words.filter((word) => !word.includes(" ") && word.includes("_"));
  expect(reasons.length).toBeGreaterThan(30);
  expect(reasons.filter((reason) => !(reason in dropTexts.meanings))).toEqual([]);
});

test("each attack on the mesh has its test", () => {
  const tests = [
    textIn(`${root}tests`, isTest),
    textIn(`${root}tests/networks`, isTest),
    textIn(folder, isTest, true),
    ...["adapters", "server", "tunnel", "nara"].map((path) =>
      textIn(`${root}src/${path}`, isTest, true),
    ),
  ].join("\n");
  expect(meshRows.length).toBeGreaterThan(40);
  expect(meshRows.filter(({ name }) => !tests.includes(`test("${name}"`))).toEqual([]);
});

test("each attack of a website has its test", () => {
  const tests = [
    textIn(folder, isTest, true),
    textIn(`${root}src`, isTest, true),
    textIn(`${root}e2e`, (name) => name.endsWith(".spec.ts")),
  ].join("\n");
  const websiteRows = rowsOf(websitesText);
  expect(websiteRows.length).toBeGreaterThan(8);
  expect(websiteRows.filter(({ name }) => !tests.includes(`test("${name}"`))).toEqual([]);
});

test("each reason in the table of the mesh exists", () => {
  const code =
    textIn(`${root}src/server`, isCode, true) + textIn(`${root}src/tunnel`, isCode, true);
  // The code names the reasons of cancelled exchanges without `egress: `.
  const isCounted = (reason: string): boolean =>
    reason in dropTexts.meanings ||
    code.includes(`"${reason}"`) ||
    code.includes(`"${reason.replace(/^egress: /, "")}"`);
  const reasons = meshRows.flatMap(({ reasons }) =>
    [...reasons.matchAll(/`([^`]+)`/g)].map(([, reason = ""]) => reason),
  );
  expect(reasons.length).toBeGreaterThan(35);
  expect(reasons.filter((reason) => !isCounted(reason))).toEqual([]);
});
