/** Tests leader election and failover between tabs in a browser without SharedWorker. */
import { expect, test } from "vitest";
import { newSyncEvent } from "../../nara/events/sync-event.ts";
import { createHostLink, type HostLink } from "../page/host-link.ts";
import { createProfile } from "../testing/test-host.ts";
import { createTestTabs } from "../testing/test-tabs.ts";
import type { HostState } from "./messages.ts";

test("when the leading tab closes, the next one resumes the nara without a chau", async () => {
  const { openTab, host } = setUp();
  const [first, second, third] = [await openTab(), await openTab(), await openTab()];
  expect(host.workers).toHaveLength(1);
  host.naras.first().change({ gesturesReadUntilMs: 7 });
  first.link.leave();
  await host.pass(100);
  expect(host.workers).toHaveLength(2);
  expect(host.naras.all.map(({ calls }) => calls)).toEqual([["start"], ["start"]]);
  const souls = host.naras.all.map(({ identity }) => identity.soulText);
  expect(souls[1]).toBe(souls[0]);
  for (const tab of [second, third]) expect(tab.state()).toMatchObject({ status: "running" });
  expect(second.epoch()).toBe(third.epoch());
  expect(second.epoch()).not.toBe(first.epoch());
});

test("the next tab resumes with the ledger of the latest copy", async () => {
  const { openTab, host } = setUp();
  const first = await openTab();
  const addEvent = (timeNs: number) => host.naras.first().memories.push(tease(timeNs));
  addEvent(1);
  const second = await openTab();
  addEvent(2);
  await host.pass(60_000);
  addEvent(3);
  first.link.leave();
  await host.pass(100);
  expect(await host.naras.all.at(-1)?.ledgerAfterImports()).toEqual([tease(1), tease(2)]);
  const third = await openTab();
  second.link.leave();
  await host.pass(100);
  expect(third.state()).toMatchObject({ status: "running" });
  expect(await host.naras.all.at(-1)?.ledgerAfterImports()).toEqual([tease(1), tease(2)]);
});

test("a tab that returns from the back/forward cache follows the new leading tab", async () => {
  const { openTab, host } = setUp();
  const [first, second] = [await openTab(), await openTab()];
  first.link.leave();
  await host.pass(100);
  first.link.hello();
  await host.pass(100);
  expect(first.epoch()).toBe(second.epoch());
  expect(host.workers).toHaveLength(2);
});

test("a single tab that returns from the back/forward cache starts its nara again", async () => {
  const { openTab, host } = setUp();
  const tab = await openTab();
  tab.link.leave();
  await host.pass(100);
  expect(host.naras.first().calls).toEqual(["start", "stop"]);
  tab.link.hello();
  await host.pass(100);
  expect(host.naras.all.at(-1)?.calls).toEqual(["start"]);
  expect(tab.state()).toMatchObject({ status: "running" });
});

test("a visible tab takes the lead from a frozen one, which follows when it is resumed", async () => {
  const { openTab, host } = setUp();
  const [first, second] = [await openTab(), await openTab()];
  const [frozen] = host.workers;
  frozen?.freeze();
  second.link.hello();
  await host.pass(5100);
  expect(host.workers).toHaveLength(2);
  frozen?.resume();
  await host.pass(100);
  expect(first.epoch()).toBe(second.epoch());
  await host.pass(3_600_000);
  expect(host.workers).toHaveLength(2);
  expect(host.naras.all.map(({ calls }) => calls)).toEqual([["start"], ["start"]]);
});

test("a nara does not resume from another nara's copy", async () => {
  const { openTab, host } = setUp();
  const [first] = [await openTab(), await openTab()];
  host.naras.first().memories.push(tease(1));
  await host.pass(60_000);
  first.link.post({ type: "command", id: 1, name: "startAnew", input: [] });
  await host.pass(100);
  first.link.leave();
  await host.pass(100);
  expect(host.naras.all).toHaveLength(3);
  expect(await host.naras.all.at(-1)?.ledgerAfterImports()).toEqual([]);
});

test("a tab that opens while the leading one still loads its worker gets the same nara", async () => {
  const { openTab, host } = setUp();
  const [first, second] = await Promise.all([openTab(), openTab()]);
  expect(first.epoch()).toBe(second.epoch());
  expect(host.workers).toHaveLength(1);
});

const tease = (timeNs: number) =>
  newSyncEvent("social", BigInt(timeNs), { type: "tease", actor: "alice", target: "bob" });

function setUp() {
  const profile = createProfile();
  const host = createTestTabs(profile);
  let tabs = 0;
  const openTab = async () => {
    tabs += 1;
    const link = createHostLink({
      clock: profile.clock,
      locks: profile.locks,
      origin: "https://nara.example",
      loadedAtMs: 1000,
      reload: () => {},
      pageLock: `page ${tabs}`,
      bringsNara: false,
      isVisible: () => true,
      openWorker: host.openPort,
    });
    const tab = watch(link);
    link.hello();
    await host.pass(100);
    return tab;
  };
  return { host, openTab };
}

function watch(link: HostLink) {
  let state: HostState | undefined;
  let epoch = "";
  link.onMessage((message) => {
    if (message.type === "welcome") epoch = message.epoch;
    if (message.type === "state") state = message.state;
  });
  return { link, state: () => state, epoch: () => epoch };
}
