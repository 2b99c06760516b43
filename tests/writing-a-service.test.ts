/** Checks that docs/writing-a-service.md matches the code. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";

const read = (path: string): string =>
  readFileSync(fileURLToPath(new URL(`../${path}`, import.meta.url)), "utf8");

const folder = "src/nara/services/rock-paper-scissors/";
const page = read("docs/writing-a-service.md");
const excerpts = [...page.matchAll(/^```ts\n\/\/ (\S+)\n(.*?)^```$/gms)].map(
  ([, file = "", code = ""]) => ({ path: file.includes("/") ? file : folder + file, code }),
);

test("every code excerpt is in the file that it names", () => {
  expect(excerpts.length).toBe(page.split("```ts\n").length - 1);
  expect(excerpts.length).toBeGreaterThan(10);
  const outdated = excerpts.filter(({ path, code }) =>
    code.split(/\n\n/).some((part) => !read(path).includes(part.trimEnd())),
  );
  expect(outdated).toEqual([]);
});

test("all files and drop reasons on the page exist", () => {
  const links = [...page.matchAll(/\]\(([^)]+)\)/g)].map(([, target = ""]) => target);
  expect(links.length).toBeGreaterThan(10);
  const exists = (target: string): boolean =>
    existsSync(new URL(target, new URL("../docs/", import.meta.url)));
  expect(links.filter((target) => !exists(target))).toEqual([]);
  const reasons = [...page.matchAll(/counted `([^/]*?)`[;.]? ?\|/g)].flatMap(([, said = ""]) =>
    said.split("`, `"),
  );
  expect(reasons).toContain("broken_seal");
  for (const reason of reasons) expect(read("src/nara/base/drops.ts")).toContain(`"${reason}"`);
});

test("all names and files in backticks exist", () => {
  const prose = page.replaceAll(/^```.*?^```$/gms, "");
  const said = [...prose.matchAll(/`([^`]+)`/g)]
    .map(([, text = ""]) => text.split(/[\s(]/)[0] ?? "")
    .filter((name) => !["npm", "npx", "Date", "setTimeout"].includes(name));
  expect(said.length).toBeGreaterThan(50);
  const files = readdirSync("src/nara", { recursive: true, encoding: "utf8" });
  const sources = files.filter((file) => file.endsWith(".ts"));
  const words = new Set(sources.flatMap((file) => read(`src/nara/${file}`).match(/[\w-]+/g)));
  const exists = (name: string): boolean =>
    /\/|\.ts$/.test(name)
      ? existsSync(name) || files.some((file) => file.endsWith(name))
      : words.has(name.split(".").at(-1) ?? "");
  expect(said.filter((name) => !exists(name))).toEqual([]);
});

test("the example is as long as the page says", () => {
  const files = readdirSync(folder).filter((file) => !file.endsWith(".test.ts"));
  const code = files.map((file) => read(folder + file)).join("");
  const saidLines = Number(page.match(/about (\d+) lines/)?.[1]);
  expect(Math.abs(code.split("\n").length - saidLines)).toBeLessThan(10);
  expect((code + read("src/nara/base/hands.ts")).split("\n").length).toBeLessThan(240);
});
