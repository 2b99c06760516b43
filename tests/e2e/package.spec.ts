/** Tests the package that `npm pack` creates, installed into an empty folder. */
import { execSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "@playwright/test";
import { addressIsAnnounced } from "./support/announced-address.ts";
import { freePort } from "./support/free-port.ts";
import { navigateTo, neighbours, visitAfterBirth } from "./support/nara-page.ts";
import { listenToPlaza } from "./support/plaza-listener.ts";
import { startProgram } from "./support/program.ts";
import { startServer } from "./support/server.ts";

test.describe.configure({ mode: "default" });

const { version } = JSON.parse(readFileSync("package.json", "utf8"));
const archive = `nara-tab-${version}.tgz`;
/** A folder outside the project, so that Node cannot resolve the project's dependencies. */
let folder: string;

const run = (command: string, cwd = folder): string =>
  execSync(command, { cwd, encoding: "utf8", stdio: "pipe" });

test.beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "nara-package-"));
  run(`npm pack --pack-destination "${folder}"`, ".");
  writeFileSync(join(folder, "package.json"), "{}");
  run(`npm install --prefer-offline --no-audit --no-fund ./${archive}`);
});

test.afterAll(() => rmSync(folder, { recursive: true }));

test("with only PORT set, the installed server delivers a postcard, and exits together with npx", async ({
  page,
  request,
}) => {
  const PORT = String(await freePort());
  const url = `http://127.0.0.1:${PORT}`;
  const spawnOptions = { cwd: folder, env: { ...process.env, PORT } };
  const server = await startProgram("npx", ["--no", "nara-tab"], /Ctrl\+C/, spawnOptions);
  expect(server.output()).toContain(`Open ${url}/`);
  const plaza = await listenToPlaza(`ws://127.0.0.1:${PORT}/mqtt`);
  try {
    await addressIsAnnounced(plaza.messages, await visitAfterBirth(page, url));
    await page.getByRole("link", { name: "Neighbours", exact: true }).click();
    await expect(neighbours(page)).toHaveCount(7, { timeout: 60_000 });
    await navigateTo(page, "Post");
    await page.getByLabel("Message").fill("greetings from one port");
    await page.getByRole("button", { name: "Send" }).click();
    const returned = page.getByRole("list", { name: "Returned postcards" });
    await expect(returned).toContainText("greetings from one port");
    expect((await request.get(`${url}/metrics`)).status()).toBe(404);
    const headers = { Host: "app.example", "X-Forwarded-Proto": "https" };
    const behindProxy = await request.get(url, { headers });
    expect(await behindProxy.text()).toContain('content="https://app.example/');
  } finally {
    await plaza.close();
    await server.stop();
  }
  await expect(request.get(`${url}/healthz`)).rejects.toThrow();
});

test("the program in the tutorial meets the residents of a server", async () => {
  const server = await startServer("--residents", "2");
  const tutorial = readFileSync("docs/tutorials/library.md", "utf8");
  const [, code = ""] = /```js\n(.*?)```/s.exec(tutorial) ?? [];
  writeFileSync(join(folder, "hello.mjs"), code.replace(/http:\/\/[^"]+/, server.url));
  const program = await startProgram(process.execPath, ["hello.mjs"], / is /, { cwd: folder });
  try {
    await expect.poll(() => new Set(program.output().match(/^.* is ONLINE$/gm)).size).toBe(2);
  } finally {
    await program.stop();
    await server.stop();
  }
});

test("the package has its version, can be required, and has correct exports and types", () => {
  expect(run("npx --no -- nara-tab --version").trim()).toBe(version);
  expect(run(`node --print "typeof require('nara-tab').createNara"`).trim()).toBe("function");
  const path = join(folder, archive);
  expect(run(`npx publint run --strict "${path}"`, ".")).toContain("All good");
  expect(run(`npx attw "${path}"`, ".")).toContain("No problems found");
});
