/** How Home, the header and the letters adapt to the width of the screen. */
import { type Browser, expect, type Page } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { exposeWorkerPort, newPhone, sendCommand } from "../support/commands.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { conversation, shortName, timeline, visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";
import { doubleTextSize } from "../support/text-size.ts";
import { allOf, evaluateAll } from "../support/waiting-reads.ts";

const server = serverForEachTest({ residents: 5, passiveResidents: true });
const laptop = { width: 1440, height: 900 };

test.use({ viewport: laptop });
test.beforeEach(({ context }) => exposeWorkerPort(context));

/** A new friend writes a letter to the page's nara and leaves. Returns the friend's shown name. */
async function receiveLetter(page: Page, browser: Browser, text: string): Promise<string> {
  const friend = await newPhone(browser);
  const name = shortName(await visitAfterBirth(friend, server.url));
  const { code, from } = await sendCommand(page, "invite", []);
  await sendCommand(friend, "acceptInvitation", [code]);
  await sendCommand(friend, "writeLetter", [from.key, text]);
  await expect(page.locator(".letter-card")).toContainText(name);
  await friend.context().close();
  return name;
}

test("on a laptop, a new user sees six diary rows, the clout and the offers", async ({ page }) => {
  await visitAfterBirth(page, server.url);
  const residents = page.locator(".hill > li");
  // The hill has the three residents that greet a newcomer.
  await expect(residents.nth(2)).toBeVisible();
  for (const name of await evaluateAll(residents, (all) => all.map(({ dataset }) => dataset.nara)))
    await sendCommand(page, "tease", [name!]);

  for (const size of [laptop, { width: 1280, height: 720 }, { width: 1920, height: 1080 }]) {
    await page.setViewportSize(size);
    for (const element of [
      timeline(page).nth(5),
      page.locator(".clout-card"),
      page.locator(".name-question"),
    ])
      await expect(element).toBeInViewport({ ratio: 0.99 });
  }
});

/** Lists the items of the header and the dock that overlap, leave the screen or leave their row. */
const misplacedItems = (page: Page): Promise<readonly string[]> =>
  evaluateAll(page.locator(".bar > *, .navigation a"), (items) =>
    items
      .filter((item) => {
        const box = item.getBoundingClientRect();
        const conflictsWith = (other: Element): boolean => {
          const { left, right, top, bottom } = other.getBoundingClientRect();
          const isSameRow = top + 1 < box.bottom && box.top + 1 < bottom;
          return isSameRow
            ? left + 1 < box.right && box.left + 1 < right
            : other.parentElement === item.parentElement;
        };
        const isOnScreen = box.left >= -1 && box.right <= innerWidth + 1;
        return !isOnScreen || items.some((other) => other !== item && conflictsWith(other));
      })
      .map((item) => item.textContent),
  );

for (const locale of ["en", "es"]) {
  test.describe(`in ${locale}`, () => {
    test.use({ locale });

    test("the header and the dock each fit on one line, on every page", async ({
      page,
      browser,
    }) => {
      await visitAfterBirth(page, server.url);
      await receiveLetter(page, browser, "The badge of this letter widens the navigation.");
      const checkAt = async (widths: readonly number[]): Promise<void> => {
        for (const link of await allOf(page.locator(".navigation a"))) {
          await link.click();
          await expect(link).toHaveAttribute("aria-current");
          for (const width of widths) {
            await page.setViewportSize({ width, height: 800 });
            for (const dir of ["rtl", "ltr"]) {
              await page.evaluate(
                (value) => document.documentElement.setAttribute("dir", value),
                dir,
              );
              expect
                .soft(await misplacedItems(page), `${page.url()}, ${width} px, ${dir}`)
                .toEqual([]);
            }
          }
        }
      };
      // Each layout is tightest at its breakpoint.
      await checkAt([320, 768, 1088, 1920]);
      await doubleTextSize(page);
      await checkAt([320, 1536]);
    });
  });
}

test("letters open beside the inbox, and resizing loses nothing", async ({ page, browser }) => {
  await visitAfterBirth(page, server.url);
  const ana = await receiveLetter(page, browser, "Soup on Friday?");
  const ben = await receiveLetter(page, browser, `Dear you,${"\nand so on".repeat(40)}`);
  const row = (name: string) => page.locator(".pen-friends").getByRole("link", { name });
  const heading = conversation(page).getByRole("heading").getByRole("link");
  const field = page.getByLabel("Your letter");
  const modal = page.locator("dialog[aria-modal=true]");

  await test.step("a letter on Home opens beside the inbox, and is read only when unsealed", async () => {
    await page.locator(".letter-card").click();
    await expect(heading).toBeFocused();
    await expect(modal).toHaveCount(0);
    await expect(row(ben)).toHaveAttribute("aria-current");
    await expect(row(ben)).toContainText("1 unread letter");
    await page.getByRole("button", { name: "Tap to open" }).click();
    await expect(row(ben)).toContainText("Dear you");
    expect(await axeViolationsOf(page)).toEqual([]);
  });

  await test.step("the draft, the focus and the scroll position survive resizing", async () => {
    await field.fill("Dear Ben");
    for (const [width, modals] of [
      [390, 1],
      [laptop.width, 0],
    ] as const) {
      await page.setViewportSize({ ...laptop, width });
      await expect(modal).toHaveCount(modals);
      await expect(field).toBeFocused();
      await expect(field).toHaveValue("Dear Ben");
      await expect(conversation(page).getByText("and so on").last()).not.toBeInViewport();
    }
  });

  await test.step("Back retraces the conversations, each with its own draft", async () => {
    await row(ana).click();
    await expect(heading).toContainText(ana);
    await expect(heading).toBeFocused();
    await expect(field).toHaveValue("");
    await page.goBack();
    await expect(field).toHaveValue("Dear Ben");
    await page.goBack();
    await expect(page.locator(".letter-card")).toContainText(ana);
    await page.goForward();
  });

  await test.step("a reload, or closing a sheet, returns to the conversation", async () => {
    await page.reload();
    await heading.click();
    await expect(page.locator("dialog.profile")).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(field).toHaveValue("Dear Ben");
  });

  await test.step("closing returns to the inbox, also after the window has shrunk", async () => {
    for (const [width, modals] of [
      [laptop.width, 0],
      [390, 1],
    ] as const) {
      await row(ana).click();
      await expect(heading).toContainText(ana);
      await page.setViewportSize({ ...laptop, width });
      await expect(modal).toHaveCount(modals);
      await page.keyboard.press("Escape");
      await expect(page).toHaveURL(`${server.url}/post`);
      await expect(row(ana)).toBeFocused();
      await expect(page.locator(".postcard-form")).toBeVisible();
    }
  });
});
