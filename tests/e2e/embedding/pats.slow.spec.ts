/**
 * Visitors of a website pat (click) an embedded nara, and its user sees how many did
 * (docs/explanation/embedding.md).
 */
import { expect } from "@playwright/test";
import { embedPathOf } from "../../../src/shared/embed-paths.ts";
import { naraSnippet } from "../../../src/ui/navigation/embedding.ts";
import { statusAt, watch } from "../../server/support/web-client.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { navigateTo, shortName, visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";
import { startWebsite, type Website } from "../support/website.ts";

const server = serverForEachTest({ residents: 1, passiveResidents: true });
let website: Website;

test.beforeAll(async () => {
  website = await startWebsite();
});
test.afterAll(() => website.stop());

test("visitors pat an offline nara, and its user sees the count after returning", async ({
  page,
  context,
  browser,
}) => {
  const name = await visitAfterBirth(page, server.url);
  website.html = naraSnippet({ name }, server.url);
  const visitor = await browser.newPage({ hasTouch: true });
  await visitor.goto(website.url);
  const iframe = visitor.frameLocator("nara-embed iframe");
  await expect(iframe.getByText("Visit")).toBeVisible();
  await page.close({ runBeforeUnload: true });
  await expect(iframe.getByText("asleep", { exact: true })).toBeVisible();

  const button = iframe.getByRole("button", { name: `Pat ${shortName(name)}` });
  const creature = iframe.locator(".creature");
  for (const pat of [() => button.tap(), () => button.press("Enter")]) {
    await visitor.reload();
    await expect(visitor.locator("iframe")).toHaveCSS("opacity", "1");
    await expect(creature).toHaveAttribute("data-mood", "asleep");
    const response = visitor.waitForResponse(`${server.url}/embed/${name}/pat*`);
    await pat();
    await expect(creature).toHaveAttribute("data-mood", "stirring");
    await expect(iframe.locator("#heart")).toBeVisible();
    expect((await response).status()).toBe(204);
  }
  await visitor.close();
  const port = Number(new URL(server.url).port);
  const otherVisitor = { method: "POST", from: "127.0.0.2" };
  expect(await statusAt({ port }, `/embed/${name}/pat`, otherVisitor)).toBe(204);

  const userPage = await context.newPage();
  await userPage.goto(server.url);
  await navigateTo(userPage, "Me");
  await userPage.getByText("Embed", { exact: true }).click();
  // The first visitor has patted twice, but counts only once.
  await expect(userPage.getByText("Visitors have patted your nara 2 times.")).toBeVisible();
});

test("the owner lists a site, and hears of its readers, while away and while online", async ({
  page,
  context,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const name = await visitAfterBirth(page, server.url);
  const port = Number(new URL(server.url).port);
  const patFrom = async (reader: number, site: string) => {
    const request = { method: "POST", from: `127.0.1.${reader}` };
    expect(await statusAt({ port }, embedPathOf("pat", { name, site }), request)).toBe(204);
  };
  await navigateTo(page, "Me");
  await page.getByText("Embed", { exact: true }).click();
  const field = page.getByLabel("Your sites");
  for (const typed of [
    " https://WWW.Blog.Example:8443/post ",
    "Bücher.example",
    "me@blog.example",
  ]) {
    await field.fill(typed);
    await field.press("Enter");
  }
  await expect(page.getByRole("alert")).toHaveText(/email address/);
  await expect(page.getByRole("button", { name: /^Remove / })).toHaveCount(2);
  await expect(page.getByText("The server has this list.")).toBeVisible();

  const [listed, unlisted] = [
    await watch({ port }, embedPathOf("news", { name, site: "www.blog.example" })),
    await watch({ port }, embedPathOf("news", { name, site: "other.example" })),
  ];
  await listed.waitFor(name).finally(listed.close);
  await unlisted.waitFor("data: null").finally(unlisted.close);

  await page.close({ runBeforeUnload: true });
  for (const reader of [1, 1, 2, 3]) await patFrom(reader, "www.blog.example");
  await patFrom(4, "xn--bcher-kva.example");
  await patFrom(5, "other.example");
  await patFrom(6, "another.example");
  const userPage = await context.newPage();
  await userPage.setViewportSize({ width: 390, height: 844 });
  await userPage.goto(server.url);
  const card = userPage.getByRole("region", { name: "While you were away" });
  await expect(card.getByRole("listitem")).toHaveText([
    /A reader of bücher.example said hello/,
    /3 readers of blog.example said hello/,
    /Two visitors patted you/,
  ]);
  await patFrom(7, "blog.example");
  // The pat joins the card's row, unless that has been read meanwhile.
  await expect(userPage.getByText(/(4 readers|A reader) of blog.example said hello/)).toBeVisible();

  await navigateTo(userPage, "Me");
  await userPage.getByText("Embed", { exact: true }).click();
  await userPage.getByRole("button", { name: "Remove blog.example" }).click();
  await expect(userPage.getByRole("button", { name: /^Remove / })).toHaveCount(1);
  await userPage.goto(server.url);
  await expect(userPage.getByText("Six visitors patted you")).toBeVisible();
  await expect(userPage.getByText("of blog.example")).toHaveCount(0);
});
