/** Finds out which code a module loads, by following its imports. */
import { readFileSync } from "node:fs";
import { importsOf, targetOf } from "../import-rules.ts";

/**
 * Returns the files and packages that the given modules load, including those loaded on demand.
 * @param entries source files or built chunks, as paths from the repository root
 */
export function codeLoadedBy(...entries: readonly string[]) {
  const [files, packages] = [new Set(entries), new Set<string>()];
  let lines = 0;
  for (const file of files) {
    const text = readFileSync(file, "utf8");
    lines += text.split("\n").length - 1;
    for (const { specifier, typeOnly } of importsOf(text)) {
      if (typeOnly) continue;
      if (!specifier.startsWith(".")) packages.add(specifier);
      else if (/\.[jt]s$/.test(specifier)) files.add(targetOf(file, specifier));
    }
  }
  return { files: [...files], packages: [...packages], lines };
}
