import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { createPageStorage } from "../browser/page-storage.ts";
import { createInMemoryPageStorage } from "../testing/in-memory-page-storage.ts";
import { sampleView } from "../testing/sample-view.ts";
import { readLastAppearance } from "./last-appearance.ts";

const pageThatStores = (text: string) => ({ ...createInMemoryPageStorage(), read: () => text });

test("the stored appearance of the user's nara is read, and ignored if it is corrupt", () => {
  const { name, id, aura, personality } = sampleView(1, 1e12).me;
  const appearance = { name, id, aura, personality };
  expect(readLastAppearance(pageThatStores(JSON.stringify(appearance)))).toEqual(appearance);
  for (const damaged of ["{", "null", "{}", '{"name":"alice","aura":{"primary":1}}']) {
    expect(readLastAppearance(pageThatStores(damaged))).toBeUndefined();
  }
});

test("the local storage of an earlier build loads", () => {
  const file = new URL("../../../tests/fixtures/browser/local-storage.json", import.meta.url);
  const stored = JSON.parse(readFileSync(file, "utf8"));
  const pageStorage = createPageStorage({
    localStorage: { getItem: (key) => stored[key] ?? null, setItem() {}, removeItem() {} },
  });
  expect(readLastAppearance(pageStorage)?.name).toBe("ana-fern");
});
