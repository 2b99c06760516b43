import { createRequire } from "node:module";
import { expect, test } from "vitest";
import { chooseDriver } from "./sqlite-file.ts";

test.each([
  ["20.20.2", undefined, "@photostructure/sqlite"],
  ["22.22.3", "3.51.3", "@photostructure/sqlite"],
  ["24.0.0", "3.49.1", "@photostructure/sqlite"],
  ["24.14.1", "3.51.2", "@photostructure/sqlite"],
  ["25.2.0", "3.50.4", "@photostructure/sqlite"],
  ["24.15.0", "3.51.3", "node:sqlite"],
  ["26.10.0", "3.53.0", "node:sqlite"],
  ["30.0.0", "3.100.0", "node:sqlite"],
])("Node %s with SQLite %s uses %s", (node, sqlite, driver) => {
  expect(chooseDriver({ node, sqlite })).toBe(driver);
});

test("the package's own SQLite has the fix for concurrent checkpoints", () => {
  const { DatabaseSync } = createRequire(import.meta.url)("@photostructure/sqlite");
  const { sqlite } = new DatabaseSync(":memory:")
    .prepare("SELECT sqlite_version() AS sqlite")
    .get();
  expect(chooseDriver({ node: "24.0.0", sqlite })).toBe("node:sqlite");
});
