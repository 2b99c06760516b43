/** Every slot that the album shows can be filled, whatever the village and its number of residents. */
import { expect, type Page } from "@playwright/test";
import { characters } from "../../../src/app/base/characters.ts";
import { dayOf } from "../../../src/ui/context/time.ts";
import { newPhone, sendCommand } from "../support/commands.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { navigateTo, openView, visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";

async function befriend(inviter: Page, invitee: Page): Promise<void> {
  await openView(inviter, "/invite");
  await invitee.goto(await inviter.getByRole("textbox", { name: "Invitation link" }).inputValue());
  await invitee.getByRole("button", { name: "Accept" }).click();
  await invitee.getByLabel("Your letter").fill("hello");
  await invitee.getByRole("button", { name: "Send letter" }).click();
  await expect(invitee.locator(".letter").getByText("Delivered")).toBeVisible();
  await inviter.getByRole("dialog").press("Escape");
}

const complete = ["Dreams 24 of 24", "Presents 21 of 21", "Postcards 1", "Keepsakes 1"];

for (const { residents, sections } of [
  { residents: 0, sections: ["Dreams 23 of 23", "Postcards 1"] },
  { residents: 1, sections: complete },
])
  test.describe(`with --residents ${residents}`, () => {
    const server = serverForEachTest({ residents, passiveResidents: true, villageSize: 1 });

    test("a user of the second village completes the album", async ({ browser }) => {
      // Three users and a month of visits take most of the default timeout on a busy machine.
      test.slow();
      const [ben, ana, cy] = [
        await newPhone(browser),
        await newPhone(browser),
        await newPhone(browser),
      ];
      await visitAfterBirth(ben, server.url);
      await openView(ben, "/network?tab=map");
      await expect(ben.locator(".map-connections [data-state=open]")).toHaveCount(2);
      await visitAfterBirth(ana, server.url);
      await openView(ana, "/settings?network");
      await expect(ana.getByText("Your nara is in village 2 on")).toBeVisible();
      await ana.keyboard.press("Escape");
      await befriend(ana, ben);
      await ben.context().close();
      await befriend(ana, cy);
      // Unlike the map's button, the outbox waits until a neighbour can carry the postcard.
      await openView(ana, "/post");
      await ana.getByLabel("Message").fill("hello");
      await ana.getByRole("button", { name: "Send", exact: true }).click();
      await expect(ana.getByRole("list", { name: "Returned postcards" })).toContainText("hello", {
        timeout: 60_000,
      });

      await navigateTo(ana, "Neighbours");
      const opponents = ana.getByRole("region", { name: residents > 0 ? "Residents" : "Friends" });
      await opponents.getByRole("listitem").getByRole("link").first().click();
      await ana.getByRole("link", { name: "Play", exact: true }).click();
      await ana.getByRole("button", { name: "Paper" }).click();
      // A game with a resident unlocks its place only once it has ended.
      if (residents > 0) await expect(ana.locator(".game-score")).toBeVisible();

      const today = dayOf(Date.now());
      for (let day = today + 1; day <= today + 30; day++) {
        await sendCommand(ana, "beginVisit", [day]);
        if (residents > 0) await sendCommand(ana, "meetResidents", [day]);
      }
      for (const character of characters)
        for (let part = 0; part < 3; part++) await sendCommand(ana, "openPresent", [character]);
      await openView(ana, "/album");
      // The last place requires a present.
      await sendCommand(ana, "beginVisit", [today + 31]);
      await expect(ana.locator(".album-section > h3")).toHaveText(sections);
    });
  });
