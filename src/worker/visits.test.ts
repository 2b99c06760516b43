import { expect, test } from "vitest";
import { createVirtualClock, type VirtualClock } from "../nara/testing/virtual-clock.ts";
import type { AwayQuery, TimelineEntry } from "../nara/view/view.ts";
import type { NaraViewDelta } from "../nara/view/view-parts.ts";
import { sampleView } from "../ui/testing/sample-view.ts";
import { createMemoryValues, type MemoryValues } from "./testing/memory-values.ts";
import { createVisits } from "./visits.ts";

const minuteMs = 60_000;

/** A nara whose page is opened on a device. It answers questions about the past with the question. */
function openPage(
  clock: VirtualClock,
  values: MemoryValues,
  { id = "id", state = "open" as "open" | "connecting" } = {},
) {
  const asked: AwayQuery[] = [];
  const caughtUpFromNs: bigint[] = [];
  const sample = sampleView(7, 1e12);
  const view = {
    ...sample,
    mesh: { ...sample.mesh, trouble: "no relay" },
    plaza: state === "open" ? sample.plaza : { state, address: "wss://plaza.example", attempt: 1 },
  };
  const recall = {
    whileAway: async (query: AwayQuery) => {
      asked.push(query);
      return [];
    },
  };
  const catchUp = (sinceNs: bigint) => void caughtUpFromNs.push(sinceNs);
  const watchers = new Set<(delta: NaraViewDelta) => void>();
  const watch = (watcher: (delta: NaraViewDelta) => void) => {
    watchers.add(watcher);
    return () => watchers.delete(watcher);
  };
  const addLine = (isMine: boolean, more: Partial<TimelineEntry> = {}): void => {
    const line = { ...sample.timeline[0]!, isMine, isEvent: false, ...more };
    view.timeline = [...view.timeline, line];
    for (const watcher of watchers) watcher({ timeline: [line] });
  };
  const nara = { view: () => view, recall, catchUp, watch } as unknown as Parameters<
    typeof createVisits
  >[0]["nara"];
  const visits = createVisits({ nara, identity: { id, name: "me" }, values, clock });
  visits.start();
  return { visits, asked, caughtUpFromNs, addLine };
}

test("the first visit has no last one", async () => {
  const { visits, asked } = openPage(createVirtualClock(), createMemoryValues());
  expect(await visits.last()).toBeNull();
  expect(await visits.whileAway(null)).toBeNull();
  expect(asked).toEqual([]);
});

test("the next visit knows the neighbours of the last one, and asks for what happened since", async () => {
  const clock = createVirtualClock();
  const values = createMemoryValues();
  const first = openPage(clock, values);
  await clock.advance(10_000 + 2 * minuteMs);
  const endedAtMs = Number(clock.nowNs() / 1_000_000n);
  first.visits.stop();
  await clock.advance(90 * minuteMs);
  const { visits, asked, caughtUpFromNs } = openPage(clock, values);
  const last = await visits.last();
  expect(last).toMatchObject({ naraId: "id", endedAtMs });
  expect(last?.neighbours).toHaveLength(sampleView(7, 1e12).neighbours.length);
  await clock.advance(5 * minuteMs);
  await visits.whileAway(null);
  expect(asked).toMatchObject([
    { myName: "me", fromMs: endedAtMs, toMs: endedAtMs + 90 * minuteMs },
  ]);
  expect(caughtUpFromNs).toEqual([BigInt(endedAtMs) * 1_000_000n]);
});

test("the next visit does not tell what happened to my nara just before the browser was closed", async () => {
  const clock = createVirtualClock();
  const values = createMemoryValues();
  const first = openPage(clock, values);
  await clock.advance(40_000);
  const seenAtMs = Number(clock.nowNs() / 1_000_000n);
  first.addLine(true);
  await clock.advance(5000);
  first.addLine(false);
  first.visits.stop();
  await clock.advance(90 * minuteMs);
  first.addLine(true);
  const { visits, asked } = openPage(clock, values);
  await visits.whileAway(null);
  expect(asked).toMatchObject([{ fromMs: seenAtMs }]);
});

