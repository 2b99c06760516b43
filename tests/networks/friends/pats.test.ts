/** Tests the list of a user's sites, and the pats of their readers (docs/explanation/embedding.md). */

import fc from "fast-check";
import { expect, test } from "vitest";
import { createSystemRandom } from "../../../src/adapters/random.ts";
import type { AppNara } from "../../../src/app/app-nara.ts";
import type { ServerApi } from "../../../src/app/base/server-api.ts";
import { createMemoryDevice } from "../../../src/app/testing/memory-device.ts";
import { createRecord } from "../../../src/app/user-data/records.ts";
import { userDataService } from "../../../src/app/user-data/user-data.ts";
import { err } from "../../../src/nara/base/result.ts";
import { tables } from "../../../src/server/store/tables.ts";
import { openPatCounter } from "../../../src/server/web/embed-routes.ts";
import { startPostNetwork } from "../../support/post-network.ts";

/** Starts Ana on the first of her two devices. */
async function startAna() {
  const network = await startPostNetwork();
  const { clock, store, server, done } = network;
  const devices = [createMemoryDevice(), createMemoryDevice()];
  const faults = { losesResponses: false };
  const wrapServer = (api: ServerApi): ServerApi => ({
    ...api,
    async request(method, params) {
      const response = await api.request(method, params);
      return faults.losesResponses ? err("unavailable") : response;
    },
  });
  const open = (device: number) =>
    network.open("ana", { deviceStore: devices[device]!, wrapServer });
  let ana = await open(0);
  const key = ana.runtime.me.publicKey;
  // Each use is a restart of the counter.
  const counter = () =>
    openPatCounter({ clock, store, random: createSystemRandom(), notify: server.api.notify });
  let readers = 0;
  return {
    ...network,
    faults,
    ana: () => ana,
    table: store.table(tables.pats),
    key,
    isHostOf: async (site: string) => !!(await counter().renewIfListed(key, site)),
    pat: (site?: string) => network.during(counter().add(key, `reader ${readers++}`, site), 3),
    add: (site: string) => done(ana.addSite({ site })),
    remove: (site: string) =>
      done(ana.removeSite(ana.view().sites.all.find((it) => it.site === site)!.id)),
    async switchTo(device: number, meanwhile?: () => Promise<unknown>) {
      await network.close(ana);
      await meanwhile?.();
      ana = await open(device);
    },
  };
}

function unreadOf(nara: AppNara): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const { site = "others", count, isRead } of nara.view().friends.pats)
    if (!isRead) counts[site] = (counts[site] ?? 0) + count;
  return counts;
}

test("pats are named by listed site, at once and on another device, until the site is removed", async () => {
  const { ana, add, remove, pat, switchTo, done, isHostOf } = await startAna();
  await add("blog.example");
  expect(ana().view().sites).toMatchObject({ all: [{ site: "blog.example" }], state: "saved" });
  for (const site of ["www.blog.example", "blog.example", "other.example", undefined])
    await pat(site);
  expect(unreadOf(ana())).toEqual({ "blog.example": 2, others: 2 });
  await done(ana().markPatsRead([ana().view().friends.pats.at(-1)!.id]));
  await switchTo(1, () => pat("blog.example"));
  expect(unreadOf(ana())).toEqual({ "blog.example": 3 });
  await remove("blog.example");
  await pat("blog.example");
  expect([unreadOf(ana()), await isHostOf("blog.example")]).toEqual([{ others: 4 }, false]);
});

test("no order of pats, devices, lost responses and restarts loses or repeats a pat", async () => {
  const steps = ["blog", "blog", "other", "device 0", "device 1", "lose", "recover", "read"];
  for (const order of fc.sample(
    fc.array(fc.constantFrom(...steps), { minLength: 14, maxLength: 14 }),
    {
      seed: 128,
      numRuns: 8,
    },
  )) {
    const { ana, add, pat, switchTo, faults, done, clock } = await startAna();
    await add("blog.example");
    for (const step of order) {
      if (step === "blog" || step === "other") await pat(`${step}.example`);
      else if (step === "read") await done(ana().markPatsRead());
      else if (step.startsWith("device")) await switchTo(Number(step.at(-1)));
      else faults.losesResponses = step === "lose";
    }
    faults.losesResponses = false;
    await clock.pass({ seconds: 40 });
    const made = (step: string, from = 0) => order.slice(from).filter((it) => it === step).length;
    for (const device of [0, 1]) {
      await switchTo(device);
      const { pats, patCount } = ana().view().friends;
      const sumOf = (site?: string) =>
        pats.reduce((sum, batch) => sum + (batch.site === site ? batch.count : 0), 0);
      expect([sumOf("blog.example"), sumOf(), patCount], order.join()).toEqual([
        made("blog"),
        made("other"),
        made("blog") + made("other"),
      ]);
      expect(unreadOf(ana())["blog.example"] ?? 0).toBeGreaterThanOrEqual(
        made("blog", order.lastIndexOf("read") + 1),
      );
    }
  }
});

test("a stale device does not set the list back, even without sync", async () => {
  const { ana, add, remove, switchTo, done, isHostOf } = await startAna();
  await add("old.example");
  await done(ana().setSyncEnabled(false));
  await switchTo(1);
  await remove("old.example");
  await add("new.example");
  await switchTo(0);
  expect([await isHostOf("old.example"), await isHostOf("new.example")]).toEqual([false, true]);
  expect(ana().view().sites).toMatchObject({ all: [{ site: "new.example" }], state: "saved" });
});

test("pats go on after the server was rolled back, or has lost the list", async () => {
  const { ana, add, pat, table, key, clock } = await startAna();
  await add("blog.example");
  await pat("blog.example");
  const backup = (await table.get(key))!;
  await pat("blog.example");
  for (const lose of [() => table.put(key, backup), () => table.delete(key)]) {
    await lose();
    await clock.pass({ seconds: 310 });
    await pat("blog.example");
  }
  expect(unreadOf(ana())).toEqual({ "blog.example": 4 });
});

test("the list is bounded, and says when the server has not confirmed it", async () => {
  const { ana, add, faults, clock } = await startAna();
  faults.losesResponses = true;
  for (let number = 0; number < 10; number++) await add(`${number}.example`);
  await add("0.example");
  await expect(add("more.example")).rejects.toThrow("too-many-sites");
  expect(ana().view().sites.state).toBe("offline");
  faults.losesResponses = false;
  await clock.pass({ seconds: 60 });
  expect([ana().view().sites.all.length, ana().view().sites.state]).toEqual([10, "saved"]);
});

test("pats that an earlier release has collected stay, and reading often keeps the sum", async () => {
  const { ana, pat, done } = await startAna();
  const earlier = { pats: [{ atMs: 1000, count: 3, isRead: false }], patCount: 8 };
  await done(
    ana()
      .runtime.apiOf(userDataService)
      .merge([createRecord("pats/all", earlier, 1000)]),
  );
  expect(unreadOf(ana())).toEqual({ others: 3 });
  for (let round = 0; round < 15; round++) {
    await pat();
    await done(ana().markPatsRead());
  }
  const { pats, patCount } = ana().view().friends;
  const sum = pats.reduce((total, { count }) => total + count, 0);
  expect([pats.length, sum, patCount, unreadOf(ana())]).toEqual([11, 18, 23, {}]);
});
