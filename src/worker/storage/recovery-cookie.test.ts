import { expect, test } from "vitest";
import { createSystemRandom } from "../../adapters/random.ts";
import { unwrapSoul, wrapSoul } from "../../app/base/ciphers.ts";
import type { SyncState } from "../../app/services/user-data/device-sync.ts";
import { mintIdentity } from "../../nara/identity/identity.ts";
import {
  createProfile,
  createTestHost,
  okResult,
  openPage,
  runCommand,
  stateOf,
} from "../testing/test-host.ts";
import { createRecoveryCookie } from "./recovery-cookie.ts";

const random = createSystemRandom();
const alice = mintIdentity(new Uint8Array(32).fill(7));
const aliceKey = `cookie key of ${alice.name}`;

/**
 * Opens a page in a browser without a stored soul. While `failure` is set, requests fail in that
 * way.
 */
async function open(
  browser: {
    cookie?: string | undefined;
    isSecureContext?: boolean;
    failure?: number | "offline" | "erased" | undefined;
  } = {},
) {
  const profile = createProfile();
  const cookie = createRecoveryCookie({
    clock: profile.clock,
    random,
    log: () => {},
    isSecureContext: browser.isSecureContext ?? true,
    unwrapSoul: async (...args) => unwrapSoul(...args),
    async request(method, body) {
      const { cookie: key, failure } = browser;
      if (failure === "erased" && method === "POST") return { status: 410, text: "erased" };
      if (failure !== undefined && failure !== "erased")
        return failure === "offline" ? undefined : { status: failure, text: "<html>" };
      if (method !== "POST") browser.cookie = body;
      if (method !== "POST" || key === undefined) return { status: 204, text: "" };
      return {
        status: 200,
        text: JSON.stringify({ key, wrappedSoul: wrapSoul(alice, key, random) }),
      };
    },
  });
  const host = createTestHost({ ...profile, cookie });
  const enterSync = (state: SyncState) => {
    host.naras.running()[0]?.change({
      sync: {
        state,
        isEnabled: state !== "off",
        hasUserData: state !== "empty",
        restored: "nothing",
        syncedAtMs: undefined,
      },
    });
    return host.pass(20);
  };
  return { browser, profile: { ...profile, cookie }, host, page: await openPage(host), enterSync };
}

test.each(["offline", 200, 403, 404, 410, 429, 503] as const)(
  "no new nara is created while reading the cookie fails with %s",
  async (failure) => {
    const { browser, host, page } = await open({ cookie: aliceKey, failure });
    await host.pass(60_000);
    expect(stateOf(page)?.status).toBe("no-nara");
    browser.failure = undefined;
    await host.pass(60_000);
    expect(host.naras.all.map(({ identity }) => identity.id)).toEqual([alice.id]);
    expect(stateOf(page)).toMatchObject({ status: "running", isRestored: true });
  },
);

test("the cookie exists while sync is active, and a failed request is retried", async () => {
  const { browser, host, enterSync } = await open();
  await enterSync("empty");
  expect(browser.cookie).toBeUndefined();
  browser.failure = "offline";
  await enterSync("synced");
  browser.failure = undefined;
  await host.pass(60_000);
  expect(browser.cookie).toContain(host.naras.first().identity.name);
  await enterSync("off");
  expect(browser.cookie).toBeUndefined();
});

test("the cookie follows the current nara", async () => {
  const { browser, host, page, enterSync } = await open({ cookie: aliceKey });
  await runCommand(host, page, "rename", ["zorro"]);
  expect(browser.cookie).toBeUndefined();
  await enterSync("synced");
  expect(browser.cookie).toBe("cookie key of zorro");
});

test("signing out deletes the cookie, the push subscription and all data, including replaced souls", async () => {
  const { browser, host, page, enterSync } = await open();
  await runCommand(host, page, "rename", ["zorro"]);
  await enterSync("synced");
  expect(await runCommand(host, page, "signOut", [])).toEqual(okResult);
  await host.pass(60_000);
  expect([browser.cookie, host.values.stored.size]).toEqual([undefined, 0]);
  expect(host.naras.all.at(-1)?.calls).toEqual(["start", "unsubscribe", "stop"]);
  expect(stateOf(page)?.status).toBe("no-nara");
});

test("signing out fails and changes nothing if the cookie cannot be deleted", async () => {
  const { browser, host, page } = await open({ cookie: aliceKey });
  browser.failure = "offline";
  expect(await runCommand(host, page, "signOut", [])).toMatchObject({
    error: expect.objectContaining({ code: "sign-out-offline" }),
  });
  expect(host.naras.first().calls).toEqual(["start"]);
  expect(host.values.stored.has("soul")).toBe(true);
});