test("the next visit does not tell a tease between neighbours that the person saw before leaving", async () => {
  const clock = createVirtualClock();
  const values = createMemoryValues();
  const first = openPage(clock, values);
  await clock.advance(40_000);
  const seenAtMs = Number(clock.nowNs() / 1_000_000n);
  first.addLine(false, { id: "the tease", isEvent: true, action: "tease" });
  await clock.advance(5000);
  first.visits.stop();
  await clock.advance(90 * minuteMs);
  const { visits, asked } = openPage(clock, values);
  await visits.whileAway(null);
  expect(asked).toMatchObject([{ fromMs: seenAtMs }]);
  expect(asked[0]?.seenIds).toContain("the tease");
});

test("the greetings of the first seconds do not replace the last visit", async () => {
  const clock = createVirtualClock();
  const values = createMemoryValues();
  const { addLine } = openPage(clock, values);
  await clock.advance(3000);
  addLine(true);
  expect(await openPage(clock, values).visits.last()).toBeNull();
});

test("what the person has read is not told again, also if the nara starts again", async () => {
  const clock = createVirtualClock();
  const values = createMemoryValues();
  const first = openPage(clock, values);
  await clock.advance(minuteMs);
  first.visits.stop();
  await clock.advance(90 * minuteMs);
  const { visits } = openPage(clock, values);
  expect(await visits.whileAway(null)).toEqual([]);
  visits.markRead();
  expect(await visits.whileAway(null)).toBeNull();
  visits.stop();
  expect(await openPage(clock, values).visits.whileAway(null)).toBeNull();
});

test("the nara also tells what happened while its page was hidden", async () => {
  const { visits, asked } = openPage(createVirtualClock(), createMemoryValues());
  const hidden = { fromMs: 1000, toMs: 2000, before: [{ name: "fox", isOnline: true }] };
  await visits.whileAway(hidden);
  expect(asked).toEqual([{ myName: "me", ...hidden }]);
});

test("a short visit is remembered, too", async () => {
  const clock = createVirtualClock();
  const values = createMemoryValues();
  const { visits } = openPage(clock, values);
  await clock.advance(15_000);
  visits.stop();
  expect(await openPage(clock, values).visits.last()).toMatchObject({ naraId: "id" });
});

test("a page that is only reloaded has no summary", async () => {
  const clock = createVirtualClock();
  const values = createMemoryValues();
  openPage(clock, values).visits.stop();
  openPage(clock, values).visits.stop();
  await clock.advance(2 * minuteMs);
  const { visits, asked, caughtUpFromNs } = openPage(clock, values);
  await visits.whileAway(null);
  expect(asked).toEqual([]);
  expect(caughtUpFromNs).toEqual([]);
});

test("a visit without a connection does not replace the last one", async () => {
  const clock = createVirtualClock();
  const values = createMemoryValues();
  const first = openPage(clock, values);
  await clock.advance(minuteMs);
  first.visits.stop();
  const stored = values.stored.get("last visit");
  openPage(clock, values, { state: "connecting" });
  await clock.advance(30 * minuteMs);
  expect(stored).toBeDefined();
  expect(values.stored.get("last visit")).toEqual(stored);
});

test("visits of another nara, broken entries and broken storage count as none", async () => {
  const clock = createVirtualClock();
  const values = createMemoryValues();
  const first = openPage(clock, values);
  await clock.advance(minuteMs);
  first.visits.stop();
  expect(await openPage(clock, values, { id: "other" }).visits.last()).toBeNull();
  values.stored.set("last visit", { naraId: "id", neighbours: "many" });
  expect(await openPage(clock, values).visits.last()).toBeNull();
  values.failWith("no space");
  expect(await openPage(clock, values).visits.last()).toBeNull();
  await clock.advance(minuteMs);
});
