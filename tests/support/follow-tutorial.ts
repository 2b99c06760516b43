/**
 * Applies the code blocks of a tutorial to a folder. A block is applied if its first line is a
 * comment with a path. A `diff` block patches that file, and any other block creates it.
 */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

/** Applies the tutorial, and returns the paths of the existing files that it has patched. */
export function followTutorial(tutorial: string, folder: string): readonly string[] {
  const changed = new Set<string>();
  const blocks = tutorial.matchAll(/^```(\w+)\n\/\/ (src\/\S+)\n(.*?)^```/gms);
  for (const [, language, path = "", code = ""] of blocks) {
    const file = join(folder, path);
    mkdirSync(dirname(file), { recursive: true });
    if (language !== "diff") {
      writeFileSync(file, code, { flag: "wx" });
      continue;
    }
    const before = code.replace(/^\+.*\n/gm, "").replace(/^ /gm, "");
    const after = code.replace(/^[+ ]/gm, "");
    const around = readFileSync(file, "utf8").split(before);
    if (around.length !== 2) throw new Error(`${path} must contain this once: ${before}`);
    writeFileSync(file, around.join(after));
    changed.add(path);
  }
  return [...changed];
}
