/** Checks the features of an installed package that depend on how it was installed. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, type Page } from "@playwright/test";
import { visitAfterBirth } from "./nara-page.ts";
import { startProgram } from "./program.ts";

export interface Installation {
  /** The working directory, outside the checkout. */
  readonly folder: string;
  /** What the user types instead of `nara-tab`. */
  readonly command: readonly string[];
  readonly hasLibrary: boolean;
}

const plugin = `import { service } from "nara-tab";
  export default service({ name: "hello", setup() { console.log("The plugin runs"); return {}; } });`;

/** Expects a birth, a card of that nara, a plugin, stored data, and the README's program. */
export async function expectEveryFeature(
  page: Page,
  { folder, command: [program = "", ...args], hasLibrary }: Installation,
): Promise<void> {
  writeFileSync(join(folder, "hello.mjs"), plugin);
  const options = ["--port", "0", "--plaza-tcp", "off", "--plugin", "hello.mjs"];
  const ready = /Open (http:\S+)\/.*Ctrl\+C/s;
  await using server = await startProgram(program, [...args, ...options], ready, { cwd: folder });
  const [, url = ""] = server.readyMatch;
  expect(server.output()).toContain("The plugin runs");
  expect(existsSync(join(folder, ".nara/store.db"))).toBe(true);

  const name = await visitAfterBirth(page, url);
  const getCard = (name: string) => page.request.get(`${url}/card/${name}.png`);
  await expect.poll(async () => (await getCard(name)).status()).toBe(200);
  const card = await getCard(name);
  expect(card.headers()["content-type"]).toBe("image/png");
  expect((await card.body()).equals(await (await getCard("nobody")).body())).toBe(false);

  if (!hasLibrary) return;
  const [, code = ""] = /^```js\n(.*?)^```/ms.exec(readFileSync("README.md", "utf8")) ?? [];
  writeFileSync(join(folder, "readme.js"), code.replace("http://127.0.0.1:8080", url));
  await using reader = await startProgram(process.execPath, ["readme.js"], /\n/, { cwd: folder });
  expect(reader.output()).toMatch(/^\S+ by \S+ \(\S+\), clout /);
}
