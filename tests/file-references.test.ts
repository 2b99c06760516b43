/** Checks the file names in comments and documents. `npm run check:links` checks only links. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";

const folders = ["bench", "docs", "entries", "examples", "public", "scripts", "src", "tests"];
/** The changelog names files of the past, and tutorials name those that the reader creates. */
const unchecked = /^CHANGELOG|^docs\/(tutorials|how-to\/adding-a-service)|node_modules/;

const paths = [
  ...readdirSync("."),
  ...folders.flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: "utf8" }).map(
      (path) => `${folder}/${path.replaceAll("\\", "/")}`,
    ),
  ),
];

/** A name may omit leading folders: `fold.ts` and `life/fold.ts` both stand for their full path. */
const knownNames = new Set(
  paths.flatMap((path) => path.split("/").map((_, index, parts) => parts.slice(index).join("/"))),
);

/** Matches a whole name, but neither the end of a glob nor a relative import in an example. */
const fileName = /(?<=^|[\s(`[])\w[\w./-]*\.(?:tsx?|mjs|css|md)\b/gm;
const comment = /^\s*\/?\*.*|(?<=^|\s)\/[/*] .*/gm;

function findMissingNames(path: string): readonly string[] {
  const text = readFileSync(path, "utf8");
  const prose = path.endsWith(".md") ? text : (text.match(comment) ?? []).join("\n");
  return (prose.match(fileName) ?? []).filter((name) => !knownNames.has(name));
}

test("every file that a comment or a document names exists", () => {
  const missing = paths
    .filter((path) => /\.(tsx?|mjs|css|md)$/.test(path))
    .filter((path) => !unchecked.test(path))
    .flatMap((path) => findMissingNames(path).map((name) => `${path} names ${name}`));
  expect(missing).toEqual([]);
});
