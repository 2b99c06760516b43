/**
 * Generates a week of a village's life in seconds. Nothing is simulated: each visit leaves about the
 * events that it leaves in `npm run sim -- --days 7`, which takes half an hour. Checkpoints and the
 * residents' own chatter are left out.
 */
import { nsOfMs } from "../../src/nara/base/nanoseconds.ts";
import { shuffled } from "../../src/nara/base/random.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { creditIntervalMs, journeyReasons } from "../../src/nara/events/journey-steps.ts";
import { chauPayload, heyTherePayload, retainedRuns } from "../../src/nara/events/presence.ts";
import {
  heartbeatPayload,
  userTeasePayload,
  waveOrStampPayload,
} from "../../src/nara/events/social.ts";
import { newSyncEvent, type SyncEvent, signSyncEvent } from "../../src/nara/events/sync-event.ts";
import { type Identity, mintIdentity } from "../../src/nara/identity/identity.ts";
import { statusChange } from "../../src/nara/life/go-accounting.ts";
import { journeyPayload } from "../../src/nara/services/postcards/journeys.ts";
import type { Acquaintance } from "../../src/nara/trust/acquaintances.ts";
import { storesPostcards } from "../../src/nara/trust/personality-filter.ts";
import { mintResidents } from "../../src/server/residents/souls.ts";
import { createSeededRandom, type SeededRandom } from "../../src/simulation/seeded-random.ts";
import { realCrypto } from "../../tests/support/network.ts";

export interface Week {
  readonly residents: readonly Villager[];
  readonly regulars: readonly Villager[];
  readonly summaries: readonly Acquaintance[];
  readonly events: readonly SyncEvent[];
  readonly postcards: readonly SentPostcard[];
}

interface SentPostcard {
  readonly author: Carrier;
  readonly sentAtMs: number;
  /** Whether it earns clout, which an author's postcards do only once in four hours. */
  readonly isCredited: boolean;
}

type Villager = Identity & {
  readonly publicKey: string;
  sign(event: SyncEvent): SyncEvent;
};

type Carrier = Pick<Villager, "name" | "personality" | "sign">;

interface Visit {
  readonly guest: Villager;
  /** How many visits of the guest came before. */
  readonly index: number;
  readonly fromMs: number;
  readonly forMs: number;
}

const roundMs = 12 * 3_600_000;
const rounds = 14;
const visitMs = { least: 40_000, most: 300_000 };
/** The average number of each, for one visit. */
const perVisit = { postcards: 0.5, waves: 0.5, automaticTeases: 0.7, reporters: 5.5 };
/** How long a postcard takes from one nara to the next, and the notice of its return to a carrier. */
const hopMs = { least: 5, most: 50 };

/** The same seed gives the same naras and events, dated back from `endMs`. */
export function generateWeek(regularCount: number, seed: string, endMs: number): Week {
  const random = createSeededRandom(seed);
  const startMs = endMs - rounds * roundMs;
  const residents = mintResidents(7, random).map(toVillager);
  const minted = new Map(residents.map((resident) => [resident.name, resident]));
  while (minted.size < residents.length + regularCount) {
    const identity = mintIdentity(random.bytes(32));
    if (!minted.has(identity.name)) minted.set(identity.name, toVillager(identity));
  }
  const everybody = [...minted.values()];
  const regulars = everybody.slice(residents.length);

  const summaries = residents.map((resident) =>
    summarise(resident, [{ fromMs: startMs, forMs: endMs - startMs }]),
  );
  const events: SyncEvent[] = [];
  const postcards: SentPostcard[] = [];
  for (const guest of regulars) {
    const visits = Array.from({ length: rounds }, (_, index) => ({
      guest,
      index,
      fromMs: Math.floor(startMs + (index + 0.98 * random.fraction()) * roundMs),
      forMs: Math.floor(visitMs.least + random.fraction() * (visitMs.most - visitMs.least)),
    }));
    const summary = summarise(guest, visits);
    summaries.push(summary);
    for (const visit of visits)
      events.push(
        ...comingAndGoing(visit, summary.life.startMs, residents, random),
        ...socialLife(visit, residents, everybody, random),
      );
    postcards.push(...choosePostcards(visits, random));
  }
  for (const postcard of postcards) events.push(...journeyOf(postcard, residents, random));
  return { residents, regulars, summaries, events, postcards };
}

function toVillager(identity: Identity): Villager {
  const keyPair = realCrypto.keyPair(identity.soul.seed);
  return {
    ...identity,
    publicKey: encodeBase64(keyPair.publicKey),
    sign: (event) => signSyncEvent(event, identity.name, keyPair),
  };
}

function summarise(
  { name, id, publicKey }: Villager,
  runs: readonly Pick<Visit, "fromMs" | "forMs">[],
): Acquaintance {
  const starts = runs.map(({ fromMs }) => fromMs);
  const life = {
    online: "OFFLINE",
    startMs: Math.min(...starts),
    restarts: runs.length - 1,
    lastRestartMs: Math.max(...starts),
    uptimeMs: runs.reduce((sum, { forMs }) => sum + forMs, 0),
    claimedMs: 0,
    lastSeenMs: Math.max(...runs.map(({ fromMs, forMs }) => fromMs + forMs)),
  } as const;
  return { name, id, publicKey, isTrusted: true, isBelievedInFull: true, life };
}

