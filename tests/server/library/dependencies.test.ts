import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { buildFolder } from "../support/server.ts";

test("every package that the library for bundlers imports is installed with it", () => {
  const { dependencies } = JSON.parse(readFileSync("package.json", "utf8"));
  const code = readFileSync(join(buildFolder, "library/index.js"), "utf8");
  const imported = [...code.matchAll(/^import .*"((?:@[\w-]+\/)?[\w.-]*\w)(?:\/.*)?";$/gm)];
  expect(imported.length).toBeGreaterThan(0);
  expect(imported.map(([, name = ""]) => name).filter((name) => !(name in dependencies))).toEqual(
    [],
  );
});
