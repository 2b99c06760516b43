import { resolve } from "node:path";
import { isFileServingAllowed, resolveConfig } from "vite";
import { expect, test } from "vitest";
import { defaultDataDir } from "../src/server/options/option-table.ts";

test("the development server serves sources, but not the souls of the residents", async () => {
  const config = await resolveConfig({ logLevel: "silent" }, "serve");
  expect(isFileServingAllowed(config, resolve("src/ui/app/main.tsx"))).toBe(true);
  expect(isFileServingAllowed(config, resolve(defaultDataDir, "souls"))).toBe(false);
  expect(isFileServingAllowed(config, resolve("any-folder/store.db"))).toBe(false);
});
