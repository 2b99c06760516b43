import { execSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";

test.for(["README.md", "docs/how-to/installing.md", "docs/tutorials/library.md"])(
  "%s adds a line to an .npmrc that lacks its last newline",
  (document) => {
    const cwd = mkdtempSync(join(tmpdir(), "nara-npmrc-"));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    const file = join(cwd, ".npmrc");
    writeFileSync(file, "save-exact=true");
    const [command = ""] =
      /^(?=.*\.npmrc).*allow-git=root.*$/m.exec(readFileSync(document, "utf8")) ?? [];
    execSync(command, { cwd });
    expect(readFileSync(file, "utf8")).toBe("save-exact=true\nallow-git=root\n");
  },
);
