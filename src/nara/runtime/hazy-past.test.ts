import { expect, test } from "vitest";
import { nsOfMs } from "../base/nanoseconds.ts";
import { type MeshTransport, noMesh, type RelayStatus } from "../base/ports.ts";
import {
  heartbeatPayload,
  scriptedPayload,
  userTeasePayload,
  waveOrStampPayload,
} from "../events/social.ts";
import { newSyncEvent, type SyncEvent } from "../events/sync-event.ts";
import { alreadyChecked } from "../ledger/event-trust.ts";
import { createLedger, type Ledger } from "../ledger/ledger.ts";
import { createProjections } from "../projections/projections.ts";
import { unlimited } from "../testing/unlimited-clout.ts";
import { createIgnoredEvents } from "../trust/ignored-events.ts";
import { createKindEvidence } from "../trust/kind-evidence.ts";
import { createHazyPast, type HazyPast } from "./hazy-past.ts";

const startMs = 1_800_000_000_000;
const [minuteMs, dayMs] = [60_000, 86_400_000];
const residents = ["host", "hostess"].map((name) => ({ name, publicKey: "" }));
const onBroker: RelayStatus = { mesh: "public", broker: "ok", outbound: "ok", inbound: "ok" };

/** The id of a nara is its name. */
function openVillage(mesh: Partial<MeshTransport> = {}) {
  const state = { nowMs: startMs, isGoRunning: false };
  const ledger: Ledger = createLedger({ capacity: 1000, remainsOf: (it) => past.remainsOf(it) });
  const evidence = createKindEvidence(
    { ...noMesh, bootstrapPeers: () => residents, ...mesh },
    { implementationOf: (name) => (name === "gopher" ? "go" : "ours") },
    { isBelievedInFull: () => false },
  );
  const kindOf = (name: string) =>
    evidence.isResident(name) ? "resident" : evidence.isGoNara(name) ? "go" : "unknown";
  const past: HazyPast = createHazyPast({
    clock: { nowNs: () => nsOfMs(state.nowMs) },
    hasOwnPlaza: evidence.hasOwnPlaza,
    ledger,
    ignoredEvents: createIgnoredEvents("host"),
    directory: { nameOfId: (id) => id, kindOf },
    lives: { isAmongGoNaras: () => state.isGoRunning },
  });
  const add = (events: readonly SyncEvent[]) => {
    for (const event of events) ledger.add(alreadyChecked(event));
  };
  const pass = (ms: number) => {
    state.nowMs += ms;
    past.sweep();
  };
  return {
    state,
    ledger,
    past,
    add,
    pass,
    ids: () => new Set(ledger.events().map(({ id }) => id)),
  };
}

const at = (minutes: number) => nsOfMs(startMs + minutes * minuteMs);
const social = (payload: object, minutes = 0) => newSyncEvent("social", at(minutes), payload);
const said = (type: string, actor: string, target: string, reason: string) =>
  social({ type, actor, target, reason });
const greetings = (From: string, minutes: number) => [
  newSyncEvent("hey-there", at(minutes), { From, PublicKey: "key" }),
  newSyncEvent("chau", at(minutes + 1), { From, PublicKey: "key" }),
];
const checkpoint = (subject: string, minutes: number, voters = ["host", "hostess"]) =>
  newSyncEvent("checkpoint", at(minutes), {
    subject,
    subject_id: subject,
    voter_ids: voters,
    signatures: voters,
  });
const report = (observer: string, subject: string) =>
  newSyncEvent("observation", at(0), { observer, subject, type: "status-change" });

