/**
 * Writes the data folder of a week-old village in seconds. Nothing is simulated: each visit leaves
 * about the events that it leaves in `npm run sim -- --days 7`, which takes half an hour. Checkpoints
 * and the residents' own chatter are left out.
 *
 * The folder has the oldest format that the server upgrades, so that earlier builds open it too.
 */
import { createSystemClock } from "../../src/adapters/clock.ts";
import { msOf, nsOfMs } from "../../src/nara/base/nanoseconds.ts";
import { shuffled } from "../../src/nara/base/random.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { chauPayload, heyTherePayload, retainedRuns } from "../../src/nara/events/presence.ts";
import {
  heartbeatPayload,
  userTeasePayload,
  waveOrStampPayload,
} from "../../src/nara/events/social.ts";
import {
  encodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../../src/nara/events/sync-event.ts";
import { auraOf } from "../../src/nara/identity/aura.ts";
import { browserBadge } from "../../src/nara/identity/flair.ts";
import { type Identity, mintIdentity } from "../../src/nara/identity/identity.ts";
import { statusChange } from "../../src/nara/life/go-accounting.ts";
import { journeyPayload } from "../../src/nara/services/postcards/journeys.ts";
import { unwrap } from "../../src/nara/testing/unwrap.ts";
import type { Acquaintance } from "../../src/nara/trust/acquaintances.ts";
import { interestsOf } from "../../src/nara/trust/personality-filter.ts";
import { mintResidents } from "../../src/server/residents/souls.ts";
import { createChunkedList } from "../../src/server/store/chunked-list.ts";
import { openDataFolder } from "../../src/server/store/data-folder.ts";
import { writeFormat } from "../../src/server/store/format.ts";
import { encodeJson } from "../../src/server/store/store.ts";
import { openVillageSouls } from "../../src/server/store/stored-souls.ts";
import { oldTables } from "../../src/server/store/upgrade-format.ts";
import { encodeSummary, locateBackup } from "../../src/server/store/village-state.ts";
import { createSeededRandom, type SeededRandom } from "../../src/simulation/seeded-random.ts";
import { firstVillage } from "../../src/tunnel/handshake.ts";
import { realCrypto } from "../../tests/support/network.ts";

export interface WeekOldVillage {
  readonly residents: readonly Identity[];
  /** The regular that ignores the fewest events, and therefore fetches the most. */
  readonly regular: Identity;
  readonly eventCount: number;
}

type Villager = Identity & {
  readonly publicKey: string;
  sign(event: SyncEvent): SyncEvent;
};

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

/** The same seed gives the same naras and events, dated back from the present. */
export async function writeWeekOldVillage(
  folder: string,
  regularCount: number,
  seed: string,
): Promise<WeekOldVillage> {
  const random = createSeededRandom(seed);
  const clock = createSystemClock();
  const endMs = msOf(clock.nowNs()) - 60_000;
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
  }

  const store = await unwrap(openDataFolder({ folder, clock, log: () => {}, maxUsers: Infinity }));
  const { table, prefix } = locateBackup(store, firstVillage);
  const writeList = <Item>(
    name: string,
    items: readonly Item[],
    timeOf: (item: Item) => number,
    encode: (item: Item) => string,
  ) =>
    createChunkedList({
      table,
      clock,
      prefix: `${prefix}/${name}`,
      timeOf,
      versionOf: encode,
      encode,
      decode: () => undefined,
    }).write(items);
  const results = [
    (await writeFormat(store, 3)) === "stored",
    (await (await openVillageSouls(store, firstVillage)).write(residents)) === "stored",
    await writeList("summaries", summaries, ({ life }) => life.lastSeenMs, encodeSummary),
    await writeList("events", events, ({ tsNs }) => msOf(tsNs), encodeSyncEvent),
  ];
  for (const regular of regulars) {
    const { name, id, personality, publicKey } = regular;
    const aura = auraOf({ ...regular, uptimeS: 0 });
    const appearance = { id, aura, personality, flair: browserBadge, trend: "", trendEmoji: "" };
    const values: Partial<Record<string, Uint8Array>> = {
      names: utf8(publicKey),
      homes: encodeJson(firstVillage),
      "met-looks": encodeJson({ name, publicKey, ...appearance, buzz: 0 }),
    };
    for (const spec of oldTables) {
      const value = values[spec.name];
      if (value) results.push((await store.table(spec).put(name, value)) === "stored");
    }
  }
  await store.close();
  if (results.includes(false)) throw new Error(`cannot write a village to ${folder}`);

  const interestCount = ({ personality }: Identity): number => interestsOf(personality).length;
  const regular = regulars.reduce((a, b) => (interestCount(b) > interestCount(a) ? b : a));
  return { residents, regular, eventCount: events.length };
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

/** Returns the teases, waves and postcard events of a visit. */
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
  if (random.fraction() >= perVisit.postcards) return;
  for (const carrier of residents)
    yield social(carrier, journeyPayload(carrier.name, name, "journey-pass"));
  yield social(guest, journeyPayload(name, name, "journey-complete"));
}
