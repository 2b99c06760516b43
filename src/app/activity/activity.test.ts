import fc from "fast-check";
import { expect, test } from "vitest";
import { createAppNetwork } from "../../../tests/support/app-network.ts";
import { seedOf } from "../../../tests/support/network.ts";
import { msOf, nsOfMs } from "../../nara/base/nanoseconds.ts";
import { encodeBase64 } from "../../nara/codec/base64.ts";
import {
  actorOf,
  namesIn,
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../../nara/events/sync-event.ts";
import { unwrap } from "../../nara/testing/unwrap.ts";
import { createSimulatedCrypto } from "../../simulation/simulated-crypto.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { sampleFriend } from "../../ui/testing/sample-friends.ts";
import { samplePostcard } from "../../ui/testing/sample-postcard.ts";
import { sampleNeighbour } from "../../ui/testing/sample-view.ts";
import { admitView } from "../outputs/outputs.ts";
import { listMailActivities } from "../services/friends/mail-activity.ts";
import { gateService } from "../services/gate.ts";
import { toActivity } from "./event-activity.ts";
import { activityFeedService } from "./feed.ts";
import { findJourneys, listSeenCards } from "./journeys.ts";

const crypto = createSimulatedCrypto();
const keyPairOf = (name: string) => crypto.keyPair(seedOf(`${name} of the seed`));
const keyOf = (name: string) => encodeBase64(keyPairOf(name).publicKey);
/** A nara whose personality stores these events. */
const me = "dora";
const startMs = msOf(createVirtualClock().nowNs()) - 1_000_000;
const at = (ms: number) => nsOfMs(startMs + ms);

const social = (actor: string, reason: string, ms = 0, target = "ann") =>
  newSyncEvent("social", at(ms), { type: "observation", actor, target, reason });
const report = (type: string, observer: string, subject: string, ms = 0) =>
  newSyncEvent("observation", at(ms), {
    type,
    observer,
    subject,
    online_state: "MISSING",
    importance: 3n,
    start_time: 1n,
    restart_num: 1n,
  });

/** Returns a nara that has received these events in order, each signed by its author. */
async function naraWith(events: readonly SyncEvent[]) {
  const nara = createAppNetwork({ crypto }).join(me);
  for (const event of events) {
    for (const name of namesIn(event)) nara.runtime.directory.pin(name, undefined, keyOf(name));
    const signed = signSyncEvent(event, actorOf(event), keyPairOf(actorOf(event)));
    expect(await nara.restoreEvents([signed])).toMatchObject({ added: 1 });
  }
  return nara;
}
const feedOf = async (...events: readonly SyncEvent[]) =>
  (await naraWith(events)).view().activities;

test("a stamp names its sender, the writer of the postcard, and the stamp", async () => {
  expect(await feedOf(social("fox", "stamp 🌸", 0, me))).toMatchObject([
    { type: "stamp", actor: "fox", target: me, stamp: "🌸", isMine: true },
  ]);
});

test("unknown reasons and routine protocol events produce no activities", async () => {
  const reasons = ["toString", "constructor", "anything", "offline"];
  expect(await feedOf(...reasons.map((reason) => social("fox", reason)))).toEqual([]);
});

test("the actor of an observation is its subject, and the user's own nara is never listed as missing", async () => {
  expect(
    await feedOf(report("status-change", me, "fox"), report("status-change", "fox", me)),
  ).toMatchObject([{ type: "missing", actor: "fox", isMine: false }]);
});

test("a restart that is reported shortly after an arrival is deduplicated", async () => {
  const arrival = newSyncEvent("hey-there", at(0), { From: "fox", PublicKey: keyOf("fox") });
  const typesAfter = async (ms: number) =>
    (await feedOf(arrival, report("restart", "owl", "fox", ms))).map(({ type }) => type);
  expect(await typesAfter(48_000)).toEqual(["arrival"]);
  expect(await typesAfter(600_000)).toEqual(["arrival", "restart"]);
});

test("the feed retains the newest hundred activities, and the newest fifty personal ones", async () => {
  const waves = Array.from({ length: 170 }, (_, ms) =>
    social(`nara-${ms}`, "wave", ms, ms < 60 ? me : "ann"),
  );
  const retained = [...waves.slice(10, 60), ...waves.slice(-100)];
  expect((await feedOf(...waves)).map(({ id }) => id)).toEqual(retained.map(({ id }) => id));
});

test("activities of a blocked nara are omitted", async () => {
  const nara = await naraWith([social("fox", "wave"), social("owl", "wave")]);
  await unwrap(nara.block(keyOf("fox"), "fox", true));
  const { activities } = admitView(nara.view(), nara.runtime.apiOf(gateService).open());
  expect(activities).toMatchObject([{ actor: "owl" }]);
});

const carriers = ["bob", "cat", "dan", "eve"];
const cameHome = { type: "postcard", actor: "ann", carriers, state: "home" };
const journey = (ms: number) => [
  ...carriers.map((name, hop) => social(name, "journey-pass", ms + hop)),
  ...["ann", ...carriers].map((name) => social(name, "journey-complete", ms + 10)),
];

test("the nine events of a postcard are one activity, in any order of arrival", async () => {
  for (const events of fc.sample(fc.shuffledSubarray(journey(0), { minLength: 9 }), {
    numRuns: 8,
    seed: 1,
  }))
    expect(await feedOf(...events)).toMatchObject([cameHome]);
});

test("two quick postcards of one author stay two", async () => {
  expect(await feedOf(...journey(0), ...journey(2000))).toMatchObject([cameHome, cameHome]);
});

test("a loss belongs to the postcard that has not come home", async () => {
  const events = [...journey(0), social("fox", "journey-pass", 30_000)];
  const loss = social("fox", "journey-timeout", 360_000);
  expect(await feedOf(...events)).toMatchObject([cameHome, { state: "travelling" }]);
  expect(await feedOf(...events, loss)).toMatchObject([
    cameHome,
    { state: "lost", carriers: ["fox"] },
  ]);
});

test("only a card that the nara has seen provides a route, and it replaces the journey", async () => {
  const hops = [{ nara: "cat", stamp: "🌸", atMs: 0, signature: "" }];
  const carriedCards = [samplePostcard("ann", "hello", { atMs: startMs, hops })];
  const cards = listSeenCards({ home: [], carriedCards }, me);
  const events = [...journey(0), ...journey(60_000)];
  const journeys = findJourneys([...cards, ...events.map((event) => toActivity(event, me, false))]);
  expect(journeys.map(({ route }) => route)).toEqual([["cat"], undefined]);
  const nara = await naraWith(events);
  nara.runtime.apiOf(activityFeedService).addSource(() => cards);
  expect(nara.view().activities).toMatchObject([{ type: "postcard-carried" }, cameHome]);
});

test("mail identifies the friend by key, and a game has no result until the user has moved", () => {
  const ben = sampleNeighbour(1, 0);
  const feed = (...friend: Parameters<typeof sampleFriend>) =>
    listMailActivities({ ...sampleFriend(...friend), pats: [] }, me);
  expect(feed(ben, [{ type: "wave" }])).toMatchObject([
    { type: "wave", actor: ben.name, mail: { friendKey: ben.publicKey, isUnread: true } },
  ]);
  const [game, moves] = [{ id: "game", atMs: 0 }, [{ type: "move", text: "game" }]] as const;
  expect(feed(ben, moves, { game: { ...game, state: "my turn" } })).toMatchObject([
    { type: "my-turn" },
  ]);
  const over = { ...game, state: "over", mine: "rock", theirs: "paper", outcome: "lost" } as const;
  expect(feed(ben, moves, { lastResult: over })).toMatchObject([
    { type: "game", game: { outcome: "lost" }, isPlayedByUser: true },
  ]);
});

test("a journey names the source of its outcome, and nobody can report the user's own return", async () => {
  expect(await feedOf(social("fox", "journey-complete"))).toMatchObject([{ observer: "fox" }]);
  expect(await feedOf(social("fox", "journey-complete", 0, me))).toEqual([]);
});
