import fc from "fast-check";
import { expect, test } from "vitest";
import { showNotifications } from "./notifications.ts";

/** Returns the titles that a push shows. Node has no IndexedDB, so no friend can be read. */
async function titlesAfterPush(text: string | null, focused: boolean): Promise<string[]> {
  const titles: string[] = [];
  const worker = Object.assign(new EventTarget(), {
    clients: { matchAll: async () => [{ frameType: "top-level", focused }] },
    navigator: { language: "es-AR", setAppBadge: () => Promise.reject(new Error("denied")) },
    registration: {
      showNotification: async (title: string) => void titles.push(title),
      getNotifications: async () => [{ data: null }],
    },
  });
  showNotifications(worker as unknown as ServiceWorkerGlobalScope);
  const work: Promise<unknown>[] = [];
  const data = text === null ? null : { text: () => text };
  worker.dispatchEvent(Object.assign(new Event("push"), { data, waitUntil: work.push.bind(work) }));
  await Promise.all(work);
  return titles;
}

const letter = { notice: "letter", from: { name: "ben" }, toKey: "key", language: "en" };

test("a push names its sender, also while a page has the focus", async () => {
  expect(await titlesAfterPush(JSON.stringify(letter), true)).toEqual(["A letter from ben"]);
});

test("a push without data shows a general notification in the browser's language", async () => {
  expect(await titlesAfterPush(null, false)).toEqual(["Abre tu nara para ver si hay novedades"]);
});

test("every push shows one notification, whatever it contains", async () => {
  const odd = fc.oneof(fc.jsonValue(), fc.string(), fc.record({ name: fc.string() }));
  const altered = fc
    .tuple(fc.constantFrom(...Object.keys(letter)), odd)
    .map(([field, value]) => JSON.stringify({ ...letter, [field]: value }));
  await fc.assert(
    fc.asyncProperty(
      fc.oneof(fc.string(), fc.json(), altered),
      fc.boolean(),
      async (text, focused) => {
        expect(await titlesAfterPush(text, focused)).toEqual([expect.stringMatching(/\S/)]);
      },
    ),
    { seed: 1, numRuns: 300 },
  );
});
