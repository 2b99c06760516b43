/** Checks the features of an installed package that depend on how it was installed. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, type Page } from "@playwright/test";
import { freePort } from "../../support/free-ports.ts";
import { visitAfterBirth } from "./nara-page.ts";
import { type Program, startProgram } from "./program.ts";

export interface InstalledServer extends Program {
  /** The working directory, outside the checkout. */
  readonly folder: string;
  readonly url: string;
}

const plugin = `import { service } from "nara-tab";
  export default service({ name: "hello", setup() { console.log("The plugin runs"); return {}; } });`;

/**
 * Starts the server with a plugin, and with no other setting than `PORT`.
 *
 * @param command what the user types instead of `nara-tab`
 */
export async function startInstalledServer(
  [program = "", ...args]: readonly string[],
  folder: string,
  env = process.env,
): Promise<InstalledServer> {
  writeFileSync(join(folder, "hello.mjs"), plugin);
  const PORT = String(await freePort());
  const server = await startProgram(program, [...args, "--plugin", "hello.mjs"], /Ctrl\+C/, {
    cwd: folder,
    env: { ...env, PORT },
  });
  return { ...server, folder, url: `http://127.0.0.1:${PORT}` };
}

/** Expects the plugin, stored data, a birth, and a card of that nara. Returns the nara's name. */
export async function expectEveryFeature(
  page: Page,
  { folder, url, output }: InstalledServer,
): Promise<string> {
  expect(output()).toContain(`Open ${url}/`);
  expect(output()).toContain("The plugin runs");
  expect(existsSync(join(folder, ".nara/store.db"))).toBe(true);

  const name = await visitAfterBirth(page, url);
  const getCard = (name: string) => page.request.get(`${url}/card/${name}.png`);
  await expect.poll(async () => (await getCard(name)).status()).toBe(200);
  const card = await getCard(name);
  expect(card.headers()["content-type"]).toBe("image/png");
  expect((await card.body()).equals(await (await getCard("nobody")).body())).toBe(false);
  return name;
}

/** Expects that the README's program, which imports the library, prints an event. */
export async function expectReadmeProgram({ folder, url }: InstalledServer): Promise<void> {
  const [, code = ""] = /^```js\n(.*?)^```/ms.exec(readFileSync("README.md", "utf8")) ?? [];
  writeFileSync(join(folder, "readme.js"), code.replace("http://127.0.0.1:8080", url));
  await using reader = await startProgram(process.execPath, ["readme.js"], /\n/, { cwd: folder });
  expect(reader.output()).toMatch(/^\S+ by \S+ \(\S+\), clout /);
}
