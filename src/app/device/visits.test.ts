import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { ok } from "../../nara/base/result.ts";
import { createTimers } from "../../nara/runtime/timers.ts";
import { createVirtualClock, type VirtualClock } from "../../simulation/virtual-clock.ts";
import { sampleView } from "../../ui/testing/sample-view.ts";
import { createMemoryValues, type MemoryValues } from "../../worker/testing/memory-values.ts";
import type { Activity } from "../activity/activity.ts";
import type { NaraViewDelta } from "../view/view-parts.ts";
import { visitsService } from "./visits.ts";

const minuteMs = 60_000;
const base = { id: "1", atMs: 2e12, actor: "fox", target: "me", isMine: true };
const tease: Activity = { ...base, type: "tease", reason: "random", isOwnIdea: false };

/** Starts the service on a fake nara, as if the user had opened the page. */
function openPage(
  clock: VirtualClock,
  values: MemoryValues,
  { id = "id", state = "open" as "open" | "connecting" } = {},
) {
  const sample = sampleView(7, 1e12);
  const view = {
    ...sample,
    activities: [] as Activity[],
    mesh: { ...sample.mesh, error: { code: "no-mesh", detail: "no relay" } as const },
    plaza: state === "open" ? sample.plaza : { state, address: "wss://plaza.example", attempt: 1 },
  };
  const watchers = new Set<(delta: NaraViewDelta) => void>();
  const watch = (watcher: (delta: NaraViewDelta) => void) => {
    watchers.add(watcher);
    return () => watchers.delete(watcher);
  };
  const add = (activity: Activity): void => {
    view.activities = [...view.activities, activity];
    for (const watcher of watchers) watcher({ activities: view.activities });
  };
  /** What the own-clout service knows. Undefined `opinions` never arrive. */
  const clout: { isCurrent: boolean; opinions?: readonly object[] } = { isCurrent: false };
  const run = () => (clout.opinions ? ok(clout.opinions) : new Promise(() => {}));
  const timers = createTimers(clock, console);
  const service = visitsService(values).setup(
    { me: { id }, clock, ...timers } as never,
    {
      feed: { add },
      history: { isChecked: () => true },
      ownClout: {
        follow() {},
        views: { clout: () => clout },
        commands: { listOpinionsOfMe: { run } },
      },
    } as never,
  );
  service.record({ view: () => view, watch });
  service.start();
  const visits = {
    async last() {
      const result = await service.commands.readLastVisit.run();
      return result.ok ? result.value : undefined;
    },
    async opinions(known: Partial<typeof clout>) {
      Object.assign(clout, known);
      const result = await service.commands.recallOpinionsOfMe.run();
      return result.ok ? result.value : undefined;
    },
    stop() {
      timers.cancelAll();
      service.stop();
    },
  };
  return { visits, add, view };
}

test("there is no last visit on the first visit", async () => {
  const { visits } = openPage(createVirtualClock(), createMemoryValues());
  expect(await visits.last()).toBeNull();
});

test("the next visit knows when the last one ended", async () => {
  const clock = createVirtualClock();
  const values = createMemoryValues();
  const first = openPage(clock, values);
  await clock.advance(10_000 + 2 * minuteMs);
  const endedAtMs = Number(clock.nowNs() / 1_000_000n);
  first.visits.stop();
  await clock.advance(90 * minuteMs);
  expect(await openPage(clock, values).visits.last()).toEqual({ naraId: "id", endedAtMs });
});

test("a tease just before the browser closes is available on later visits", async () => {
  const clock = createVirtualClock();
  const values = createMemoryValues();
  const first = openPage(clock, values);
  await clock.advance(40_000);
  first.add(tease);
  await clock.advance(5000);
  first.visits.stop();
  openPage(clock, values);
  await clock.advance(minuteMs);
  const { visits, view } = openPage(clock, values);
  await visits.last();
  expect(view.activities).toEqual([tease]);
});

test("the news that an earlier build has stored loads", async () => {
  const file = new URL("../../../tests/fixtures/browser/indexed-db.json", import.meta.url);
  const visit = JSON.parse(readFileSync(file, "utf8"))["last visit"];
  const values = createMemoryValues();
  values.stored.set("last visit", visit);
  const { visits, view } = openPage(createVirtualClock(), values, { id: visit.naraId });
  await visits.last();
  expect(view.activities).toMatchObject([{ type: "wave", target: "ana-fern" }]);
});

test("events in the first seconds do not trigger a save", async () => {
  const clock = createVirtualClock();
  const values = createMemoryValues();
  const { add } = openPage(clock, values);
  await clock.advance(3000);
  add(tease);
  await clock.advance(1);
  expect(await openPage(clock, values).visits.last()).toBeNull();
});

test("a short visit is stored too", async () => {
  const clock = createVirtualClock();
  const values = createMemoryValues();
  const { visits } = openPage(clock, values);
  await clock.advance(15_000);
  visits.stop();
  expect(await openPage(clock, values).visits.last()).toMatchObject({ naraId: "id" });
});

test("an offline visit does not overwrite the last one", async () => {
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

test("another nara's visit, an invalid entry and a storage failure all read as no visit", async () => {
  const clock = createVirtualClock();
  const values = createMemoryValues();
  const first = openPage(clock, values);
  await clock.advance(minuteMs);
  first.visits.stop();
  expect(await openPage(clock, values, { id: "other" }).visits.last()).toBeNull();
  values.stored.set("last visit", { naraId: "id", news: "many" });
  expect(await openPage(clock, values).visits.last()).toBeNull();
  values.failWith("no space");
  expect(await openPage(clock, values).visits.last()).toBeNull();
  await clock.advance(minuteMs);
});

test("the residents' last opinions stand in until current ones are there", async () => {
  const [clock, values] = [createVirtualClock(), createMemoryValues()];
  const lumi = { name: "lumi", points: 6.7, isGuess: false, cause: "postcard" };
  const ben = { ...lumi, name: "ben", isGuess: true };
  const first = openPage(clock, values).visits;
  expect(await first.opinions({ isCurrent: true, opinions: [lumi, ben] })).toEqual([lumi, ben]);

  const { visits } = openPage(clock, values);
  const last = [{ name: "lumi", points: 6.7 }];
  expect(await visits.opinions({})).toEqual(last);
  expect(await visits.opinions({ isCurrent: true, opinions: [] })).toEqual(last);
  expect(await visits.opinions({ opinions: [ben] })).toEqual(last);
  await visits.opinions({ opinions: [{ ...lumi, points: 0, cause: "nothing" }] });
  expect(await visits.opinions({ opinions: [] })).toEqual([]);
  expect(await openPage(clock, values, { id: "other" }).visits.opinions({ opinions: [] })).toEqual(
    [],
  );
});
