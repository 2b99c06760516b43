import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { expect } from "@playwright/test";
import { freePort } from "../../support/free-ports.ts";
import { expectEveryFeature } from "../support/documented-features.ts";
import {
  commitInto,
  compileTutorials,
  findTypeErrors,
  installPackage,
  packInto,
  runIn,
  version,
} from "../support/installed-package.ts";
import { meshIsJoined } from "../support/joined-mesh.ts";
import { navigateTo, neighbours, visitAfterBirth } from "../support/nara-page.ts";
import { listenToPlaza } from "../support/plaza-listener.ts";
import { startProgram } from "../support/program.ts";
import { test } from "../support/test.ts";

test.describe.configure({ mode: "default" });

let folder: string;
const run = (command: string, cwd = folder): string => runIn(cwd, command);

test.beforeAll(() => {
  // npm clones the repository, installs its development dependencies, and builds it.
  test.setTimeout(480_000);
  folder = installPackage(commitInto);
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
    await meshIsJoined(url, plaza.messages, await visitAfterBirth(page, url));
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

test("the package has its version, can be required, and has correct exports and types", () => {
  expect(run("npx --no -- nara-tab --version").trim()).toBe(version);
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

test("installed from a Git URL, the command has every feature, and the README's program runs", async ({
  page,
}) => {
  await expectEveryFeature(page, {
    folder,
    command: ["npx", "--no", "--", "nara-tab"],
    hasLibrary: true,
  });
});