const traces: readonly SyncEvent[] = [
  ...greetings("alice", -30),
  ...greetings("alice", -20),
  checkpoint("alice", -20),
  checkpoint("hostess", -20, ["host", "alice", "bob"]),
  report("host", "alice"),
  newSyncEvent("ping", at(0), { observer: "alice", target: "host", rtt: 1 }),
  newSyncEvent("seen", at(0), { observer: "host", subject: "alice", via: "mesh" }),
  social(heartbeatPayload("alice")),
  social(waveOrStampPayload("alice", "host", "wave-on-return")),
  social(scriptedPayload("host", "alice", "wave")),
  social(scriptedPayload("host", "hostess", "joke random")),
  said("tease", "alice", "host", "random"),
  said("tease", "host", "alice", "comeback"),
  said("observation", "alice", "bob", "journey-pass"),
  said("observation", "host", "alice", "offline"),
  said("service", "host", "alice", "stash-stored"),
];
const lasting: readonly SyncEvent[] = [
  ...greetings("alice", -10),
  checkpoint("alice", -10),
  social(userTeasePayload("alice", "bob")),
  social(waveOrStampPayload("alice", "bob", "wave")),
  social(waveOrStampPayload("host", "alice", "stamp 🌟")),
  said("observation", "host", "alice", "journey-pass"),
  said("observation", "alice", "alice", "journey-complete"),
  ...["host", "gopher"].flatMap((name) => [
    ...greetings(name, -30),
    ...greetings(name, -20),
    checkpoint(name, -30),
    checkpoint(name, -20),
    report("hostess", name),
    said("tease", name, "hostess", "random"),
  ]),
  said("tease", "gopher", "alice", "random"),
];
const all = [...traces, ...lasting];
const idsOf = (events: readonly SyncEvent[]) => new Set(events.map(({ id }) => id));

test("a village holds traces for almost a day, and then only the rest", () => {
  const { add, pass, ids } = openVillage();
  add(all);
  pass(dayMs - 41 * minuteMs);
  expect(ids()).toEqual(idsOf(all));
  pass(31 * minuteMs + 60_000);
  expect(ids()).toEqual(idsOf(lasting));
});

test("expired traces stay out, in whichever order they arrive", () => {
  for (let shift = 0; shift < all.length; shift++) {
    const { add, pass, ids } = openVillage();
    pass(2 * dayMs);
    const rotated = [...all.slice(shift), ...all.slice(0, shift)];
    add(shift % 2 ? rotated : rotated.reverse());
    pass(5000);
    expect(ids()).toEqual(idsOf(lasting));
    add(traces);
    expect(ids()).toEqual(idsOf(lasting));
  }
});

test("a new visit displaces an old last visit at once", () => {
  const { add, pass, ids } = openVillage();
  add(greetings("alice", 0));
  pass(2 * dayMs);
  const arrival = greetings("alice", 2 * 1440).slice(0, 1);
  add(arrival);
  pass(5000);
  expect(ids()).toEqual(idsOf(arrival));
});

test("a checkpoint loses the votes of people other than its subject", () => {
  const { add, pass, ledger } = openVillage();
  add([checkpoint("bob", 0, ["bob", "alice", "host", "hostess"])]);
  pass(dayMs);
  const kept = ["bob", "host", "hostess"];
  expect(ledger.ofKind("checkpoint")).toMatchObject([
    { payload: { voter_ids: kept, signatures: kept } },
  ]);
});

test.for([
  ["among equal peers", { bootstrapPeers: () => [] }],
  ["on an external broker", { relayStatus: () => onBroker }],
] as const)("%s, everything stays", ([, mesh]) => {
  const { add, pass, ids } = openVillage(mesh);
  add(all);
  pass(2 * dayMs);
  expect(ids()).toEqual(idsOf(all));
});

test("everything stays for as long as a Go nara shares the plaza", () => {
  const { state, add, pass, ids } = openVillage();
  add(all);
  pass(0);
  state.isGoRunning = true;
  pass(2 * dayMs);
  expect(ids()).toEqual(idsOf(all));
  state.isGoRunning = false;
  pass(5000);
  expect(ids()).toEqual(idsOf(lasting));
});

test("a website's village forgets too", () => {
  const { add, pass, ids } = openVillage({ bootstrapPeers: () => [], villageKind: "website" });
  add([said("tease", "alice", "bob", "random")]);
  pass(dayMs);
  expect(ids().size).toBe(0);
});

test("what is going to be forgotten earns no clout, so forgetting changes none", () => {
  const { state, ledger, past, add, pass } = openVillage();
  const giver = {
    soulText: "soul",
    personality: { agreeableness: 50, sociability: 50, chill: 50 },
  };
  const { clout } = createProjections(ledger, giver, unlimited, past.forgetting);
  const scoreOf = (name: string) => clout.scoreOf(name, state.nowMs / 1000);
  add([
    said("observation", "alice", "bob", "journey-complete"),
    said("observation", "host", "carol", "journey-complete"),
  ]);
  const first = scoreOf("carol");
  expect([ledger.count(), scoreOf("bob")]).toEqual([2, 0]);
  pass(dayMs);
  expect([ledger.count(), scoreOf("bob")]).toEqual([1, 0]);
  expect(scoreOf("carol")).toBeGreaterThan(first / 3);
});
