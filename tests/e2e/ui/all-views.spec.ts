/** Checks the main pages with axe. */
import { expectNoAxeViolations } from "../support/axe.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { firstNeighbourName, navigateTo, visit } from "../support/nara-page.ts";
import { test } from "../support/test.ts";

const server = serverForEachTest({ residents: 3, passiveResidents: true });

test("axe finds no violation in any page", async ({ page }) => {
  await visit(page, server.url);
  await firstNeighbourName(page);
  for (const name of ["Home", "Post", "Me", "Neighbours"]) {
    await navigateTo(page, name);
    await expectNoAxeViolations(page, name);
  }
});
