/** Runs the documented ways to install, as they are written, with each supported version of npm. */
import { mkdirSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import { delimiter, join } from "node:path";
import { expect } from "@playwright/test";
import { freePort } from "../../support/free-ports.ts";
import {
  expectEveryFeature,
  expectReadmeProgram,
  startInstalledServer,
} from "../support/documented-features.ts";
import {
  commandsAfter,
  commitInto,
  commitWithSharedBuild,
  createProject,
  installWith,
  npmEnv,
  packInto,
  runIn,
  version,
} from "../support/installed-package.ts";
import { test } from "../support/test.ts";

test.describe.configure({ mode: "default", timeout: 900_000 });

const guide = "docs/how-to/installing.md";
/** The command that starts the server in a project. */
const inProject = commandsAfter(guide, "## In a project").at(-1)?.split(" ") ?? [];
const sources = {
  "Git URL": commitWithSharedBuild,
  tarball: (folder: string) => `file:${packInto(folder)}`,
};

for (const major of [10, 11, 12])
  test.describe(`npm ${major}`, () => {
    let tools: string;
    let folder: string;
    let env: NodeJS.ProcessEnv;

    test.beforeAll(() => {
      tools = createProject();
      runIn(tools, `npm install npm@${major}`);
    });
    test.afterAll(() => rmSync(tools, { recursive: true }));

    test.beforeEach(() => {
      folder = createProject();
      const prefix = join(folder, "global");
      mkdirSync(join(prefix, "lib"), { recursive: true });
      const PATH = [join(tools, "node_modules/.bin"), join(prefix, "bin"), process.env.PATH];
      // `yes` answers the prompt of npx.
      env = {
        ...npmEnv,
        PATH: PATH.join(delimiter),
        npm_config_prefix: prefix,
        npm_config_yes: "true",
      };
      expect(runIn(folder, "npm --version", env)).toMatch(new RegExp(`^${major}\\.`));
    });
    test.afterEach(() => rmSync(folder, { recursive: true }));

    const install = (heading: string, source: string): string[] =>
      installWith(
        commandsAfter(guide, heading).map((command) => command.replace("SOURCE", source)),
        folder,
        env,
      );

    for (const [name, createSource] of Object.entries(sources)) {
      test(`a project installs a ${name}, and again with npm ci`, async ({ page }) => {
        const launcher = install("## In a project", createSource(folder));
        runIn(folder, "npm ci", env);
        await using server = await startInstalledServer(launcher, folder, env);
        await expectEveryFeature(page, server);
        await expectReadmeProgram(server);
      });

      for (const heading of ["Globally", "Try the server once"])
        test(`"${heading}" works with a ${name}`, async ({ page }) => {
          const launcher = install(`## ${heading}`, createSource(folder));
          await using server = await startInstalledServer(launcher, folder, env);
          await expectEveryFeature(page, server);
        });
    }

    test("the tutorial builds the package from a checkout's Git URL", async ({ page }) => {
      commitInto(folder);
      const commands = commandsAfter("docs/tutorials/library.md", "## 1. Create a project");
      runIn(join(folder, "repository"), ["set -e", ...commands].join("\n"), env);
      await using server = await startInstalledServer(inProject, join(folder, "my-bot"), env);
      await expectEveryFeature(page, server);
      await expectReadmeProgram(server);
    });

    test("the systemd guide installs the tarball", () => {
      packInto(folder);
      const commands = commandsAfter("docs/how-to/hosting.md", "## Deploy with systemd");
      const command = commands.find((command) => command.startsWith("npm ")) ?? "";
      runIn(folder, command.replace("/usr/local", "local"), env);
      expect(runIn(folder, "local/bin/nara-tab --version").trim()).toBe(version);
    });

    test("after a failed install, the next command does not ask the registry", async () => {
      const requests: unknown[] = [];
      const port = await freePort();
      await using _registry = createServer(({ url }, response) => {
        requests.push(url);
        response.writeHead(404).end();
      }).listen(port, "127.0.0.1");
      const start = ([program = "", ...args]: string[]) =>
        startInstalledServer(
          [program, `--registry=http://127.0.0.1:${port}`, ...args],
          folder,
          env,
        );
      await expect(start(inProject)).rejects.toThrow("ENOTCACHED");
      expect(requests).not.toContain("/nara-tab");
      await expect(start(["npx", "nara-tab"])).rejects.toThrow("E404");
      expect(requests).toContain("/nara-tab");
    });
  });
