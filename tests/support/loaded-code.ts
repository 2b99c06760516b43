/** Finds out which code a module loads, by following its imports. */
import { readFileSync } from "node:fs";
import { cruise, type ICruiseOptions, type ICruiseResult } from "dependency-cruiser";

/**
 * Returns the import graph of some files or folders, without the imports of packages.
 *
 * @param entries paths from the repository root, or else from `options.baseDir`
 */
export async function readImports(
  entries: string[],
  options: ICruiseOptions = {},
): Promise<ICruiseResult> {
  const { output } = await cruise(
    entries,
    {
      doNotFollow: "node_modules",
      moduleSystems: ["es6"],
      skipAnalysisNotInRules: true,
      ...options,
    },
    { exportsFields: ["exports"], conditionNames: ["import", "default"] },
  );
  if (typeof output === "string") throw new Error(output);
  return output;
}

/**
 * Returns the files and packages that a module loads, including those loaded on demand.
 *
 * @param entry a source file or a built chunk, as a path from the repository root
 */
export async function codeLoadedBy(entry: string) {
  const { modules } = await readImports([entry]);
  const files = modules
    .map(({ source }) => source)
    .filter((path) => /^(src|dist)\/.*\.[jt]s$/.test(path));
  const specifiers = modules.flatMap(({ dependencies }) =>
    dependencies.map(({ module }) => module),
  );
  return {
    files,
    packages: [...new Set(specifiers.filter((specifier) => !specifier.startsWith(".")))],
    lines: files.reduce((sum, file) => sum + readFileSync(file, "utf8").split("\n").length - 1, 0),
  };
}
