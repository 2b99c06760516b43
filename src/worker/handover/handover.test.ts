import { expect, test } from "vitest";
import { createSystemRandom } from "../../adapters/random.ts";
import { err, ok } from "../../nara/base/result.ts";
import { english } from "../../nara/base/texts.ts";
import { type Identity, mintIdentity } from "../../nara/identity/identity.ts";
import { createRecord } from "../../nara/user-data/records.ts";
import { handoverUrl, parseHandoverFragment } from "../../shared/server-contract.ts";
import type { RestoreError } from "../storage/recovery-cookie.ts";
import { parseSettings } from "../storage/settings.ts";
import {
  archiveReplacedSoul,
  createSoulStore,
  listReplacedSouls,
  namedSoulOf,
} from "../storage/soul-store.ts";
import { createHostStorage } from "../storage/storage.ts";
import { createMemoryValues } from "../testing/memory-values.ts";
import { createOriginData, type HandoverStep, stepHandover } from "./handover.ts";

const [oldUrl, newUrl] = ["https://old.example", "https://new.example"];
const change = { current: newUrl, retired: [oldUrl] };
const path = "/accept?from=mail#code";
const start = handoverUrl(oldUrl, { path });
const random = createSystemRandom();
const [alice, bob] = [mintIdentity(random.bytes(32)), mintIdentity(random.bytes(32))];

type Entries = Record<string, unknown>;

const record = (id: string, text: string, atMs = 1): Entries => ({
  [`data of KEY record notes/${id}`]: JSON.stringify(createRecord(`notes/${id}`, text, atMs)),
});
const largeAlbum: Entries = Object.fromEntries(
  Array.from({ length: 30 }, (_, id) => Object.entries(record(`${id}`, "é".repeat(20_000)))).flat(),
);
const withAlice = (entries: Entries = record("1", "hello")) => ({
  soul: namedSoulOf(alice),
  ...entries,
});

function createOrigin(entries: Entries) {
  const database = createMemoryValues(entries);
  const jar: { cookie?: Identity | undefined; error?: RestoreError | undefined } = {};
  const cookie = {
    restore: async () => (jar.error ? err(jar.error) : ok(jar.cookie)),
    async remove() {
      jar.cookie = undefined;
      return true;
    },
  };
  const data = createOriginData({ database, cookie, nowMs: () => 0 });
  return { database, jar, data, contents: () => Object.fromEntries(database.stored) };
}

/** Simulates a browser with one tab, and separate storage for the old and the new origin. */
function createBrowser(atOld: Entries, atNew: Entries = {}) {
  const [old, current] = [createOrigin(atOld), createOrigin(atNew)];
  const steps: HandoverStep[] = [];
  let secret: string | undefined;

  /** Follows the handover's navigations, and returns the final URL. */
  const open = async (url: string, maxSteps = 100): Promise<string> => {
    const { origin, pathname, hash: fragment } = new URL(url);
    if (pathname !== "/handover" || maxSteps === 0) return url;
    const { data } = origin === oldUrl ? old : current;
    const input = { change, origin, fragment, secret, pageValues: {} };
    const step = await stepHandover({ data, random }, input);
    if (!step.ok) throw new Error(step.error);
    steps.push(step.value);
    if (step.value.effect === "store-secret") secret = step.value.secret;
    return open(step.value.url, maxSteps - 1);
  };
  return { old, current, steps, open };
}

test("a large album is transferred in URLs that every browser accepts and that contain no plaintext", async () => {
  const entries = withAlice({ ...largeAlbum, settings: { transport: "plaza" } });
  const browser = createBrowser({ ...entries, "data of KEY local push": "{}" });
  expect(await browser.open(start)).toBe(newUrl + path);
  expect(browser.current.contents()).toEqual(entries);
  expect(browser.old.contents()).toEqual({});
  for (const { url } of browser.steps) {
    expect(url.length).toBeLessThan(512 * 1024);
    expect(url).not.toContain(alice.soulText);
    expect(url).not.toContain("notes");
  }
});

test("a visitor without a nara goes straight to the new domain", async () => {
  const browser = createBrowser({});
  expect(await browser.open(start, 1)).toBe(newUrl + path);
  expect([browser.old.contents(), browser.current.contents()]).toEqual([{}, {}]);
});

test.each(["not-found", "erased"] as const)(
  "a visitor whose cookie is %s goes straight to the new domain",
  async (error) => {
    const browser = createBrowser({});
    browser.old.jar.error = error;
    expect(await browser.open(start, 1)).toBe(newUrl + path);
  },
);

