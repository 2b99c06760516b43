import fc from "fast-check";
import { expect, test } from "vitest";
import { newSyncEvent, type SyncEvent } from "../events/sync-event.ts";
import { createLedger, type Ledger } from "../ledger/ledger.ts";
import { addEvent } from "../testing/add-event.ts";
import { createProjections, type Projections } from "./projections.ts";
import type { CloutGiver } from "./social-weight.ts";
import { maxReasons, whyBelieved } from "./why-believed.ts";
import { whyOpinion } from "./why-opinion.ts";

const giver: CloutGiver = {
  soulText: "test-soul",
  personality: { agreeableness: 40, sociability: 75, chill: 20 },
};
const nowNs = 5_000_000_000_000n;
const nowS = 5000;
const clock = { nowNs: () => nowNs };
const names = ["alice", "bob", "carol"];

const anyName = fc.constantFrom(...names);
const anyTime = fc
  .integer({ min: 1, max: 4000 })
  .map((seconds) => BigInt(seconds) * 1_000_000_000n);
const anySeconds = fc.integer({ min: 0, max: 4500 }).map(BigInt);
const anyObservation = fc
  .record({
    tsNs: anyTime,
    observer: anyName,
    subject: anyName,
    type: fc.constantFrom("restart", "first-seen", "status-change"),
    online_state: fc.constantFrom("ONLINE", "OFFLINE", "MISSING"),
    start_time: anySeconds,
    restart_num: fc.integer({ min: 0, max: 9 }).map(BigInt),
    last_restart: anySeconds,
    is_backfill: fc.boolean(),
  })
  .map(({ tsNs, ...payload }) => newSyncEvent("observation", tsNs, { importance: 3n, ...payload }));
const anySocial = fc
  .record({
    tsNs: anyTime,
    actor: anyName,
    target: anyName,
    type: fc.constantFrom("tease", "observed", "gossip", "observation", "service"),
    reason: fc.constantFrom("", "comeback", "random", "journey-pass", "offline", "stash-stored"),
  })
  .map(({ tsNs, ...payload }) => newSyncEvent("social", tsNs, payload));
const anyPing = fc
  .record({
    tsNs: anyTime,
    observer: anyName,
    target: anyName,
    rtt: fc.integer({ min: 1, max: 300 }),
  })
  .map(({ tsNs, ...payload }) => newSyncEvent("ping", tsNs, payload));
const anyCheckpoint = fc
  .record({ tsNs: anyTime, subject: anyName, asOfS: anySeconds, restarts: anySeconds })
  .map(({ tsNs, subject, asOfS, restarts }) => {
    const zero = newSyncEvent("checkpoint", 1n, {}).payload.observation;
    const observation = { ...zero, restarts, start_time: asOfS / 2n, total_uptime: restarts };
    return newSyncEvent("checkpoint", tsNs, { subject, as_of_time: asOfS + 1n, observation });
  });
const anyPresence = fc
  .tuple(anyTime, anyName, fc.boolean())
  .map(([tsNs, From, comes]) =>
    comes
      ? newSyncEvent("hey-there", tsNs, { From, PublicKey: "key" })
      : newSyncEvent("chau", tsNs, { From }),
  );
const anyEvent: fc.Arbitrary<SyncEvent> = fc.oneof(
  anyObservation,
  anySocial,
  anyPing,
  anyCheckpoint,
  anyPresence,
);
const anyStep = fc.record({
  event: anyEvent,
  voucher: fc.option(anyName, { nil: undefined, freq: 2 }),
});

const take = (ledger: Ledger, event: SyncEvent, voucher?: string) =>
  addEvent(ledger, event, voucher === undefined ? {} : { tier: "vouched", voucher });

const beliefs = (
  { online, opinions, uptimes, clout, teases, roundTrips }: Projections,
  subjects: readonly string[] = names,
) => ({
  ofEach: subjects.map((name) => ({
    latestPresence: online.latestPresenceOf(name),
    opinion: opinions.opinionOf(name, nowS),
    uptime: uptimes.uptimeOf(name, nowS),
    friends: teases.friendsOf(name),
    why: [
      online.why(name, maxReasons),
      uptimes.why(name),
      ...(["start-time", "restarts", "last-restart"] as const).map((belief) =>
        whyOpinion(opinions, name, belief),
      ),
    ].map((reasons) => new Set(reasons.map((reason) => JSON.stringify(reason)))),
  })),
  clout: clout.scores(nowS),
  teases: teases.givenByName(),
  gridMs: roundTrips.gridMs(),
});

test("after any history, the projections are the same as if the remaining events were added anew", () => {
  const history = fc.array(anyStep, { maxLength: 60 });
  fc.assert(
    fc.property(history, fc.integer({ min: 1, max: 30 }), anyName, (steps, capacity, left) => {
      const ledger = createLedger({ capacity });
      const incremental = createProjections(ledger, giver, clock);
      // The uptime of these naras also has the total of events that a full ledger has forgotten.
      const withTotal = new Set<string>();
      ledger.onForget(({ event, reason }) => {
        const isCounted =
          event.kind === "checkpoint" ||
          (event.kind === "observation" && event.payload.type === "status-change");
        if (isCounted && reason === "capacity") withTotal.add(event.payload.subject);
      });
      for (const [index, { event, voucher }] of steps.entries()) {
        take(ledger, event, voucher);
        if (index % 7 === 6) beliefs(incremental);
        if (index % 20 === 19) ledger.removeNaras([left]);
      }
      ledger.setCapacity(Math.ceil(capacity / 2));
      const replayed = createProjections(ledger, giver, clock);
      const others = names.filter((name) => !withTotal.has(name));
      expect(beliefs(incremental, others)).toEqual(beliefs(replayed, others));
      for (const name of names) ledger.removeNaras([name]);
      const empty = createProjections(createLedger({ capacity }), giver, clock);
      expect(beliefs(incremental)).toEqual(beliefs(empty));
    }),
    { numRuns: 300 },
  );
});

