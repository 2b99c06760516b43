import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { usage } from "../../relay/options/given-options.ts";
import type { OptionRow } from "../../relay/options/option-row.ts";
import { describeCommands } from "../admin/command-line.ts";
import { helpText, optionGroups } from "./help.ts";
import { type OptionName, optionTable } from "./option-table.ts";

test("the help describes every option once, within 80 columns", () => {
  expect(Object.values(optionGroups).flat().sort()).toEqual(Object.keys(optionTable).sort());
  const unwrapped = helpText().replaceAll(/\s+/g, " ");
  for (const [name, row] of Object.entries(optionTable))
    expect(unwrapped).toContain(`${usage(name, row)} ${row.help}`);
  expect(unwrapped).toContain("(default: 8080)");
  expect(`${helpText()}\n${describeCommands()}`).not.toMatch(/.{81}/);
});

test("the reference is up to date (to regenerate it: npx vitest run options/help --update)", async () => {
  const toRow = (name: OptionName): string => {
    const row: OptionRow = optionTable[name];
    const cells = [`\`${usage(name, row)}\``, row.help, row.defaultValue ?? ""];
    return `| ${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |\n`;
  };
  const sections = Object.entries(optionGroups).map(
    ([title, names]) =>
      `## ${title}\n\n| Option | Meaning | Default |\n|---|---|---|\n${names.map(toRow).join("")}`,
  );
  const path = "../../../docs/reference/options.md";
  const [introduction] = readFileSync(new URL(path, import.meta.url), "utf8").split("\n## ");
  await expect([introduction, ...sections].join("\n")).toMatchFileSnapshot(path);
});
