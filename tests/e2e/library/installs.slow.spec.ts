/** The ways to install that package.spec.ts does not cover. Each Git URL costs a build. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { expectEveryFeature } from "../support/documented-features.ts";
import {
  commitInto,
  createProject,
  installPackage,
  npmFlags,
  packInto,
  runIn,
} from "../support/installed-package.ts";
import { test } from "../support/test.ts";

test.describe.configure({ mode: "default", timeout: 480_000 });

let folder: string;
test.afterEach(() => rmSync(folder, { recursive: true }));

test("a tarball in a project has every feature", async ({ page }) => {
  folder = installPackage();
  const command = ["npx", "--no", "--", "nara-tab"];
  await expectEveryFeature(page, { folder, command, hasLibrary: true });
});

for (const [source, create] of Object.entries({ tarball: packInto, "Git URL": commitInto })) {
  test(`a global install from a ${source} has every feature`, async ({ page }) => {
    folder = createProject();
    runIn(folder, `npm install --global --prefix global ${npmFlags.join(" ")} "${create(folder)}"`);
    const command = [join(folder, "global/bin/nara-tab")];
    await expectEveryFeature(page, { folder, command, hasLibrary: false });
  });

  test(`npx with a ${source} has every feature`, async ({ page }) => {
    folder = createProject();
    // npx would try to execute a bare path.
    const command = ["npx", "--yes", ...npmFlags, "--", create(folder).replace(/^\//, "file:/")];
    await expectEveryFeature(page, { folder, command, hasLibrary: false });
  });
}
