import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { expect } from "@playwright/test";
import {
  expectEveryFeature,
  expectReadmeProgram,
  startInstalledServer,
} from "../support/documented-features.ts";
import {
  commandsAfter,
  commitWithSharedBuild,
  compileTutorials,
  createProject,
  findTypeErrors,
  installWith,
  packInto,
  runIn,
  version,
} from "../support/installed-package.ts";
import { meshIsJoined } from "../support/joined-mesh.ts";
import { navigateTo, neighbours } from "../support/nara-page.ts";
import { listenToPlaza } from "../support/plaza-listener.ts";
import { test } from "../support/test.ts";

test.describe.configure({ mode: "default" });

let folder: string;
/** The README's command that starts the server. */
let launcher: string[];
const run = (command: string, cwd = folder): string => runIn(cwd, command);

test.beforeAll(() => {
  folder = createProject();
  const source = commitWithSharedBuild(folder);
  const commands = commandsAfter("README.md", "from this repository's Git URL");
  launcher = installWith(
    commands.map((command) => command.replace("git+https://HOST/PATH.git", source)),
    folder,
  );
});

test.afterAll(() => rmSync(folder, { recursive: true }));

test("the installed server has every feature, delivers a postcard, and exits together with npx", async ({
  page,
  request,
}) => {
  await using server = await startInstalledServer(launcher, folder);
  const { url } = server;
  const plaza = await listenToPlaza(`${url.replace("http", "ws")}/mqtt`);
  try {
    await meshIsJoined(url, plaza.messages, await expectEveryFeature(page, server));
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
    await expectReadmeProgram(server);
  } finally {
    await plaza.close();
  }
  await server.stop();
  await expect(request.get(`${url}/healthz`)).rejects.toThrow();
});

test("the package has its version, can be required, and has correct exports and types", () => {
  expect(run(`${launcher.join(" ")} --version`).trim()).toBe(version);
  expect(
    run(`node --input-type=commonjs --print "typeof require('nara-tab').createNara"`).trim(),
  ).toBe("function");
  const path = packInto(folder);
  expect(run(`npx publint run --strict "${path}"`, ".")).toContain("All good");
  expect(() => run(`npx attw --profile esm-only "${path}"`, ".")).not.toThrow();
});

test("the types have no internal members, compile on their own, and still check a payload", () => {
  const library = join(folder, "node_modules/nara-tab/dist/library");
  const declarations = readdirSync(library).filter((name) => name.endsWith(".d.ts"));
  expect(declarations).toContain("index.d.ts");
  for (const name of declarations)
    expect(readFileSync(join(library, name), "utf8").match(/.*@internal/g), name).toBeNull();

  writeFileSync(
    join(folder, "types.ts"),
    `import { createNara, meshRequest, safeInt, service, struct, text } from "nara-tab";
    import "nara-tab/server";
    import "nara-tab/testing";

    const response = meshRequest("age", struct({ age: safeInt }), { perMinute: 1 });
    const ask = meshRequest("ask", struct({ name: text }), { perMinute: 1, response });
    const ages = service({
      name: "ages",
      messages: [ask],
      setup(nara) {
        nara.on(ask, ({ payload }) => nara.log.info(payload.name));
        nara.onRequest(ask, ({ payload }) => ({ age: payload.name.length }));
        // @ts-expect-error
        nara.emit(ask, { name: 1 });
        // @ts-expect-error
        nara.onRequest(ask, () => ({ age: "old" }));
        // @ts-expect-error
        ask.envelope;
        return { views: { oldest: () => 1 } };
      },
    });
    (await createNara({ services: [ages] })).view().oldest satisfies number;`,
  );
  expect(findTypeErrors(folder, "types.ts")).toBe("");
});

test("the tutorials compile with the settings of `tsc --init`", () => {
  const project = join(folder, "tutorials");
  mkdirSync(project);
  expect(compileTutorials(project)).toBe("");
});

test("the links of the README, the changelog, the tutorials and the examples stay in the package", () => {
  const root = join(folder, "node_modules/nara-tab");
  const tutorials = readdirSync("docs/tutorials").map((name) => `docs/tutorials/${name}`);
  const targets = ["README.md", "CHANGELOG.md", "examples/README.md", ...tutorials].flatMap(
    (file) =>
      [...readFileSync(join(root, file), "utf8").matchAll(/\]\((?!https?:)([^)#]+)/g)].map(
        ([, target = ""]) => resolve(root, dirname(file), target),
      ),
  );
  expect(targets).toContain(join(root, "docs/screenshots.webp"));
  expect(targets.filter((target) => !existsSync(target))).toEqual([]);
});

test("the package has the notice, and the licences of what it bundles", () => {
  const read = (path: string) => readFileSync(join(folder, "node_modules/nara-tab", path), "utf8");
  for (const part of ["library", "page", "page/lab", "server"])
    expect(read(`dist/${part}/licences.txt`)).toContain(read("NOTICE.md"));
  expect(read("dist/library/licences.txt")).toContain(read("../mqtt/LICENSE.md").trim());
});
