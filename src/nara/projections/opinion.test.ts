import { expect, test } from "vitest";
import type { CheckpointPayload } from "../events/checkpoint.ts";
import type { ObservationPayload } from "../events/observation.ts";
import { newSyncEvent, type SyncEvent } from "../events/sync-event.ts";
import { createOpinions } from "./opinion.ts";
import { createUptimes } from "./uptime.ts";
import { whyOpinion } from "./why-opinion.ts";

const second = 1_000_000_000n;
const observedBy = (observer: string, atS: bigint, changes: Partial<ObservationPayload> = {}) =>
  newSyncEvent("observation", atS * second, {
    observer,
    subject: "alice",
    type: "restart",
    importance: 3n,
    start_time: 1000n,
    ...changes,
  });
const restartsObservedBy = (
  observer: string,
  atS: bigint,
  restart_num: bigint,
  start_time = 1000n,
) => observedBy(observer, atS, { restart_num, start_time });
const checkpointAt = (
  as_of_time: bigint,
  observation: Partial<CheckpointPayload["observation"]>,
) => {
  const zero = newSyncEvent("checkpoint", 1n, {}).payload.observation;
  return newSyncEvent("checkpoint", as_of_time * second, {
    subject: "alice",
    as_of_time,
    observation: { ...zero, ...observation },
  });
};
const after = (...events: readonly SyncEvent[]) => {
  const uptimes = createUptimes();
  const strangers = new Set<string>();
  const opinions = createOpinions(uptimes, {
    has: (name) => !strangers.has(name),
    version: () => strangers.size,
  });
  for (const event of events) {
    uptimes.add(event);
    opinions.add(event, undefined);
  }
  return { opinions, strangers, ofAlice: () => opinions.opinionOf("alice", 10_000) };
};

test("an observer counts once, with its newest observation", () => {
  const flood = [50n, 51n, 52n, 53n, 54n].map((count, index) =>
    restartsObservedBy("liar", 2000n + BigInt(index), count),
  );
  const { ofAlice } = after(
    ...flood,
    restartsObservedBy("bob", 2000n, 20n),
    restartsObservedBy("carol", 2000n, 20n),
  );
  expect(ofAlice().restarts).toBe(31); // ⌊(54 + 20 + 20) / 3⌋
});

test("the order of arrival does not matter", () => {
  const history = [
    restartsObservedBy("bob", 2000n, 9n),
    restartsObservedBy("bob", 3000n, 4n),
    restartsObservedBy("carol", 2500n, 6n),
  ];
  expect(after(...history).ofAlice()).toEqual(after(...history.toReversed()).ofAlice());
  expect(after(...history).ofAlice().restarts).toBe(5);
});

test("with a single observer its highest count is believed", () => {
  expect(
    after(restartsObservedBy("bob", 2000n, 7n), restartsObservedBy("bob", 3000n, 5n)).ofAlice()
      .restarts,
  ).toBe(7);
});

test("a peer that vouches for many observers counts once", () => {
  const { opinions, ofAlice } = after(
    restartsObservedBy("bob", 2000n, 3n),
    restartsObservedBy("carol", 2000n, 3n),
  );
  const hearsay = Array.from({ length: 9 }, (_, index) =>
    restartsObservedBy(`friend-${index}`, 2000n, 12n),
  );
  for (const event of hearsay) opinions.add(event, "mallory");
  expect(ofAlice().restarts).toBe(6); // ⌊(3 + 3 + 12) / 3⌋
  for (const event of hearsay) opinions.remove(event, "mallory");
  expect(ofAlice().restarts).toBe(3);
});

test("what a nara signed counts more than what it vouches for", () => {
  const { opinions, ofAlice } = after(restartsObservedBy("bob", 2000n, 3n));
  opinions.add(restartsObservedBy("dave", 3000n, 9n), "bob");
  opinions.add(restartsObservedBy("dave", 3000n, 9n), "carol");
  expect(ofAlice().restarts).toBe(6); // ⌊(3 + 9) / 2⌋
});

test("a later first-seen that a peer vouches for does not make a nara younger", () => {
  const { opinions, ofAlice } = after();
  const firstSeenBy = (observer: string, atS: bigint) =>
    observedBy(observer, atS, { type: "first-seen", start_time: atS });
  opinions.add(firstSeenBy("dave", 1000n), "bob");
  opinions.add(firstSeenBy("restarted", 5000n), "bob");
  expect(ofAlice().startTimeS).toBe(1000);
});

