import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { createPageStorage } from "./page-storage.ts";
import { upgradeLetterDraft } from "./upgrade.ts";

const anaToBen = {
  naraId: "99RLiUWygdjhLz9bHfAWfVMqwYaK7Uu9L8JqFAmWF6fA",
  friendKey: "GEHn1tpWgSYH/Y5+2R5Px3Tibp1NMfQiuoFtwM3N7X0=",
};

function openStorage() {
  const fixture = readFileSync("tests/fixtures/v0/browser/local-storage.json", "utf8");
  const stored = new Map(Object.entries<string>(JSON.parse(fixture)));
  return createPageStorage({
    localStorage: {
      getItem: (key) => stored.get(key) ?? null,
      setItem: (key, text) => stored.set(key, text),
      removeItem: (key) => stored.delete(key),
    },
  });
}

test("a draft of version 0 survives a full storage, and does not return once it is sent", () => {
  const storage = openStorage();
  const write: typeof storage.write = (name, text) => !text && storage.write(name, text);
  expect(upgradeLetterDraft({ ...storage, write }, "draft", anaToBen)).toBe("See you");
  upgradeLetterDraft(storage, "draft", anaToBen);
  expect(storage.read("draft")).toBe("See you");

  storage.write("draft", undefined);
  upgradeLetterDraft(storage, "draft", anaToBen);
  expect(storage.read("draft")).toBeUndefined();
});

test("a draft of version 0 does not replace a newer one", () => {
  const storage = openStorage();
  storage.write("draft", "Hello");
  upgradeLetterDraft(storage, "draft", anaToBen);
  expect(storage.read("draft")).toBe("Hello");
});
