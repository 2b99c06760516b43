/** `npm run dev`, in a copy of the sources that has never been built (CONTRIBUTING.md). */
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { expect, type Page } from "@playwright/test";
import { freePort } from "../support/free-port.ts";
import { expectOwnName, naraNameOn } from "../support/nara-page.ts";
import { type Program, startProgram } from "../support/program.ts";
import { test } from "../support/test.ts";
import { evaluateAll } from "../support/waiting-reads.ts";

const sources = [
  "entries",
  "src",
  "scripts",
  "public",
  "index.html",
  "village.html",
  "vite.config.ts",
];
const manifests = ["package.json", "package-lock.json", "tsconfig.json"];

let folder: string;
let program: Program | undefined;

test.beforeEach(() => {
  // The copy finds its dependencies in a parent folder. Vite would not watch it in test-results/.
  folder = mkdtempSync(join("dist", "a checkout "));
  for (const name of [...sources, ...manifests])
    cpSync(name, join(folder, name), { recursive: true });
});

test.afterEach(async () => {
  await program?.stop();
  rmSync(folder, { recursive: true });
});

const output = (): string => program?.output() ?? "";
const append = (file: string, code: string): void => appendFileSync(join(folder, file), code);

const neighboursOn = (page: Page) =>
  evaluateAll(page.locator("[data-name]"), (all) => all.map(({ dataset }) => dataset.name));

test("other websites cannot write to the terminal, open the editor or read sources", async ({
  request,
}) => {
  const port = String(await freePort());
  const args = ["scripts/dev/main.mjs", "--port", port, "--plaza-tcp", "off", "--residents", "0"];
  program = await startProgram(process.execPath, args, /Ctrl\+C/, { cwd: folder });
  const [url = ""] = output().match(/\w+:\/\/\S+/) ?? [];
  const otherPort = { origin: "http://localhost:1" };
  const foreign = [
    otherPort,
    { origin: "null" },
    { referer: "http://evil.example/" },
    { "sec-fetch-site": "same-site" },
    {},
  ];
  const own = [
    { "sec-fetch-site": "same-origin" },
    { origin: new URL(url).origin },
    { referer: url },
  ];
  for (const path of ["@worker-error", "__open-in-editor", "__OPEN-in-editor/x"]) {
    const statusWith = async (headers: Record<string, string>) =>
      (await request.post(url + path, { headers })).status();
    for (const headers of foreign) expect(await statusWith(headers), path).toBe(403);
    for (const headers of own) expect(await statusWith(headers), path).not.toBe(403);
  }
  const source = await request.get(`${url}src/shared/build-id.ts`, { headers: otherPort });
  expect(source.headers()).not.toHaveProperty("access-control-allow-origin");
});

test("one URL serves a nara, which survives edits to the page, the worker and the server", async ({
  page,
}) => {
  test.slow();
  const options = ["--port", String(await freePort()), "--plaza-tcp", "off", "--residents", "1"];
  append("plugin.js", "export default [];");
  const start = async () => {
    const args = ["scripts/dev/main.mjs", ...options, "--plugin", "plugin.js"];
    program = await startProgram(process.execPath, args, /Ctrl\+C/, { cwd: folder });
  };
  await start();
  const [url = "", ...otherUrls] = output().match(/\w+:\/\/\S+/g) ?? [];
  expect(otherUrls).toEqual([]);
  // Show what an edited service broadcasts from its worker.
  await page.addInitScript(() => {
    new BroadcastChannel("edits").onmessage = ({ data }) =>
      document.documentElement.setAttribute("data-edit", data);
  });
  await page.goto(url);
  // The first visit compiles the whole app, which can outlast an assertion's timeout.
  await page.locator("[data-me]").first().waitFor();
  const name = await naraNameOn(page);
  const [resident] = await neighboursOn(page);

  await test.step("a style is replaced without a reload", async () => {
    await page.evaluate(() => document.body.setAttribute("data-loaded-before", ""));
    append("src/ui/app/main.css", "body[data-loaded-before] { order: 7; }");
    await expect(page.locator("body")).toHaveCSS("order", "7");
  });

  await test.step("a service is replaced in the worker and in the residents", async () => {
    append(
      "src/nara/services/service-list.ts",
      `new BroadcastChannel("edits").postMessage(globalThis.constructor.name);
      console.log("an edited service");`,
    );
    await expect(page.locator("html")).toHaveAttribute("data-edit", "SharedWorkerGlobalScope");
    await expect.poll(output).toContain("an edited service");
    await expectOwnName(page, name);
  });

  await test.step("the server outlasts a syntax error, and restarts once it is fixed", async () => {
    const file = join(folder, "src/server/launch.ts");
    const code = readFileSync(file, "utf8");
    writeFileSync(file, `${code} console.log(`);
    await expect.poll(output).toContain("launch.ts");
    await expect(await page.request.get(`${url}healthz`)).toBeOK();
    writeFileSync(file, `${code} console.log("an edited server");`);
    await expect.poll(output).toContain("an edited server");
  });

  await test.step("a plugin is reloaded", async () => {
    append("plugin.js", 'console.log("an edited plugin");');
    await expect.poll(output).toContain("an edited plugin");
  });

  await test.step("the embed's script is rebuilt", async () => {
    append("src/ui/embed/loader.ts", 'console.log("an edited embed");');
    const script = async () => (await page.request.get(`${url}embed.js`)).text();
    await expect.poll(script).toContain("an edited embed");
  });

  await test.step("the previews find their scripts", async () => {
    for (const preview of ["dreams", "scenes"]) {
      const html = await (await page.request.get(url + preview)).text();
      const [, script = "missing.tsx"] = /src="([^"]+\.tsx)/.exec(html) ?? [];
      await expect(await page.request.get(new URL(script, url).href)).toBeOK();
    }
  });

  await test.step("a restart keeps the nara and the server's data", async () => {
    await page.goto("about:blank");
    await program?.stop();
    await start();
    await page.goto(url);
    await page.locator("[data-me]").first().waitFor();
    await expectOwnName(page, name);
    expect(await neighboursOn(page)).toContain(resident);
    expect(existsSync(join(folder, ".nara/dev/store.db"))).toBe(true);
  });

  await test.step("an error in the worker is printed with its source", async () => {
    append("src/worker/host/browser-runtime.ts", "mistyped();");
    await expect.poll(output).toMatch(/mistyped is not defined\s+at .*browser-runtime/);
  });
});