test("signing out fails if the database cannot be cleared", async () => {
  const { host, page } = await open();
  host.values.failWith("broken");
  expect(await runCommand(host, page, "signOut", [])).toMatchObject({
    error: expect.objectContaining({ code: "sign-out-failed" }),
  });
  expect(stateOf(page)?.status).toBe("running");
});

test("erasing deletes the cookie and all data of the device", async () => {
  const { browser, host, page } = await open({ cookie: aliceKey });
  expect(await runCommand(host, page, "erase", [])).toEqual(okResult);
  expect(host.naras.first().calls).toEqual(["start", "erase"]);
  expect(page.received).toContainEqual(
    expect.objectContaining({ state: { status: "signed-out", reason: "erased" } }),
  );
  expect([browser.cookie, host.values.stored.size]).toEqual([undefined, 0]);
  expect(stateOf(page)?.status).toBe("no-nara");
});

test.each([
  { state: "disconnected", code: "erase-offline" },
  { state: "connected", error: "unavailable", code: "erase-unconfirmed" },
  { state: "connected", error: "quota", code: "erase-quota" },
] as const)("the nara is preserved if the server does not erase it: %o", async (server) => {
  const { browser, host, page } = await open({ cookie: aliceKey });
  Object.assign(host.naras.first().server, server);
  expect(await runCommand(host, page, "erase", [])).toMatchObject({
    error: { code: server.code },
  });
  expect(host.naras.running().map(({ identity }) => identity.id)).toEqual([alice.id]);
  expect([browser.cookie, host.values.stored.has("soul")]).toEqual([aliceKey, true]);
});

test("a blocked user who tries to erase their nara gets the operator's contact", async () => {
  const { host, page } = await open({ cookie: aliceKey });
  const nara = host.naras.first();
  nara.server.state = "disconnected";
  const error = { code: "blocked", contact: "help@example.org" } as const;
  const plaza = { address: "", error, sinceMs: 0, nextTryAtMs: undefined };
  nara.change({ plaza: { ...plaza, state: "offline" } });
  expect(await runCommand(host, page, "erase", [])).toMatchObject({
    error: { code: "erase-blocked", contact: "help@example.org" },
  });
});

test("without a server, erasing clears the device, and claims no more than that", async () => {
  const { host, page } = await open();
  host.naras.first().server.state = "unsupported";
  expect(await runCommand(host, page, "erase", [])).toEqual(okResult);
  expect(page.received).toContainEqual(
    expect.objectContaining({ state: { status: "signed-out", reason: "requested" } }),
  );
  expect(host.values.stored.size).toBe(0);
});

test("a device that has learned of an erasure never runs the nara again, and can remove it offline", async () => {
  const { browser, profile, host, page } = await open({ cookie: aliceKey });
  host.naras.first().eraseElsewhere();
  await host.pass(20);
  expect(stateOf(page)).toEqual({ status: "erased", name: alice.name });
  page.send({ type: "leaving" });
  await host.pass(10_000);

  browser.failure = "offline";
  const later = createTestHost(profile);
  const reopened = await openPage(later);
  expect([stateOf(reopened)?.status, later.naras.running()]).toEqual(["erased", []]);
  expect(await runCommand(later, reopened, "signOut", [])).toEqual(okResult);
  expect(later.values.stored.size).toBe(0);
});

test("restoring the backup of an erased nara does not lose the current one", async () => {
  const { host, page } = await open();
  const current = host.naras.first().identity;
  host.naras.first().change({ plant: { steps: 1 } });
  await runCommand(host, page, "importSoul", [{ soul: alice.soulText, name: alice.name }]);
  host.naras.running()[0]?.eraseElsewhere();
  await host.pass(20);
  expect(await runCommand(host, page, "bringBackReplaced", [undefined])).toEqual(okResult);
  expect(host.naras.running().map(({ identity }) => identity.id)).toEqual([current.id]);
  expect(await runCommand(host, page, "removeReplaced", [alice.id])).toMatchObject({ ok: true });
  expect(JSON.stringify([...host.values.stored])).not.toContain(alice.soulText);
});

test("a browser that has only the cookie of an erased nara reports the erasure, and deletes the cookie", async () => {
  const { browser, page } = await open({ cookie: aliceKey, failure: "erased" });
  expect(stateOf(page)).toEqual({ status: "no-nara", reason: "erased" });
  expect(browser.cookie).toBeUndefined();
});

test("outside a secure context, an existing cookie restores its nara and is deleted, and no key is sent", async () => {
  const browser = { cookie: aliceKey as string | undefined, isSecureContext: false };
  const { host, enterSync } = await open(browser);
  expect(host.naras.running()).toHaveLength(1);
  for (const state of ["synced", "off", "quota", "synced"] as const) {
    await enterSync(state);
    expect(browser.cookie).toBeUndefined();
  }
});
