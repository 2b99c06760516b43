/** Tests that views and push notifications agree on what a friend is called, and on whom they name. */
import fc from "fast-check";
import { expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import { naraCacheService } from "../../../src/app/services/nara-cache.ts";
import { createMemoryDevice } from "../../../src/app/testing/memory-device.ts";
import { pageNeighboursService } from "../../../src/app/view/page-neighbours.ts";
import { withDelta } from "../../../src/app/view/view-parts.ts";
import { showNotifications } from "../../../src/worker/service-worker/notifications.ts";
import { startPostNetwork } from "../../support/post-network.ts";

async function startFriends() {
  const network = await startPostNetwork();
  const deviceStore = createMemoryDevice();
  const openAna = () => network.open("ana", { deviceStore });
  const [ana, ben] = [await openAna(), await network.open("ben")];
  await network.done(ben.setPreferences({ nickname: "Ben" }));
  await network.done(ben.acceptInvitation((await network.done(ana.invite())).code), 5);
  const keyOf = (nara: AppNara) => nara.view().me.publicKey;
  const [anaKey, benKey] = [keyOf(ana), keyOf(ben)];

  /** Returns the title that a push shows on Ana's device. */
  const titleOfPush = async (from: object = { name: "ben", key: benKey }): Promise<string> => {
    let title = "";
    const worker = Object.assign(new EventTarget(), {
      navigator: { language: "en" },
      registration: {
        showNotification: async (shown: string) => {
          title = shown;
        },
        getNotifications: async () => [],
      },
    });
    showNotifications(worker as unknown as ServiceWorkerGlobalScope, {
      list: async (prefix) => [...(await deviceStore.list(prefix))],
    });
    const text = JSON.stringify({ notice: "letter", from, toKey: anaKey, language: "en" });
    await new Promise((waitUntil) =>
      worker.dispatchEvent(
        Object.assign(new Event("push"), { data: { text: () => text }, waitUntil }),
      ),
    );
    return title.replace(/\p{Cf}/gu, "");
  };
  return { ...network, ana, ben, anaKey, benKey, deviceStore, openAna, titleOfPush };
}

test("a friend has the last nickname that has arrived, by whichever way", async () => {
  // Ben renames himself while Ana is there, or while she is away, and may write before or after.
  const visit = fc.record({
    isTogether: fc.boolean(),
    writes: fc.constantFrom("before", "after", "never"),
  });
  await fc.assert(
    fc.asyncProperty(fc.array(visit, { minLength: 1, maxLength: 3 }), async (visits) => {
      const { open, openAna, close, done, clock, titleOfPush, anaKey, ...first } =
        await startFriends();
      await close(first.ana);
      await close(first.ben);
      let expected = "Ben";
      for (const [index, { isTogether, writes }] of visits.entries()) {
        const witness = isTogether ? await openAna() : undefined;
        const ben = await open("ben");
        const [former, nickname] = [ben.view().preferences.nickname, `Ben ${"ABC"[index]}`];
        if (writes === "before") await done(ben.writeLetter(anaKey, "hello"));
        await done(ben.setPreferences({ nickname }));
        if (writes === "after") await done(ben.writeLetter(anaKey, "hello"));
        await clock.pass({ seconds: 10 });
        if (isTogether || writes === "after") expected = nickname;
        else if (writes === "before") expected = former;
        if (witness !== undefined) {
          expect(witness.view().friends.all).toMatchObject([{ nickname }]);
          await close(witness);
          expect(await titleOfPush()).toBe(`A letter from ${nickname}`);
        }
        await close(ben);

        const ana = await openAna();
        const { friends, neighbours } = ana.view();
        expect(friends.all).toMatchObject([{ nickname: expected }]);
        expect(neighbours.find(({ name }) => name === "ben")?.nickname).toBe(expected);
        await close(ana);
        expect(await titleOfPush()).toBe(`A letter from ${expected}`);
      }
    }),
    {
      seed: 1,
      numRuns: 4,
      endOnFailure: true,
      examples: [
        [
          [
            { isTogether: true, writes: "before" },
            { isTogether: false, writes: "after" },
            { isTogether: true, writes: "never" },
          ],
        ],
      ],
    },
  );
});

test("the village knows the nickname in a letter, however soon its author leaves", async () => {
  const { open, close, done, clock, residents, ana, anaKey, ...first } = await startFriends();
  await close(first.ben);
  const pausesMs = fc.array(fc.nat(6000), { minLength: 1, maxLength: 3 });
  for (const [visit, pauses] of fc.sample(pausesMs, { seed: 1, numRuns: 8 }).entries()) {
    const ben = await open("ben");
    for (const [index, ms] of pauses.entries()) {
      await clock.pass({ ms });
      await done(ben.setPreferences({ nickname: `Ben ${visit} ${index}` }), 0.1);
    }
    const { nickname } = ben.view().preferences;
    await done(ben.writeLetter(anaKey, "hello"), 0.3);
    await close(ben);

    for (const { view } of residents)
      expect(view().neighbours.find(({ name }) => name === "ben")?.nickname).toBe(nickname);
    expect(ana.view().friends.all).toMatchObject([{ nickname }]);
  }
});

test("only a page lists a friend whom no neighbour knows, unless it is blocked or removed", async () => {
  const { open, close, done, benKey, ...first } = await startFriends();
  for (const nara of [first.ben, first.ana, ...first.residents]) await close(nara);
  const program = await first.openAna();
  expect(program.view().neighbours).toEqual([]);
  await close(program);

  const { deviceStore } = first;
  const page = await open("ana", { deviceStore, services: [pageNeighboursService] });
  const ben = { publicKey: benKey, nickname: "Ben", online: "OFFLINE" };
  for (const reason of ["blocked", undefined] as const) {
    page.runtime.apiOf(naraCacheService).setRemoval({ name: "ben", key: benKey }, reason);
    expect(page.view().neighbours).toMatchObject(reason ? [] : [ben]);
  }
  let shown = page.view();
  page.watch((delta) => (shown = withDelta(shown, delta)));
  await done(page.removeFriend(benKey));
  expect(shown.neighbours).toEqual([]);
});

test("a notification names nobody who is blocked or deleted, with or without a key", async () => {
  const { ana, benKey, done, clock, titleOfPush } = await startFriends();
  const titles = () => Promise.all([titleOfPush(), titleOfPush({ name: "ben" })]);
  const general = Array(2).fill(await titleOfPush({}));
  const named = ["A letter from Ben", "A letter from ben"];
  const titlesAfter = async (reason: "blocked" | "deleted" | undefined) => {
    ana.runtime.apiOf(naraCacheService).setRemoval({ name: "ben", key: benKey }, reason);
    await clock.pass({ seconds: 1 });
    return titles();
  };
  expect(await titlesAfter("blocked")).toEqual(general);
  expect(await titlesAfter(undefined)).toEqual(named);
  await done(ana.block(benKey, "ben", true));
  expect(await titles()).toEqual(general);
  await done(ana.block(benKey, "ben", false));
  expect(await titles()).toEqual(named);
  expect(await titlesAfter("deleted")).toEqual(general);
  // A friend's deletion outlasts the server's tombstone.
  expect(await titlesAfter(undefined)).toEqual(general);
  await done(ana.block(benKey, "ben", true));
  await done(ana.removeFriend(benKey));
  expect(await titles()).toEqual(general);
});
