/** A backup holds private keys, so it must reach neither the repository nor the image. */
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";

test("the guides write backups outside the source directory", () => {
  const guides = readdirSync("docs/how-to").map((name) =>
    readFileSync(`docs/how-to/${name}`, "utf8"),
  );
  const paths = [...guides.join().matchAll(/ export - > ([^\s)]+)/g)].map(([, path]) => path);
  expect(paths).not.toEqual([]);
  expect(paths.filter((path) => !path?.startsWith("~/"))).toEqual([]);
});

test("Git ignores a backup that is written there nevertheless", () => {
  const names = ["backup.gz", "backup.new", "nara.new", "nara.gz", "nara.gz.incomplete"];
  const ignored = execFileSync("git", ["check-ignore", ...names], { encoding: "utf8" });
  expect(ignored.trim().split("\n")).toEqual(names);
});

test("the image's build gets only listed sources", () => {
  const [first, ...exceptions] = readFileSync(".dockerignore", "utf8").match(/^[^#\s].*/gm) ?? [];
  expect(first).toBe("*");
  for (const line of exceptions) {
    expect(line).toMatch(/^![\w./-]+$/);
    execFileSync("git", ["ls-files", "--error-unmatch", line.slice(1)]);
  }
});
