import { expect, test } from "vitest";
import { hostAcceptance } from "../testing/host-acceptance.ts";
import { createProfile, createTestHost, openPage, runCommand } from "../testing/test-host.ts";
import { createTestTabs } from "../testing/test-tabs.ts";

hostAcceptance("shared", () => createTestHost());
hostAcceptance("leading-tab", () => createTestTabs());
hostAcceptance("single-page", () => createTestTabs(createProfile(), { hasWebLocks: false }));

test("a page gets pending changes of the view before the result of a command", async () => {
  const host = createTestHost();
  const page = await openPage(host);
  const before = page.received.length;
  const nara = host.naras.all[0]!;
  nara.hosted.flushView = () => nara.change({ gesturesReadUntilMs: 5000 });
  await runCommand(host, page, "exportSoul", []);
  expect(page.received.slice(before).map(({ type }) => type)).toEqual(["delta", "result"]);
});

test("pages follow the announced capabilities, and an outage withdraws none", async () => {
  const profile = createProfile();
  const page = await openPage(createTestHost(profile));
  const shownAfter = (header: string | null) => {
    profile.capabilities.update(header);
    return page.received.findLast((message) => message.type === "state")?.capabilities;
  };
  expect(shownAfter(null)).toBeUndefined();
  expect(shownAfter("mesh, sync, teleport")).toEqual(new Set(["mesh", "sync"]));
  expect(shownAfter(null)).toEqual(new Set(["mesh", "sync"]));
  expect(shownAfter("mesh")).toEqual(new Set(["mesh"]));
});
