/** Pages use the mesh through the relay (docs/server.md, The mesh). */
import { expect, type Page, test } from "@playwright/test";
import { addressIsAnnounced } from "./support/announced-address.ts";
import { freePort } from "./support/free-port.ts";
import { neighbours, openView, timeline, visitAfterBirth } from "./support/nara-page.ts";
import { listenToPlaza, type PlazaListener } from "./support/plaza-listener.ts";
import { startServer, type TestServer } from "./support/server.ts";
import { findTwoSouls, storeSoul } from "./support/souls.ts";

let server: TestServer;
let plaza: PlazaListener;

test.beforeEach(async () => {
  const first = Math.min(await freePort(), 65_000);
  server = await startServer("--residents", "3", "--mesh-ports", `${first}-${first + 40}`);
  plaza = await listenToPlaza(server.plazaUrl);
});

test.afterEach(async () => {
  await plaza.close();
  await server.stop();
});

/** Sociable naras that are not too calm remember every tease. */
const [goodSport, lateSport] = findTwoSouls(
  ({ sociability, chill }) => sociability > 40 && chill < 50,
);

/** A round of zines comes every 30 to 300 seconds, by mood. */
const zineRoundMs = 170_000;

async function openMesh(page: Page): Promise<void> {
  await openView(page, "/settings/connection");
}

const zines = async (page: Page, way: "sent" | "received"): Promise<number> =>
  Number(await page.locator(`[data-zines-${way}]`).getAttribute(`data-zines-${way}`));

test("two pages and three residents exchange zines, postcards and teases, and a third page fetches missed events", async ({
  browser,
}) => {
  test.setTimeout(300_000);
  const profiles = [await browser.newContext(), await browser.newContext()];
  const [here, there] = [await profiles[0]!.newPage(), await profiles[1]!.newPage()];
  await storeSoul(there, server.url, goodSport);
  const [me, you] = [
    await visitAfterBirth(here, server.url),
    await visitAfterBirth(there, server.url),
  ];
  for (const name of [me, you]) await addressIsAnnounced(plaza.messages, name);
  await expect(neighbours(here).filter({ hasText: you })).toHaveCount(1);
  await expect(neighbours(there).filter({ hasText: me })).toHaveCount(1);

  await test.step("a tease arrives", async () => {
    await neighbours(here).filter({ hasText: you }).getByRole("link").click();
    const profile = here.getByRole("dialog");
    await profile.getByRole("button", { name: `Tease ${you}` }).click();
    await expect(profile.getByRole("status").filter({ hasText: "you whisper" })).toHaveCount(1);
    await here.keyboard.press("Escape");
    await expect(timeline(there).filter({ hasText: `${me} teases you` })).not.toHaveCount(0);
  });

  await test.step("a postcard returns", async () => {
    await here.getByRole("link", { name: "Post", exact: true }).click();
    const desk = here.getByRole("main");
    await desk.getByLabel("Message").fill("greetings from a page");
    await desk.getByRole("button", { name: "Send" }).click();
    const card = desk.getByRole("article").filter({ hasText: "greetings from a page" });
    await expect(card).toHaveCount(1, { timeout: 60_000 });
    await desk.locator("summary").first().click();
    await expect(desk.getByRole("listitem").filter({ hasText: you })).not.toHaveCount(0);
  });

  await test.step("both pages send and receive zines", async () => {
    await Promise.all([openMesh(here), openMesh(there)]);
    for (const page of [here, there]) {
      for (const way of ["sent", "received"] as const) {
        await expect.poll(() => zines(page, way), { timeout: zineRoundMs }).toBeGreaterThan(0);
      }
    }
  });

  await test.step("a third page fetches missed events", async () => {
    const late = await (await browser.newContext()).newPage();
    await storeSoul(late, server.url, lateSport);
    await visitAfterBirth(late, server.url);
    await openMesh(late);
    await expect(late.getByText(/fetched \d+ missed events?/)).toHaveCount(1, {
      timeout: 120_000,
    });
    await late.keyboard.press("Escape");
    await late.getByRole("link", { name: "All memories" }).click();
    const memories = late.getByRole("dialog");
    await memories.getByLabel("Search").fill(you);
    await memories.getByRole("button", { name: /^Teases, waves and post/ }).click();
    await expect(memories.getByText(`${me} teases ${you}`)).not.toHaveCount(0);
    await late.context().close();
  });

  await Promise.all(profiles.map((profile) => profile.close()));
});
