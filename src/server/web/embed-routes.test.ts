import { expect, test } from "vitest";
import { createSystemRandom } from "../../adapters/random.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { limits } from "../base/limits.ts";
import { createMemoryStore } from "../store/memory-store.ts";
import { mergeDevice, openPatEntries, type PatEntry } from "../store/pat-entries.ts";
import { tables } from "../store/tables.ts";
import { openPatCounter } from "./embed-routes.ts";

const [ana, ben] = ["203.0.113.7", "198.51.100.9"];

function startCounting() {
  const clock = createVirtualClock();
  // Reads omit expired entries, so the periodic sweep would only slow the years down.
  const store = createMemoryStore({ ...clock, after: () => () => {} });
  const restart = () =>
    openPatCounter({ clock, store, random: createSystemRandom(), notify: async () => {} });
  const sync = async (key: string, device: Partial<PatEntry> = {}) =>
    (
      await openPatEntries({ clock, store }).update(key, (entry) =>
        mergeDevice(entry, { sites: [], removed: [], tallies: [], ...device }),
      )
    ).entry;
  const countOf = async (key: string) =>
    (await sync(key)).tallies.reduce((sum, { count }) => sum + count, 0);
  return { clock, store, restart, sync, countOf, pats: restart() };
}

const idOf = (number: number): string => String(number).padStart(32, "a");
const blog = { id: idOf(1), site: "blog.example" };

test("concurrent pats count once per client IP and nara, whatever the site and the server", async () => {
  const { pats, restart, sync, countOf } = startCounting();
  await sync("alice", { sites: [blog] });
  await Promise.all([
    ...[ana, ana, ben].map((clientIp) => restart().add("alice", clientIp)),
    pats.add("alice", ana, blog.site),
    pats.add("bob", ana),
  ]);
  expect(await Promise.all(["alice", "alice", "bob"].map(countOf))).toEqual([2, 2, 1]);
});

test("a client IP can pat again on the next day, but not after a collection or a restart", async () => {
  const { clock, pats, restart, countOf } = startCounting();
  await pats.add("alice", ana);
  const restarted = restart();
  expect(await countOf("alice")).toBe(1);
  await restarted.add("alice", ana);
  expect(await countOf("alice")).toBe(1);
  await clock.advance(86_400_000);
  await restarted.add("alice", ana);
  expect(await countOf("alice")).toBe(2);
});

test("only listed sites are stored by name, and an entry is bounded whatever arrives", async () => {
  const { store, pats, sync } = startCounting();
  const stored = async () => fromUtf8((await store.table(tables.pats).get("alice"))!);
  const siteOf = (number: number) => `${`${"a".repeat(60)}.`.repeat(4)}n${number}`;
  for (let number = 0; number < 150; number++) {
    const sites = [{ id: idOf(number), site: siteOf(number) }];
    await sync("alice", { sites, removed: number < 20 ? [] : [idOf(number - 20)] });
    await pats.add("alice", `reader ${number}`, siteOf(number));
    await pats.add("alice", `stranger ${number}`, `unlisted-${number}.example`);
  }
  const { sites, tallies } = await sync("alice", {
    sites: [{ id: idOf(999), site: "more.example" }],
  });
  expect([sites.length, tallies.length]).toEqual([20, 121]);
  expect(tallies.find(({ listing }) => listing === undefined)?.count).toBe(150);
  expect(await stored()).not.toMatch(/unlisted|more|n129/);
  expect((await stored()).length).toBeLessThan(24 * 1024);
});

test("a site that shows its host keeps the list alive, and other sites do not", async () => {
  const { clock, pats, sync } = startCounting();
  await sync("alice", { sites: [blog] });
  const mostOfTtlMs = 0.7 * tables.pats.ttlMs;
  for (const site of ["blog.example", "www.blog.example"]) {
    await clock.advance(mostOfTtlMs);
    expect(!!(await pats.renewIfListed("alice", site))).toBe(true);
  }
  await clock.advance(mostOfTtlMs);
  for (const site of ["other.example", "a.blog.example", "%"])
    expect(!!(await pats.renewIfListed("alice", site))).toBe(false);
  await clock.advance(mostOfTtlMs);
  expect(!!(await pats.renewIfListed("alice", blog.site))).toBe(false);
});

test("a reader's site is parsed only if it has the form and the length of a host name", async () => {
  const { pats, sync } = startCounting();
  await sync("alice", { sites: [blog] });
  const texts = [" ".repeat(15_000), "www.".repeat(100), "https://"].map((it) => it + blog.site);
  for (const text of texts) {
    expect(!!(await pats.renewIfListed("alice", text))).toBe(false);
    await pats.add("alice", text, text);
  }
  expect((await sync("alice")).tallies.map(({ listing }) => listing)).toEqual([undefined]);
});

test("the count that an earlier release has stored goes on", async () => {
  const { store, pats, countOf } = startCounting();
  await store.table(tables.pats).put("alice", utf8("7"));
  await pats.add("alice", ana);
  expect(await countOf("alice")).toBe(8);
});

test("one client IP cannot fill the table, and its limit does not affect others", async () => {
  const { pats, countOf } = startCounting();
  const { pattedNaras } = limits.hosting;
  for (let number = 1; number <= pattedNaras; number++) await pats.add(`nara ${number}`, ana);
  await pats.add("alice", ana);
  await pats.add("alice", ben);
  expect([await countOf(`nara ${pattedNaras}`), await countOf("alice")]).toEqual([1, 1]);
  const days = tables.pats.ttlMs / tables.patters.ttlMs;
  expect(pattedNaras * days).toBeLessThan(tables.pats.maxEntries(1) / 2);
});

test("the store does not reveal who has patted whom, and forgets the client IP after a day", async () => {
  const { clock, store, pats } = startCounting();
  await pats.add("alice", ana);
  const patters = store.table(tables.patters);
  const keys = (await patters.list("")).filter((key) => !key.startsWith("secret"));
  const values = await Promise.all(keys.map((key) => patters.get(key)));
  expect([...keys, ...values.map((value) => fromUtf8(value!))].join()).toMatch(
    /^[0-9a-f]{16},[0-9a-f]{16}$/,
  );
  await clock.advance(86_400_000);
  expect(await patters.list("")).toEqual([]);
});