test("times after the observation itself, and impossible counts, are not believed", () => {
  const { ofAlice } = after(
    observedBy("bob", 2000n, { start_time: 2061n, last_restart: 2061n, restart_num: 1_000_001n }),
  );
  expect(ofAlice()).toEqual({ startTimeS: 0, restarts: 0, lastRestartS: 0, totalUptimeS: 0 });
  const edge = after(observedBy("bob", 2000n, { start_time: 2060n, last_restart: 2060n }));
  expect(edge.ofAlice()).toMatchObject({ startTimeS: 2060, lastRestartS: 2060 });
});

test("start time, restarts and uptime come from a checkpoint, even without observations", () => {
  const checkpoint = checkpointAt(5000n, { start_time: 900n, restarts: 40n, total_uptime: 77n });
  expect(after(checkpoint).ofAlice()).toEqual({
    startTimeS: 900,
    restarts: 40,
    lastRestartS: 0,
    totalUptimeS: 77,
  });
  const early = observedBy("bob", 2000n, { restart_num: 3n, last_restart: 1900n });
  expect(after(checkpoint, early).ofAlice()).toMatchObject({
    startTimeS: 900,
    restarts: 40,
    lastRestartS: 1900,
  });
});

test("after a checkpoint, a higher count needs two reporters", () => {
  const checkpoint = checkpointAt(5000n, { restarts: 40n });
  const { opinions, ofAlice } = after(checkpoint, restartsObservedBy("bob", 6000n, 43n));
  expect(ofAlice().restarts).toBe(40);
  opinions.add(restartsObservedBy("carol", 6000n, 43n), undefined);
  expect(ofAlice().restarts).toBe(43);
});

test("after a checkpoint, two reporters are enough to add a restart that others have missed", () => {
  const checkpoint = checkpointAt(5000n, { restarts: 0n });
  const first = ["bob", "carol", "dave"].map((name) => restartsObservedBy(name, 6000n, 1n));
  const second = ["bob", "carol"].map((name) => restartsObservedBy(name, 7000n, 2n));
  const liar = restartsObservedBy("liar", 7000n, 900n);
  const { opinions, ofAlice } = after(checkpoint, ...first, ...second, liar);
  expect(ofAlice().restarts).toBe(2);
  expect(
    whyOpinion(opinions, "alice", "restarts").map(({ reporter, value, status }) => [
      reporter,
      value,
      status,
    ]),
  ).toEqual([
    ["", 0, "kept"],
    ["bob", 2, "kept"],
    ["carol", 2, "kept"],
    ["liar", 900, "outlier"],
    ["bob", 1, "superseded"],
    ["carol", 1, "superseded"],
    ["dave", 1, "superseded"],
  ]);
});

test("a checkpoint does not erase restarts that two naras reported before it", () => {
  const reported = ["bob", "carol"].map((name) => restartsObservedBy(name, 2000n, 1n));
  const { opinions, ofAlice } = after(...reported, checkpointAt(5000n, { restarts: 0n }));
  expect(ofAlice().restarts).toBe(1);
  expect(opinions.confirmedRestartsOf("alice")).toBe(1);
  expect(whyOpinion(opinions, "alice", "restarts").map(({ status }) => status)).toEqual([
    "kept",
    "kept",
    "kept",
  ]);
});

test("start times after a checkpoint count, but not many from a single observer", () => {
  const honest = ["bob", "carol", "dave"].map((name) => restartsObservedBy(name, 6000n, 0n, 5500n));
  const invented = Array.from({ length: 30 }, (_, index) =>
    restartsObservedBy("liar", 6100n, 0n, 5600n + BigInt(index)),
  );
  expect(
    after(checkpointAt(5000n, { restarts: 40n }), ...honest, ...invented).ofAlice().restarts,
  ).toBe(41);
});