test("a nara that exists only as a cookie is transferred once the server is reachable", async () => {
  const browser = createBrowser({});
  Object.assign(browser.old.jar, { cookie: alice, error: "unavailable" });
  await expect(browser.open(start)).rejects.toThrow("unreachable");
  browser.old.jar.error = undefined;
  await browser.open(start);
  expect(browser.current.contents()).toEqual(withAlice({}));
  expect(browser.old.jar.cookie).toBeUndefined();
});

test.each([1, 2, 3, 4, 5])(
  "a handover that is interrupted after %i steps can be repeated",
  async (steps) => {
    const browser = createBrowser(withAlice());
    await browser.open(start, steps);
    await browser.open(start);
    expect([browser.old.contents(), browser.current.contents()]).toEqual([{}, withAlice()]);
  },
);

test("the soul is not stored until all data has arrived", async () => {
  const browser = createBrowser(withAlice(largeAlbum));
  await browser.open(start, 4);
  expect(browser.current.contents()).not.toEqual({});
  expect(browser.current.contents()).not.toHaveProperty("soul");
});

test("changes that another tab makes during the handover are transferred too", async () => {
  const browser = createBrowser(withAlice());
  const acknowledgement = await browser.open(start, 4);
  await browser.old.database.write(Object.entries(record("1", "changed", 2)));
  await browser.open(acknowledgement);
  expect(browser.current.contents()).toEqual(withAlice(record("1", "changed", 2)));
});

test("nothing is deleted if the new domain cannot store it", async () => {
  const browser = createBrowser(withAlice());
  browser.current.database.failWith("QuotaExceededError");
  await expect(browser.open(start)).rejects.toThrow("Quota");
  expect(browser.old.contents()).toEqual(withAlice());
});

test("merging the same nara keeps the newer version of each record, and all postcards", async () => {
  const outbox = (messages: string[], left: string[] = []) => ({
    "unsent postcards": { naraId: alice.id, messages, left },
  });
  const browser = createBrowser(
    withAlice({ ...record("1", "later", 2), ...record("2", "earlier"), ...outbox(["old"]) }),
    withAlice({ ...record("1", "earlier"), ...record("2", "later", 2), ...outbox(["new"]) }),
  );
  await browser.open(start);
  expect(browser.current.contents()).toEqual(
    withAlice({
      ...record("1", "later", 2),
      ...record("2", "later", 2),
      ...outbox(["new"], ["old"]),
    }),
  );
});

test("a different nara at the new domain stays active, and both are pinned", async () => {
  const browser = createBrowser(withAlice());
  browser.current.jar.cookie = bob;
  await browser.open(start);
  expect(browser.steps).toContainEqual(expect.objectContaining({ conflictId: alice.id }));
  expect(browser.current.contents()).toMatchObject({ ...withAlice(), soul: namedSoulOf(bob) });

  const store = createSoulStore(createHostStorage(browser.current.database), () => english);
  const replacedBob = { ...namedSoulOf(bob), settings: parseSettings({}), replacedAtMs: 1 };
  await archiveReplacedSoul(store, replacedBob, namedSoulOf(alice), english);
  const nextYear = await listReplacedSouls(store, 365 * 86_400_000);
  expect(nextYear.map(({ name }) => name)).toEqual([bob.name, alice.name]);
});

test("a website cannot inject its soul by replaying a chunk from its own handover", async () => {
  const planted = await createBrowser({ soul: namedSoulOf(bob) }).open(start, 3);
  const victim = createBrowser(withAlice());
  await expect(victim.open(planted)).rejects.toThrow("not for this tab");
  await victim.open(start, 2);
  await expect(victim.open(planted)).rejects.toThrow("not for this tab");
  expect(victim.current.contents()).toEqual({});
});

test("forged messages neither delete a nara nor redirect to another website", async () => {
  const attacker = createBrowser({ soul: namedSoulOf(bob), ...record("1", "hello") });
  const urls = [await attacker.open(start, 1), await attacker.open(start, 2)];
  urls.push(await attacker.open(start, 4));
  for (const url of urls) {
    const fragment = parseHandoverFragment(new URL(url).hash);
    for (const origin of [oldUrl, newUrl]) {
      const victim = createBrowser(withAlice());
      const forged = { ...fragment, from: "https://evil.example", path: "@evil.example" };
      const next = await victim.open(handoverUrl(origin, forged), 1);
      expect(new URL(next).origin).toBe(newUrl);
      expect(victim.old.contents()).toEqual(withAlice());
    }
  }
});
