/**
 * The stamp is the file that a build writes last, and that entries/ imports as `#build`. It holds a
 * hash of the sources. Modification times would not do, because `npm install` rewrites the lockfile.
 */
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";

/** @type {string} */
export const stampPath = JSON.parse(readFileSync("package.json", "utf8")).imports["#build"];

const sourceFolders = ["entries", "public", "scripts", "src"];
const sourceFiles = [
  "LICENSE",
  "NOTICE.md",
  "docs/reference/privacy.md",
  "index.html",
  "package-lock.json",
  "package.json",
  "tsconfig.json",
  "tsconfig.library.json",
  "village.html",
  "vite.config.ts",
  "vite.lab.config.ts",
];

/** Returns the text of the stamp for the present sources. */
export function computeStamp() {
  const paths = sourceFolders
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) => join(folder, name)),
    )
    .filter((path) => !/\.test\.tsx?$/.test(path))
    .concat(sourceFiles)
    .filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile());
  const hash = createHash("sha256");
  for (const path of paths.sort()) hash.update(path).update(readFileSync(path));
  return `// Built from the sources ${hash.digest("hex")}\n`;
}
