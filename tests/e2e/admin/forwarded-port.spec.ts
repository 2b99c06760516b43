/** Proxies that rewrite `Origin` to localhost, such as the forwarded port of a cloud editor. */
import { expect } from "@playwright/test";
import { freePort } from "../../support/free-ports.ts";
import { startGateway } from "../support/gateway.ts";
import { openView, visitAfterBirth } from "../support/nara-page.ts";
import { startRelayCommand, startServer } from "../support/server.ts";
import { test } from "../support/test.ts";

async function forwardPort({ keepsHost = false } = {}) {
  const port = String(await freePort());
  const host = `localhost:${port}`;
  const gateway = await startGateway(`http://${host}`, (headers) => ({
    ...headers,
    ...(!keepsHost && { host }),
    ...(headers.origin && { origin: `http://${host}` }),
  }));
  const url = gateway.url.replace("127.0.0.1", "editor.localhost");
  return { port, url, [Symbol.dispose]: gateway.stop };
}

for (const [program, start] of Object.entries({ server: startServer, relay: startRelayCommand })) {
  test(`the ${program} asks for --public-url, with which a page joins the plaza and the mesh`, async ({
    browser,
    page,
  }) => {
    using forwarded = await forwardPort();
    const { port, url } = forwarded;
    await using unaware = await start("--port", port);
    // Use another profile, because a worker whose download is interrupted restarts itself later.
    const refused = await browser.newPage();
    await refused.goto(url);
    await expect.poll(unaware.output).toContain("--public-url URL");
    await refused.close();
    await unaware.stop();

    await using server = await start("--port", port, "--public-url", url, "--verbose");
    const name = await visitAfterBirth(page, url);
    await expect.poll(server.output).toContain(`mesh: ${name} connected`);
    await expect.poll(server.output).toContain(`plaza: ${name}`);
    if (program === "relay") return;

    // A nickname starts sync, which sets the recovery cookie.
    await openView(page, "/settings");
    await page.getByLabel("Your nara's nickname").fill("Ana");
    await page.getByRole("button", { name: "Save", exact: true }).click();
    await expect.poll(() => page.context().cookies()).toMatchObject([{ name: "nara-recovery" }]);
  });
}

test("behind a proxy that keeps Host and rewrites Origin, the advised command gives a birth", async ({
  browser,
  page,
}) => {
  using forwarded = await forwardPort({ keepsHost: true });
  const { port, url } = forwarded;
  const options = ["--port", port, "--residents", "0", "--verbose", "--public-url", url];
  await using unaware = await startServer(...options);
  const refused = await browser.newPage();
  await refused.goto(url);
  const readAdvice = () => /--public-url (\S+)`/.exec(unaware.output())?.[1] ?? "";
  await expect.poll(readAdvice).toBe(`http://localhost:${port}`);
  await refused.close();
  await unaware.stop();

  await using server = await startServer(...options, "--public-url", readAdvice());
  const name = await visitAfterBirth(page, url);
  await expect.poll(server.output).toContain(`mesh: ${name} connected`);
  await expect.poll(server.output).toContain(`plaza: ${name}`);
  expect(server.output()).not.toContain("--public-url");
});
