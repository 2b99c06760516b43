import { mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, sep } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { importRules, testCode } from "./import-rules.ts";
import { readImports } from "./support/loaded-code.ts";

const productionFiles = readdirSync("src", { recursive: true, encoding: "utf8" })
  .map((path) => `src/${path.replaceAll(sep, "/")}`)
  .filter(
    (path) => /(?<!\.d)\.tsx?$/.test(path) && !testCode.some((pattern) => path.match(pattern)),
  );

async function findViolations(entries: string[], baseDir = process.cwd()): Promise<string[]> {
  const { summary } = await readImports(entries, {
    baseDir,
    tsPreCompilationDeps: true,
    validate: true,
    ruleSet: { forbidden: importRules },
  });
  return summary.violations.map(({ from, to, rule }) => `${from} → ${to}: ${rule.name}`);
}

/** Checks a project that consists of these imports, each given as [file, statement, imported file]. */
function findViolationsOf(
  ...imports: readonly (readonly [string, string, string])[]
): Promise<string[]> {
  const root = realpathSync(mkdtempSync(join(tmpdir(), "nara-imports-")));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const append = (file: string, text: string): void => {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), text, { flag: "a" });
  };
  for (const [file, statement, target] of imports) {
    const isFile = target.endsWith(".ts");
    if (isFile) append(target, "");
    const toRoot = isFile ? "../".repeat(file.split("/").length - 1) : "";
    append(file, `${statement} { A } from "${toRoot}${target}";\n`);
  }
  return findViolations(
    imports.map(([file]) => file),
    root,
  );
}

test("every source file obeys the import rules", async () => {
  expect(productionFiles).toContain("src/nara/nara.ts");
  const protocolTests = ["tests/vectors", "tests/sim", "tests/specification"];
  expect(await findViolations([...productionFiles, ...protocolTests])).toEqual([]);
});

test("an import against a rule is reported with that rule", async () => {
  const cases = [
    ["src/nara/a.ts", "import", "node:path", "pure libraries"],
    ["src/nara/a.ts", "import type", "src/app/b.ts", "layers below"],
    ["src/nara/a.ts", "import type", "src/locales/b.ts", "pure libraries"],
    ["src/nara/base/a.ts", "import", "src/nara/nara.ts", "layers below"],
    ["src/nara/unlisted/a.ts", "import", "src/nara/base/b.ts", "is listed"],
    ["src/nara/a.ts", "import", "src/nara/testing/b.ts", "test code"],
    ["src/adapters/a.ts", "import", "src/relay/b.ts", "layers below"],
    ["src/locales/a.ts", "import type", "src/lab/contract/b.ts", "layers below"],
    ["src/relay/a.ts", "import type", "src/nara/nara.ts", "wire formats"],
    ["src/worker/a.ts", "import", "node:fs", "does not use Node"],
    ["src/ui/app/a.ts", "import", "src/nara/nara.ts", "bundles no nara"],
    ["src/ui/features/post/a.ts", "import", "src/ui/features/chess/b.ts", "layers below"],
    ["src/ui/features/chess/a.ts", "import", "src/ui/features/home/b.ts", "layers below"],
    ["src/ui/features/scene/a.ts", "import", "src/shared/display-name.ts", "NaraNames"],
    ["tests/sim/a.ts", "import", "src/app/b.ts", "without the app"],
  ] as const;
  const found = await findViolationsOf(
    ...cases.map(([file, statement, target]) => [file, statement, target] as const),
  );
  for (const [file, , target, rule] of cases)
    expect(found).toContainEqual(
      expect.stringMatching(`^${file} → ${target.replace("node:", "")}: .*${rule}`),
    );
});

test("Home may import an unlisted feature, and the nara's types", async () => {
  const home = "src/ui/features/home/a.ts";
  expect(
    await findViolationsOf(
      [home, "import", "src/ui/features/chess/b.ts"],
      [home, "import type", "src/nara/nara.ts"],
    ),
  ).toEqual([]);
});

test("cycles between files and between folders are detected, also through re-exports and types", async () => {
  const [a, b] = ["src/app/services/a/a.ts", "src/app/services/b/b.ts"];
  const found = (await findViolationsOf([a, "export", b], [b, "import type", a])).join();
  expect(found).toContain("files form no cycle");
  expect(found).toContain("folders form no cycle");
});
