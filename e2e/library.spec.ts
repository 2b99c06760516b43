/** The nara as a library: the program in docs/tutorials/library.md, with the installed package. */
import { execFileSync, spawn } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "@playwright/test";
import { startServer } from "./support/server.ts";

/** The library needs them, and Node 20 has them only with these options. */
const asInNode22 = [
  "--experimental-websocket",
  ...["--import", "data:text/javascript,globalThis.navigator ||= {}"],
];

test("the program in the docs meets the residents of a server", async () => {
  const project = test.info().outputPath("project");
  const npm = (...arguments_: readonly string[]) =>
    execFileSync("npm", arguments_, { encoding: "utf8" }).trim();
  npm("run", "build:library");
  const { filename } = JSON.parse(
    npm("pack", "./dist/library", "--json", "--pack-destination", test.info().outputDir),
  )[0];
  npm("init", "--yes", "--prefix", project);
  npm("install", "--offline", "--prefix", project, join(test.info().outputDir, filename));

  const server = await startServer("--residents", "2");
  const [, program = ""] =
    /```js\n(.*?)```/s.exec(readFileSync("docs/tutorials/library.md", "utf8")) ?? [];
  const address = /http:\/\/[^"]+/;
  expect(program).toMatch(address);
  writeFileSync(join(project, "program.mjs"), program.replace(address, server.url));
  const running = spawn(process.execPath, [...asInNode22, "program.mjs"], {
    cwd: project,
    stdio: ["ignore", "pipe", "inherit"],
  });
  try {
    let printed = "";
    running.stdout.setEncoding("utf8").on("data", (text) => {
      printed += text;
    });
    await expect.poll(() => new Set(printed.match(/^.* is ONLINE$/gm)).size).toBe(2);
  } finally {
    running.kill();
    await server.stop();
  }
});