const tease = (tsNs: bigint, actor = "alice", target = "bob") =>
  newSyncEvent("social", tsNs, { type: "tease", actor, target });

test("a full ledger keeps the uptime of a nara until it has forgotten all events of this nara", () => {
  const ledger = createLedger({ capacity: 3 });
  const { uptimes } = createProjections(ledger, giver, clock);
  const change = (atS: bigint, online_state: string) =>
    newSyncEvent("observation", atS * 1_000_000_000n, {
      ...{ observer: "bob", subject: "alice", type: "status-change", importance: 2n },
      online_state,
    });
  const greeting = (From: string, atS: bigint) => ({
    ...newSyncEvent("hey-there", atS * 1_000_000_000n, { From, PublicKey: "key" }),
    emitter: From,
  });
  take(ledger, change(100n, "ONLINE"));
  take(ledger, change(130n, "OFFLINE"));
  take(ledger, greeting("alice", 140n));
  for (const name of ["bob", "carol"]) take(ledger, greeting(name, 150n));
  expect(ledger.targeting("observation", "alice")).toEqual([]);
  expect(uptimes.uptimeOf("alice", 200)).toBe(30);
  ledger.setCapacity(4);
  take(ledger, { ...tease(150_000_000_000n, "alice", "erin"), emitter: "alice" });
  expect(ledger.removeNaras(["erin"])).toBe(1);
  expect(uptimes.uptimeOf("alice", 200)).toBe(30);
  ledger.setCapacity(3);
  take(ledger, greeting("dave", 160n));
  expect(ledger.about("alice")).toEqual([]);
  expect(uptimes.uptimeOf("alice", 200)).toBe(0);
});

const restart = (tsNs: bigint, observer: string, restart_num: bigint) =>
  newSyncEvent("observation", tsNs, {
    observer,
    subject: "alice",
    type: "restart",
    importance: 3n,
    start_time: 1n,
    restart_num,
  });

test("the projections change immediately when the ledger adds or forgets an event", () => {
  const ledger = createLedger({ capacity: 10 });
  const { online, teases } = createProjections(ledger, giver, clock);
  addEvent(ledger, tease(nowNs));
  expect(online.statusOf("alice", nowNs)).toBe("ONLINE");
  expect(teases.givenByName().get("alice")).toBe(1);
  ledger.removeNaras(["bob"]);
  expect(online.statusOf("alice", nowNs)).toBe("");
  expect(teases.givenByName().has("alice")).toBe(false);
});

test("events that were in the ledger before count too", () => {
  const ledger = createLedger({ capacity: 10 });
  addEvent(ledger, tease(nowNs));
  expect(createProjections(ledger, giver, clock).teases.givenByName().get("alice")).toBe(1);
});

test("hearsay counts in opinions and nowhere else", () => {
  const ledger = createLedger({ capacity: 10 });
  const { online, opinions, clout } = createProjections(ledger, giver, clock);
  take(ledger, restart(nowNs, "bob", 3n), "carol");
  take(ledger, tease(nowNs), "carol");
  expect(opinions.opinionOf("alice", nowS).restarts).toBe(3);
  expect(online.names()).toEqual([]);
  expect(clout.scores(nowS)).toEqual(new Map());
});

test("each peer that vouches is a reporter, until the signed event replaces them all", () => {
  const ledger = createLedger({ capacity: 10 });
  const { opinions } = createProjections(ledger, giver, clock);
  const observation = restart(nowNs, "bob", 3n);
  take(ledger, observation, "carol");
  take(ledger, observation, "dave");
  expect(whyOpinion(opinions, "alice", "restarts").map(({ reporter }) => reporter)).toEqual([
    "carol",
    "dave",
  ]);
  take(ledger, observation);
  expect(whyOpinion(opinions, "alice", "restarts").map(({ reporter }) => reporter)).toEqual([
    "bob",
  ]);
});

test("the reasons for clout are the events and their points", () => {
  const ledger = createLedger({ capacity: 10 });
  const projections = createProjections(ledger, giver, clock);
  const [older, newer] = [tease(1_000_000_000n), tease(nowNs)];
  for (const event of [older, newer, tease(nowNs, "bob", "alice")]) addEvent(ledger, event);
  const reasons = whyBelieved("alice", "clout", { projections, ledger, atNs: nowNs });
  expect(reasons.map(({ id }) => id)).toEqual([newer.id, older.id]);
  const sum = reasons.reduce((points, { value }) => points + value, 0);
  expect(sum).toBeCloseTo(projections.clout.scoreOf("alice", nowS), 9);
});

test("the number of reasons is limited", () => {
  const ledger = createLedger({ capacity: 1000 });
  const projections = createProjections(ledger, giver, clock);
  for (let index = 1n; index <= 300n; index++) addEvent(ledger, tease(index));
  expect(whyBelieved("alice", "online", { projections, ledger, atNs: nowNs })).toHaveLength(
    maxReasons,
  );
  expect(whyBelieved("alice", "clout", { projections, ledger, atNs: nowNs })).toHaveLength(
    maxReasons,
  );
});
