/** The page on a static host, in a subfolder, with an external broker (docs/how-to/hosting.md). */
import { execFileSync } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "@playwright/test";
import { startBroker } from "../support/broker.ts";
import { naraNameOn, neighbours, visitAfterBirth } from "../support/nara-page.ts";
import { startStaticHost } from "../support/static-host.ts";
import { test } from "../support/test.ts";

test("two pages on a static host meet on the broker, and deep links and invitations work", async ({
  browser,
}) => {
  // The test builds the page first.
  test.slow();
  const broker = await startBroker();
  const folder = "dist/static";
  const base = "/village/";
  const options = ["--base", base, "--plaza", "ws://127.0.0.1:1"];
  execFileSync(process.execPath, ["scripts/build-static.mjs", ...options], { stdio: "pipe" });
  // An operator can change the broker without rebuilding.
  await writeFile(join(folder, "config.json"), JSON.stringify({ plaza: broker.webSocketUrl }));
  const host = await startStaticHost(folder, base);

  const [alice, bob] = await Promise.all([browser.newPage(), browser.newPage()]);
  const name = await visitAfterBirth(alice, host.url);
  await visitAfterBirth(bob, host.url);
  await expect(neighbours(bob)).toHaveCount(1);
  await bob.goto(`${host.url}nara/${name}`);
  await naraNameOn(bob);
  await expect(bob.getByRole("dialog", { name })).toBeVisible();
  // Embedding is not offered, because it requires a server.
  await expect(bob.getByText("Embed", { exact: true })).toHaveCount(0);

  await alice.getByRole("link", { name: "Invite a friend" }).first().click();
  await expect(alice.getByText("only arrive while you're both online.")).toBeVisible();
  await bob.goto(await alice.getByRole("textbox", { name: "Invitation link" }).inputValue());
  await bob.getByRole("button", { name: "Accept" }).click();
  await expect(bob).toHaveURL(new RegExp(`^${host.url}letters/[\\w-]{43}$`));
  await expect(alice.getByText("1 person has accepted.")).toBeVisible();
  await bob.goto(`${host.url}settings`);
  await expect(bob.getByText("Everything stays on this device.")).toBeVisible();
  await bob.goto(`${host.url}post`);
  await expect(bob.getByText("This site doesn't offer postcards.")).toBeVisible();
  await expect(bob.getByText("Back home")).toHaveCount(0);
  for (const [path, shown] of [
    ["about", "programs that run on their own"],
    ["album", "after a game"],
    ["clout", "Good teases earn clout"],
    ["notebook", "stays on this device"],
  ] as const) {
    await bob.goto(host.url + path);
    await expect(bob.getByRole("dialog")).toContainText(shown);
    await expect(bob.getByRole("dialog")).not.toContainText(
      /their postcards|a postcard|present|resident|confidant/i,
    );
  }
  await bob.goto(`${host.url}network`);
  await expect(bob.getByText("Open the lab")).toHaveAttribute("href", `${base}lab/?lang=en`);
  await bob.goto(`${host.url}lab/`);
  await expect(bob.getByText("Get your own nara")).toHaveJSProperty("href", host.url);

  host.stop();
  await broker.stop();
});
