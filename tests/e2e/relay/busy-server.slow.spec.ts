/** What the page shows while it waits for its turn (docs/explanation/relay.md). */
import { expect } from "@playwright/test";
import { createMemoryDevice } from "../../../src/app/testing/memory-device.ts";
import { createNara } from "../../../src/library/node.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { busyReason } from "../../../src/tunnel/busy-reason.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { neighbours, visit } from "../support/nara-page.ts";
import { test } from "../support/test.ts";
import { createTunnelProxy } from "../support/tunnel-proxy.ts";
import { startWebsite } from "../support/website.ts";

const server = serverForEachTest({ residents: 1 });
test.use({ viewport: { width: 375, height: 740 } });
const busy = "The server is busy. Your nara will connect automatically.";

test("the page says that the server is busy, and connects by itself", async ({ page }) => {
  await using proxy = await createTunnelProxy(server.url);
  proxy.refuseWith(1013, busyReason(300));
  await visit(page, proxy.url);
  const notices = page.locator(".notice > [role=status]");
  await expect(notices).toHaveText([busy]);
  await expect(page.getByText("I already have a nara")).toBeVisible();
  proxy.forward();
  await expect(neighbours(page).first()).toBeVisible();
  await expect(notices).toHaveCount(0);

  // The same applies after a restart of the server.
  proxy.refuseWith(1013, busyReason(300));
  await expect(notices).toHaveText([busy]);
  proxy.forward();
  await expect(notices).toHaveCount(0);
});

test("a visitor who follows a shared link is told that the server is busy", async ({ page }) => {
  const inviter = await createNara({ server: server.url, device: createMemoryDevice() });
  await inviter.start();
  const { code } = await unwrap(inviter.invite().finally(() => inviter.stop()));
  await using proxy = await createTunnelProxy(server.url);
  proxy.refuseWith(1013, busyReason(300));
  for (const path of [`/accept#${code}`, `/nara/${inviter.name}`]) {
    await page.goto(new URL(path, proxy.url).href);
    await expect(page.getByRole("dialog")).toContainText(busy);
  }
  await page.goto(new URL("/network", proxy.url).href);
  await expect(page.getByText("server busy")).toBeVisible();
});

test("a website's guest says that the server is busy, and connects by itself", async ({ page }) => {
  await using proxy = await createTunnelProxy(server.url);
  proxy.refuseWith(1013, busyReason(300));
  const website = await startWebsite();
  website.html = `<script src="${proxy.url}/embed.js" async></script>`;
  await page.goto(website.url).finally(() => website.stop());
  const village = page.frameLocator("nara-embed iframe");
  await expect(village.getByRole("status")).toHaveText(busy);
  proxy.forward();
  await expect(village.getByRole("listitem").nth(1)).toBeVisible();
  await expect(village.getByRole("status")).not.toHaveText(busy);
});