/** Returns `average` items, rounded up or down at random. */
const some = <Item>(items: readonly Item[], average: number, random: SeededRandom): Item[] =>
  shuffled(items, random).slice(0, Math.floor(average + random.fraction()));

/** Returns the greetings, reports and pings of a visit, as far as a ledger retains them. */
function* comingAndGoing(
  { guest, index, fromMs, forMs }: Visit,
  firstSeenMs: number,
  residents: readonly Villager[],
  random: SeededRandom,
): Generator<SyncEvent> {
  const at = (share: number): bigint => nsOfMs(Math.floor(fromMs + share * forMs));
  const { name: subject } = guest;
  if (index === 0 || index >= rounds - retainedRuns) {
    yield guest.sign(newSyncEvent("hey-there", at(0), heyTherePayload({ ...guest, meshIp: "" })));
    yield guest.sign(newSyncEvent("chau", at(1), chauPayload(guest)));
  }
  const reporters = some(residents, perVisit.reporters, random);
  for (const { name: observer, sign } of reporters) {
    const changes = [statusChange("ONLINE", fromMs), statusChange("OFFLINE", fromMs + forMs)];
    for (const { atNs, fields } of changes)
      yield sign(newSyncEvent("observation", atNs, { ...fields, observer, subject }));
  }
  for (const { name: observer, sign } of reporters.slice(0, 1)) {
    const start = { observer, subject, importance: 3n, start_time: BigInt(firstSeenMs) / 1000n };
    const restart = { restart_num: BigInt(index), last_restart: BigInt(fromMs) / 1000n };
    const fields = index === 0 ? { type: "first-seen" } : { type: "restart", ...restart };
    yield sign(newSyncEvent("observation", at(0), { ...start, ...fields }));
  }
  if (index < rounds - 1) return;
  for (const share of [0.3, 0.6, 0.9])
    yield guest.sign(newSyncEvent("social", at(share), heartbeatPayload(subject)));
  for (const { name: observer, sign } of some(residents, 5, random)) {
    const rtt = 20 + Math.ceil(random.fraction() * 2000) / 10;
    yield sign(newSyncEvent("ping", at(random.fraction()), { observer, target: subject, rtt }));
  }
}

/** Returns the teases and waves of a visit. */
function* socialLife(
  { guest, fromMs, forMs }: Visit,
  residents: readonly Villager[],
  everybody: readonly Villager[],
  random: SeededRandom,
): Generator<SyncEvent> {
  const { name } = guest;
  const social = (author: Villager, payload: Parameters<typeof newSyncEvent<"social">>[2]) =>
    author.sign(
      newSyncEvent("social", nsOfMs(fromMs + Math.floor(random.fraction() * forMs)), payload),
    );
  const others = everybody.filter((other) => other !== guest);
  for (const target of some(others, 1, random))
    yield social(guest, userTeasePayload(name, target.name));
  for (const target of some(residents, perVisit.automaticTeases, random))
    yield social(guest, { type: "tease", actor: name, target: target.name, reason: "random" });
  for (const target of some(others, perVisit.waves, random))
    yield social(guest, waveOrStampPayload(name, target.name, "wave"));
}

/** @param visits of one guest, oldest first */
function* choosePostcards(visits: readonly Visit[], random: SeededRandom): Generator<SentPostcard> {
  let nextCreditMs = 0;
  for (const { guest, fromMs, forMs } of visits) {
    if (random.fraction() >= perVisit.postcards) continue;
    // The guest stays until the postcard has come home.
    const sentAtMs = fromMs + Math.floor(0.9 * random.fraction() * forMs);
    const isCredited = sentAtMs >= nextCreditMs;
    if (isCredited) nextCreditMs = sentAtMs + creditIntervalMs;
    yield { author: guest, sentAtMs, isCredited };
  }
}

/**
 * Returns the events of a postcard: each resident announces its hop, then the author announces the
 * return, and then each resident does (src/nara/services/postcards/postcards.ts). These events spread
 * from their emitter's ledger, so a nara whose personality ignores postcards leaves none.
 */
export function* journeyOf(
  { author, sentAtMs, isCredited }: SentPostcard,
  residents: readonly Carrier[],
  random: SeededRandom,
): Generator<SyncEvent> {
  const delayMs = () => Math.floor(hopMs.least + random.fraction() * (hopMs.most - hopMs.least));
  const announce = (actor: Carrier, step: keyof typeof journeyReasons, atMs: number) => {
    const reason = journeyReasons[step][isCredited ? "credited" : "uncredited"];
    const payload = journeyPayload(actor.name, author.name, reason);
    return storesPostcards(actor.personality)
      ? [actor.sign(newSyncEvent("social", nsOfMs(atMs), payload))]
      : [];
  };
  let atMs = sentAtMs;
  for (const carrier of shuffled(residents, random)) {
    atMs += delayMs();
    yield* announce(carrier, "postcard-hop", atMs);
  }
  const homeAtMs = atMs + delayMs();
  yield* announce(author, "postcard-return", homeAtMs);
  for (const carrier of residents)
    yield* announce(carrier, "postcard-return", homeAtMs + delayMs());
}
