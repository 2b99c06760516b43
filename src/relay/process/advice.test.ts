import { resolve } from "node:path";
import { expect, test } from "vitest";
import { findLauncher } from "./advice.ts";

const inScript = (event: string, manager: string, packageName = "nara-tab") => ({
  npm_lifecycle_event: event,
  npm_config_user_agent: `${manager}/11.0.0 node/v24.0.0`,
  npm_package_name: packageName,
});

test.each([
  ["npm start --", inScript("start", "npm")],
  ["pnpm start", inScript("start", "pnpm")],
  ["npm run dev --", inScript("dev", "npm")],
  ["npx --offline nara-tab", inScript("npx", "npm")],
  ["nara-tab", { PATH: resolve(".") }],
  ["node nara-tab", { PATH: resolve("elsewhere") }],
  ["node nara-tab", { ...inScript("start", "npm", "my-site"), PATH: resolve(".") }],
])("the launcher is %s in %o", (launcher, environment) => {
  expect(findLauncher(environment, resolve("nara-tab"))).toBe(launcher);
});

test("after npx with a Git URL, the launcher is the cached file, because the name is not on npm", () => {
  const script = resolve("../.npm/_npx/1f2e/node_modules/.bin/nara-tab");
  expect(findLauncher(inScript("npx", "npm"), script)).toMatch(/^node .*_npx/);
});
