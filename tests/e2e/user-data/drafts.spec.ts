/** Every field keeps its text in the store of drafts, whose own rules have a unit test. */
import { type Browser, expect, type Page } from "@playwright/test";
import fc from "fast-check";
import { runSeed } from "../../support/seeds/seeded-process.ts";
import { newPhone, sendCommand } from "../support/commands.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { naraNameOn, openView } from "../support/nara-page.ts";
import { test } from "../support/test.ts";

const server = serverForEachTest({ residents: 1, passiveResidents: true });

async function befriend(browser: Browser) {
  const [ana, ben] = [await newPhone(browser), await newPhone(browser)];
  await Promise.all([ana, ben].map((page) => page.goto(server.url).then(() => naraNameOn(page))));
  const { code, from: friend } = await sendCommand(ben, "invite", []);
  await sendCommand(ana, "acceptInvitation", [code]);
  return { ana, ben, friend, code };
}

test("no field loses text to a reload, a killed page or a second tab", async ({ browser }) => {
  const { ana, ben, friend } = await befriend(browser);
  await ben.context().close();
  const context = ana.context();
  const report = `/nara/${friend.name}/report?key=${encodeURIComponent(friend.key)}`;
  const fields = [
    { path: `/letters/${friend.name}`, label: "Your letter", send: "Send letter", after: "" },
    { path: "/post", label: "Message", send: "Send", after: "" },
    { path: "/notebook", label: "Your note", send: "Save" },
    { path: report, label: "What's wrong? (optional)", send: "Send report", after: "" },
    { path: "/settings", label: "Your nara's nickname", send: "Save" },
    {
      path: `/nara/${await naraNameOn(ana)}/embed`,
      label: "Your sites",
      send: "Add site",
      after: "",
    },
  ];
  type Field = (typeof fields)[number];
  const show = async (page: Page, { path, label }: Field) => {
    await openView(page, path);
    return page.getByLabel(label, { exact: true });
  };
  const start = async (page: Page): Promise<Page> => {
    await page.goto(`${server.url}/me`);
    await page.getByRole("heading", { level: 1 }).waitFor();
    return page;
  };
  const tabs = [ana, await start(await context.newPage())];
  const textOf = (field: Field, round: number) =>
    `draft${fields.indexOf(field)}.${"ab".repeat(round)}`;
  const interruptions = {
    reload: (index: number) => start(tabs[index]!),
    async kill(index: number) {
      await tabs[index]!.close();
      tabs[index] = await start(await context.newPage());
    },
  };

  const [order] = fc.sample(fc.shuffledSubarray(Object.values(interruptions), { minLength: 2 }), {
    seed: runSeed,
  });
  const writers = fc.sample(fc.nat(1), { seed: runSeed, numRuns: fields.length });
  for (const [index, interrupt] of order!.entries()) {
    for (const [number, field] of fields.entries())
      await (await show(tabs[writers[number]!]!, field)).fill(textOf(field, index + 1));
    await Promise.all([interrupt(0), interrupt(1)]);
    for (const field of fields)
      for (const tab of tabs)
        await expect(await show(tab, field)).toHaveValue(textOf(field, index + 1));
  }

  for (const [number, field] of fields.entries()) {
    const [sender, other] = writers[number] ? tabs : tabs.toReversed();
    const [sent, watched] = [await show(sender!, field), await show(other!, field)];
    await sender!
      .locator("form", { has: sent })
      .getByRole("button", { name: field.send, exact: true })
      .click();
    await expect(watched).toHaveValue(field.after ?? textOf(field, 2));
  }
  await expect
    .poll(() =>
      tabs[0]!.evaluate(() => Object.keys(localStorage).filter((key) => key.includes("-draft:"))),
    )
    .toEqual([]);
});

test("a letter outlives another tab's letter and its friend's nara, but not the friendship", async ({
  browser,
}) => {
  const { ana, ben, friend, code } = await befriend(browser);
  await openView(ana, `/accept#${code}`);
  await expect(ana.getByText("you've already accepted")).toBeVisible();
  await ana.getByRole("button", { name: "Write a letter" }).click();
  const other = await ana.context().newPage();
  await other.goto(`${server.url}/Letters/${friend.name.toUpperCase()}/`);
  await other.getByLabel("Your letter").waitFor();
  await ana.getByLabel("Your letter").fill("A long letter");
  await other.getByLabel("Your letter").fill("ok");
  await other.getByRole("button", { name: "Send letter" }).click();
  await expect(ana.locator(".letter-text")).toHaveText(["ok"]);
  await other.close();
  await expect(ana.getByLabel("Your letter")).toHaveValue("A long letter");

  await openView(ben, "/settings");
  await ben.getByText("Delete my nara").click();
  await ben.getByLabel("I understand").check();
  await ben.getByRole("button", { name: /^Delete / }).click();
  await expect(ana.getByLabel("Your unsent letter")).toHaveValue("A long letter");
  await openView(ana, `/nara/${friend.name}`);
  await ana.getByRole("button", { name: "Remove friend" }).click();
  await ana.getByRole("button", { name: "Remove and delete letters" }).click();
  await expect.poll(() => ana.evaluate(() => JSON.stringify(localStorage))).not.toContain("A long");
});