test("a restart is confirmed if two reporters agree, or if nobody else has reported anything", () => {
  const { opinions } = after(restartsObservedBy("bob", 2000n, 3n));
  const confirmedAfter = (...events: readonly SyncEvent[]): number => {
    for (const event of events) opinions.add(event, undefined);
    return opinions.confirmedRestartsOf("alice");
  };
  expect(confirmedAfter()).toBe(3);
  expect(confirmedAfter(observedBy("carol", 2000n, { type: "first-seen" }))).toBe(0);
  expect(confirmedAfter(restartsObservedBy("dave", 2000n, 2n))).toBe(2);
  expect(confirmedAfter(restartsObservedBy("erin", 2000n, 3n))).toBe(3);
  expect(opinions.confirmedRestartsOf("nobody")).toBe(0);
});

test("removed observations are no longer believed", () => {
  const { opinions, ofAlice } = after(
    restartsObservedBy("bob", 2000n, 3n),
    restartsObservedBy("carol", 2000n, 9n),
  );
  opinions.remove(restartsObservedBy("carol", 2000n, 9n), undefined);
  expect(ofAlice().restarts).toBe(3);
  opinions.remove(restartsObservedBy("bob", 2000n, 3n), undefined);
  expect(ofAlice()).toEqual({ startTimeS: 0, restarts: 0, lastRestartS: 0, totalUptimeS: 0 });
});

test("the reasons show which observations count, which are outliers and which are superseded", () => {
  const [old, bob, carol, liar] = [
    restartsObservedBy("bob", 2000n, 4n),
    restartsObservedBy("bob", 2001n, 5n),
    restartsObservedBy("carol", 2002n, 5n),
    restartsObservedBy("liar", 2003n, 500n),
  ] as const;
  const { opinions } = after(old, bob, carol, liar);
  expect(whyOpinion(opinions, "alice", "restarts")).toEqual([
    { id: liar.id, status: "outlier", reporter: "liar", value: 500 },
    { id: carol.id, status: "kept", reporter: "carol", value: 5 },
    { id: bob.id, status: "kept", reporter: "bob", value: 5 },
    { id: old.id, status: "superseded", reporter: "bob", value: 4 },
  ]);
  expect(whyOpinion(opinions, "alice", "start-time").map(({ status }) => status)).toEqual([
    "kept",
    "kept",
    "kept",
    "superseded",
  ]);
  expect(whyOpinion(opinions, "alice", "last-restart")).toEqual([]);
});

test("a checkpoint comes first among the reasons", () => {
  const checkpoint = checkpointAt(5000n, { start_time: 900n, restarts: 40n });
  const observed = restartsObservedBy("bob", 2000n, 3n);
  const { opinions } = after(observed, checkpoint);
  for (const [belief, value] of [
    ["start-time", 900],
    ["restarts", 40],
  ] as const) {
    const [first, second] = whyOpinion(opinions, "alice", belief);
    expect(first).toEqual({ id: checkpoint.id, status: "kept", reporter: "", value });
    expect(second).toMatchObject({ id: observed.id, status: "superseded" });
  }
});

test("only observers with standing count", () => {
  const sybils = Array.from({ length: 20 }, (_, index) =>
    restartsObservedBy(`sybil-${index}`, 3000n, 99n, 5n),
  );
  const { opinions, strangers, ofAlice } = after(restartsObservedBy("bob", 2000n, 3n), ...sybils);
  expect(ofAlice()).toMatchObject({ restarts: 99 });
  for (const { payload } of sybils) strangers.add(payload.observer);
  expect(ofAlice()).toMatchObject({ restarts: 3, startTimeS: 1000 });
  const kept = whyOpinion(opinions, "alice", "restarts").filter(({ status }) => status === "kept");
  expect(kept.map(({ reporter }) => reporter)).toEqual(["bob"]);
});

test("an observer that has long stopped reporting does not keep the number of restarts low", () => {
  const restart = (observer: string, atS: bigint, restart_num: bigint) =>
    observedBy(observer, atS, { restart_num, last_restart: atS });
  const current = [restart("bob", 9000n, 80n), restart("carol", 9001n, 80n)];
  const { opinions, ofAlice } = after(restart("dave", 2000n, 20n), ...current);
  expect(ofAlice().restarts).toBe(80);
  expect(whyOpinion(opinions, "alice", "restarts").at(-1)?.status).toBe("superseded");
  expect(after(restart("dave", 9002n, 20n), ...current).ofAlice().restarts).toBe(60);
});
