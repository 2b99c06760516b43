/** The app behind real nginx and Caddy with a cookie login. */
import { type Browser, expect, type Locator, type Page } from "@playwright/test";
import { freePort } from "../../support/free-ports.ts";
import {
  nginxProxyPass,
  nginxUpgrade,
  startCaddy,
  startNginx,
} from "../../support/reverse-proxies.ts";
import { startFirefox } from "../support/engines/firefox.ts";
import { nameOfNara, read } from "../support/engines/tab-actions.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { test } from "../support/installable-browser.ts";
import { type LoginStyle, startLoginService } from "../support/login-service.ts";
import { naraNameOn, openView, visitAfterBirth } from "../support/nara-page.ts";
import { appIsCached } from "../support/two-builds.ts";

test.use({ serviceWorkers: "allow", viewport: { width: 390, height: 844 } });
const server = serverForEachTest({ residents: 1, trustProxy: "loopback" });

const proxies = {
  nginx: (loginUrl: string, port: number) =>
    startNginx(
      `location / {
        auth_request /check;
        error_page 401 = @login;
        ${nginxProxyPass(server.url)} ${nginxUpgrade}
      }
      location = /healthz { ${nginxProxyPass(server.url)} }
      location = /check {
        proxy_pass ${loginUrl};
        proxy_pass_request_body off;
        proxy_set_header Content-Length "";
      }
      location @login { proxy_pass ${loginUrl}; }`,
      port,
    ),
  Caddy: (loginUrl: string, port: number) =>
    startCaddy(
      `forward_auth ${loginUrl} {
        uri /
      }
      reverse_proxy ${server.url}`,
      port,
    ),
};

async function startPrivateSite(kind: keyof typeof proxies, style: LoginStyle) {
  const port = await freePort();
  const url = `http://127.0.0.1:${port}`;
  const login = await startLoginService(url, style);
  let proxy = await proxies[kind](login.url, port);
  return {
    url,
    /** Also restarts the proxy, because open WebSockets outlive a session. */
    async expireLogin() {
      login.expireSessions();
      await proxy.stop();
      proxy = await proxies[kind](login.url, port);
    },
    async [Symbol.asyncDispose]() {
      await proxy.stop();
      login.stop();
    },
  };
}

const button = (within: Page | Locator, name: string) =>
  within.getByRole("button", { name, exact: true });

async function install(page: Page, url: string): Promise<string> {
  await page.goto(url);
  await button(page, "Enter").click();
  await appIsCached(page);
  return naraNameOn(page);
}

const singleSignOn: LoginStyle = { status: 302, formAt: "another site", callback: "/" };

for (const [kind, description, style] of [
  ["Caddy", "a redirect to another site", singleSignOn],
  [
    "nginx",
    "a redirect to a path of the app",
    { status: 302, formAt: "/sign-in", callback: "/oauth2/callback" },
  ],
  ["Caddy", "status 401", { status: 401, callback: "/login" }],
  ["nginx", "a form with status 200", { status: 200, callback: "/" }],
] as const) {
  test(`when ${kind} demands a login with ${description}, the user returns to their draft`, async ({
    page,
  }) => {
    await using site = await startPrivateSite(kind, style);
    const name = await install(page, site.url);
    await openView(page, "/notebook");
    await page.getByLabel("Your note").fill("milk");

    await site.expireLogin();
    const label = style.status === 302 ? "Continue" : "Log in";
    await button(page.getByRole("dialog"), label).click({ timeout: 60_000 });
    await button(page, "Enter").click();
    await expect(page.getByLabel("Your note")).toHaveValue("milk");
    expect(await naraNameOn(page)).toBe(name);
    await openView(page, "/settings?network");
    await expect(page.locator("[data-plaza=open]")).toBeVisible({ timeout: 60_000 });
    await expect(page.getByText("No incoming connections.")).toHaveCount(0);
    await expect(button(page, label)).toHaveCount(0);
  });
}

test("the app is installable behind a login", async ({ openBrowser }) => {
  await using site = await startPrivateSite("Caddy", singleSignOn);
  const browser = await openBrowser();
  const page = await browser.newPage();
  await install(page, site.url);
  const devTools = await browser.newCDPSession(page);
  expect(await devTools.send("Page.getInstallabilityErrors")).toEqual({ installabilityErrors: [] });
});

/** Returns the fragment of a new invitation's link. */
async function createInvitation(browser: Browser): Promise<string> {
  const inviter = await browser.newPage();
  await visitAfterBirth(inviter, server.url);
  await openView(inviter, "/invite");
  const field = inviter.getByRole("textbox", { name: "Invitation link" });
  await expect(field).toHaveValue(/#./);
  return new URL(await field.inputValue()).hash;
}

test("a first visit keeps its invitation if the form passes the fragment on", async ({
  page,
  browser,
}) => {
  const style = { ...singleSignOn, keepsFragment: true };
  await using site = await startPrivateSite("Caddy", style);
  await page.goto(`${site.url}/accept${await createInvitation(browser)}`);
  await button(page, "Enter").click();
  await expect(page.getByText("wants to be your friend.")).toBeVisible({ timeout: 60_000 });
});

test("an invitation survives the login, whose site never sees it", async ({
  page,
  browser,
}, testInfo) => {
  await using site = await startPrivateSite("Caddy", singleSignOn);
  const hash = await createInvitation(browser);
  await install(page, site.url);
  await site.expireLogin();
  await page.goto(`${site.url}/accept${hash}`);
  const logIn = button(page.getByRole("dialog"), "Continue");
  await expect(logIn).toBeVisible();
  await page.screenshot({ path: testInfo.outputPath("login.png") });
  await logIn.click();
  await expect(button(page, "Enter")).toBeVisible();
  expect(page.url()).not.toContain(hash.slice(1));
  await button(page, "Enter").click();
  await expect(page.getByText("wants to be your friend.")).toBeVisible({ timeout: 60_000 });
});

test("a recovery link is used after the login", async ({ page }) => {
  await using site = await startPrivateSite("nginx", { status: 200, callback: "/login" });
  await install(page, site.url);
  await site.expireLogin();
  const lookUp = () => page.waitForResponse(/recovery\/souls/);
  await Promise.all([lookUp(), page.goto(`${site.url}/sign-in#${"a".repeat(64)}`)]);
  await button(page.getByRole("dialog"), "Log in").click();
  const [response] = await Promise.all([lookUp(), button(page, "Enter").click()]);
  expect(response.status()).toBe(410);
});

test("Firefox returns from a login on another site to the same URL", async () => {
  await using site = await startPrivateSite("Caddy", singleSignOn);
  const firefox = await startFirefox("reduce");
  try {
    const tab = await firefox.openTab(site.url);
    const press = async (label: string): Promise<void> => {
      const found = `[...document.querySelectorAll("button")].find((b) => b.textContent === "${label}")`;
      await expect.poll(() => read(tab, `${found}?.tagName`), { timeout: 60_000 }).toBe("BUTTON");
      await read(tab, `${found}.click()`);
    };
    await press("Enter");
    const name = await nameOfNara(tab);
    await expect
      .poll(() => read(tab, "navigator.serviceWorker.controller?.state"))
      .toBe("activated");
    await read(tab, `location.hash = "fragment"`);
    await site.expireLogin();
    await press("Continue");
    await press("Enter");
    expect(await nameOfNara(tab)).toBe(name);
    expect(await read(tab, "location.href")).toBe(`${site.url}/#fragment`);
  } finally {
    await firefox.close();
  }
});
