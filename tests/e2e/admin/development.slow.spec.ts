/** How `npm run dev` applies edits (CONTRIBUTING.md). */
import { appendFileSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, type Page } from "@playwright/test";
import { freePort } from "../../support/free-ports.ts";
import { createDevelopmentServer } from "../support/development-server.ts";
import { expectOwnName, naraNameOn } from "../support/nara-page.ts";
import { test } from "../support/test.ts";
import { evaluateAll } from "../support/waiting-reads.ts";

const neighboursOn = (page: Page) =>
  evaluateAll(page.locator("[data-name]"), (all) => all.map(({ dataset }) => dataset.name));

test("one URL serves a nara, which survives edits to the page, the worker and the server", async ({
  page,
}) => {
  test.slow();
  await using server = createDevelopmentServer();
  const { folder, output } = server;
  const append = (file: string, code: string): void => appendFileSync(join(folder, file), code);
  const port = String(await freePort());
  const start = () => server.start("--port", port, "--residents", "1", "--plugin", "plugin.js");
  append("plugin.js", "export default [];");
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
    await server.stop();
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
