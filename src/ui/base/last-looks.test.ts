import { expect, test } from "vitest";
import { openBrowser } from "../testing/memory-page-values.ts";
import { readLastLooks } from "./last-looks.ts";

const pageThatStores = (text: string) => ({ ...openBrowser(), read: () => text });

test("stored looks are read, and damaged ones are ignored", () => {
  const looks = { name: "alice", aura: { primary: "#112233", secondary: "#445566" } };
  expect(readLastLooks(pageThatStores(JSON.stringify(looks)))).toEqual(looks);
  for (const damaged of ["{", "null", "{}", '{"name":"alice","aura":{"primary":1}}']) {
    expect(readLastLooks(pageThatStores(damaged))).toBeUndefined();
  }
});
