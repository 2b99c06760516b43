/**
 * Measures the traffic that a page receives in villages of different sizes, and the traffic and CPU
 * cost of following one large plaza (docs/reference/performance.md). The networks run in memory on a
 * virtual clock. Byte counts include topics, headers and bodies, but not the framing of MQTT, the
 * tunnel or TLS.
 */

import type { AppNara } from "../../src/app/app-nara.ts";
import { ownCloutService } from "../../src/app/services/own-clout/own-clout.ts";
import { nsOfMs, nsOfS } from "../../src/nara/base/nanoseconds.ts";
import type { MeshRequest } from "../../src/nara/base/ports.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import { chauPayload, heyTherePayload, heyThereTopic } from "../../src/nara/events/presence.ts";
import { heartbeatPayload } from "../../src/nara/events/social.ts";
import {
  encodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../../src/nara/events/sync-event.ts";
import { type MemoryMode, memoryProfile } from "../../src/nara/identity/host.ts";
import { residentEndpoints } from "../../src/nara/mesh/endpoints/resident-endpoints.ts";
import { newspaperTopic } from "../../src/nara/runtime/greeting-topics.ts";
import {
  decodeNewspaper,
  encodeNewspaper,
  newspaperStatusText,
} from "../../src/nara/services/presence/newspaper.ts";
import { testIdentityNamed } from "../../src/nara/testing/mesh-nara.ts";
import { startDailyLife } from "../../src/server/residents/daily-life.ts";
import { createEntertainers } from "../../src/server/residents/entertainers.ts";
import { createWelcome } from "../../src/server/residents/welcome.ts";
import { createSeededRandom } from "../../src/simulation/seeded-random.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { type AppNetwork, createAppNetwork } from "../../tests/support/app-network.ts";
import { browserHost } from "../../tests/support/lively-village.ts";
import {
  bytesOf,
  countMessages,
  describeCounts,
  kindOfTopic,
  sumOf,
} from "../../tests/support/message-counts.ts";
import { seedOf } from "../../tests/support/network.ts";
import { checkLogLine, checkWork } from "../support/checks.ts";
import { measureVerificationS } from "../support/cpu-baseline.ts";
import type { BenchOptions } from "../support/options.ts";
import { runParts } from "../support/options.ts";
import { printMeasurement } from "../support/report.ts";
import { reportArrivals, reportClub } from "./arrivals.ts";
import { reportVisits } from "./visits.ts";

/** Bytes by the kind of message. */
type BytesByKind = Map<string, number>;

interface CountedPage {
  readonly nara: AppNara;
  /** The bytes that the page received in each minute since it started. */
  readonly minutes: readonly BytesByKind[];
}

const budgetsKb = { arrival: 1500, laterMinute: 150 };
/**
 * Budgets per minute: 10 % of a slow link, and 10 % of one core of a phone that is four times
 * slower than a machine that verifies a signature in 0.25 ms.
 */
const phoneBudgets = { kb: 1200, verifications: 6000 };
/** The number of past visitors in an old village. Each has left 25 events behind. */
const earlierVisitors = 200;

export const run = (options: BenchOptions): Promise<void> =>
  runParts(options, {
    counts: reportCounts,
    arrivals: () => reportArrivals(options),
    club: reportClub,
    visits: () => reportVisits(options),
    sizes: reportSizes,
  });

async function reportCounts(): Promise<void> {
  for (const [occasion, { counts, roundTrips }] of Object.entries(await countMessages())) {
    const { messages, kilobytes } = sumOf(counts);
    const totals = `${messages} messages, ${Math.round(kilobytes)} KB, ${roundTrips} round trips`;
    console.log(`  ${occasion}: ${totals}\n    ${describeCounts(counts)}`);
  }
}

async function reportSizes(isSmall: boolean): Promise<void> {
  // Pairs of [visitors, residents]. The first village of a server has seven residents.
  const villages = isSmall
    ? [[4, 3]]
    : [
        [15, 3],
        [25, 3],
        [25, 7],
        [40, 3],
        [60, 3],
      ];
  for (const [visitors = 0, residents = 0] of villages) await measureVillage(visitors, residents);
  for (const size of isSmall ? [10] : [100, 200, 300, 500, 1000]) await measurePlaza(size);
}

/**
 * Measures one nara, with real signature verification, on a plaza of `size` simulated naras. They
 * publish at the highest rate, as naras do in any crowd: a newspaper every 30 s and a heartbeat
 * every two minutes. Their status is a copy of the measured nara's status.
 */
async function measurePlaza(size: number): Promise<void> {
  const network = createAppNetwork({ log: checkLogLine });
  const { clock, broker } = network;
  const phone = network.join("phone");
  phone.watch(() => {});
  await clock.pass({ seconds: 10 });
  const [own] = broker.traffic.filter(({ topic }) => topic === newspaperTopic("phone"));
  const read = decodeNewspaper(newspaperTopic("phone"), fromUtf8(own?.payload ?? new Uint8Array()));
  if (!read.ok) throw new Error("The nara has published no newspaper.");
  const { status } = read.value;
  const [warmUpS, measuredS] = [30, 120];
  let bytes = 0;
  for (let number = 0; number < size; number++) {
    const identity = testIdentityNamed(`crowded-nara-${number}`, network.crypto);
    const { name, id, publicKey, keyPair } = identity;
    const offsetMs = Math.floor((30_000 * number) / size);
    const publish = (afterS: number, topic: string, text: string): void => {
      if (afterS >= warmUpS) bytes += topic.length + utf8(text).length;
      clock.after(1000 * afterS + offsetMs, () => broker.inject(topic, utf8(text)));
    };
    const atNs = (afterS: number) => clock.nowNs() + nsOfMs(1000 * afterS + offsetMs);
    const signed = (event: SyncEvent) => encodeSyncEvent(signSyncEvent(event, name, keyPair));
    publish(
      0,
      heyThereTopic,
      signed(newSyncEvent("hey-there", atNs(0), heyTherePayload({ ...identity, meshIp: "" }))),
    );
    const heartbeatS = warmUpS + 30 * (number % 4);
    publish(
      heartbeatS,
      "nara/plaza/social",
      signed(newSyncEvent("social", atNs(heartbeatS), heartbeatPayload(name))),
    );
    for (let uptimeS = 0; uptimeS < warmUpS + measuredS; uptimeS += 30) {
      const hostStats = { ...status.hostStats, uptimeS };
      const statusText = newspaperStatusText({ ...status, id, publicKey, hostStats });
      const signature = encodeBase64(keyPair.sign(utf8(statusText)));
      publish(
        uptimeS,
        newspaperTopic(name),
        encodeNewspaper({ from: name, statusText, signature }),
      );
    }
  }
  await clock.pass({ seconds: warmUpS });
  const before = process.cpuUsage();
  await clock.pass({ seconds: measuredS });
  const { user, system } = process.cpuUsage(before);
  checkWork({ what: "naras met on the plaza", done: countOnline(phone), claimed: size });
  const [kb, seconds] = [bytes / 1000, (user + system) / 1e6].map((sum) => (60 * sum) / measuredS);
  const name = `a plaza of ${size} naras`;
  printMeasurement({
    name: `${name}: received per minute`,
    value: kb ?? NaN,
    unit: "KB",
    budget: { max: phoneBudgets.kb },
  });
  printMeasurement({
    name: `${name}: CPU time per minute, compared with ${phoneBudgets.verifications} verifications`,
    value: seconds ?? NaN,
    unit: "s",
    baseline: phoneBudgets.verifications * measureVerificationS(),
    budget: { maxRatio: 1 },
  });
}

async function measureVillage(visitors: number, residents: number): Promise<void> {
  const { network, naras, openPage } = await startVillage(residents);
  const { clock } = network;
  const village = `${visitors} visitors, ${residents} residents`;
  const crowd: CountedPage[] = [];
  for (let count = 0; count < visitors; count++) {
    // Phones use the short memory mode, and most other machines the medium mode.
    crowd.push(openPage(count % 2 === 0 ? "short" : "medium", true));
    await clock.advance(60_000 / visitors);
  }
  await clock.pass({ minutes: 10 });
  checkNeighbours(crowd, visitors + residents);
  printBytes(`${village}: first 3 minutes, all join together`, crowd, [0, 3]);
  printBytes(`${village}: per minute in steady state`, crowd, [3, 10]);

  const past = eventsOfEarlierVisitors(network);
  for (const { name, runtime } of naras) {
    await runtime.ingestion.ingest(past, { path: "import", from: name });
    const known = runtime.keyring.names();
    const done = [...known].filter((other) => other.startsWith("earlier-nara-")).length;
    checkWork({ what: `earlier visitors known to ${name}`, done, claimed: earlierVisitors });
  }
  const late = [openPage("short", true), openPage("medium", false)];
  await clock.pass({ minutes: 3 });
  checkNeighbours(late, visitors + residents + late.length);
  printBytes(`${village}: first 3 minutes, new in an old village`, late.slice(0, 1), [0, 3]);
  printBytes(`${village}: first 3 minutes, returning to an old village`, late.slice(1), [0, 3]);
}

const countOnline = (nara: AppNara): number =>
  nara.neighbours().filter(({ life }) => life.online === "ONLINE").length;

/** Checks that each page has met everybody else in a village of `size` naras. */
function checkNeighbours(pages: readonly CountedPage[], size: number): void {
  for (const { nara } of pages)
    checkWork({
      what: `neighbours met by ${nara.name}`,
      done: countOnline(nara),
      claimed: size - 1,
    });
}

/**
 * Starts a village whose residents behave like those of a server, and lets it run for five minutes.
 */
async function startVillage(residents: number) {
  const crypto = createSimulatedCrypto();
  const network = createAppNetwork({
    crypto,
    plazaLatencyMs: 20,
    meshLatencyMs: 20,
    log: checkLogLine,
  });
  const { clock, broker } = network;
  const bootstrapPeers = Array.from({ length: residents }, (_, number) => ({
    name: `resident-number-${number}`,
    publicKey: encodeBase64(crypto.keyPair(seedOf(`resident ${number}`)).publicKey),
    meshIp: `100.64.0.${number + 1}`,
  }));
  const naras: AppNara[] = bootstrapPeers.map(({ name, meshIp }, number) =>
    network.join(name, {
      seed: `resident ${number}`,
      meshIp,
      bootstrapPeers,
      memory: memoryProfile("medium"),
      checkpointSchedule: "early",
      extraEndpoints: residentEndpoints,
    }),
  );
  bootstrapPeers.forEach(network.mesh.list);
  const entertainers = createEntertainers({
    clock,
    random: createSeededRandom("company"),
    roster: bootstrapPeers,
    residents: () => naras,
    isQuiet: () => false,
  });
  const welcome = createWelcome(entertainers);
  naras.forEach(welcome.add);
  startDailyLife(entertainers, welcome);
  await clock.pass({ minutes: 5 });

  let pages = 0;
  const openPage = (memory: MemoryMode, isNewborn: boolean): CountedPage => {
    const startMs = clock.monotonicMs();
    const minutes: BytesByKind[] = [];
    const count = (kind: string, bytes: number): void => {
      const minute = Math.floor((clock.monotonicMs() - startMs) / 60_000);
      minutes[minute] ??= new Map();
      minutes[minute].set(kind, (minutes[minute].get(kind) ?? 0) + bytes);
    };
    pages += 1;
    const nara = network.join(`visiting-nara-${pages}`, {
      meshIp: `100.64.1.${pages}`,
      bootstrapPeers,
      isNewborn,
      memory: memoryProfile(memory),
      host: browserHost,
      plaza: {
        ...broker.plaza,
        connect: (attempt) =>
          broker.plaza.connect({
            ...attempt,
            onFrame(frame) {
              count(kindOfTopic(frame.topic), frame.topic.length + frame.payload.length);
              attempt.onFrame(frame);
            },
          }),
      },
      wrapMesh: (mesh) => ({
        ...mesh,
        serve: (handler) =>
          mesh.serve((request) => {
            count(kindOfRequest(request), bytesOf(request));
            return handler(request);
          }),
        async send(baseUrl, request, bounds) {
          const response = await mesh.send(baseUrl, request, bounds);
          if (response.ok) count(`response to ${kindOfRequest(request)}`, bytesOf(response.value));
          return response;
        },
      }),
    });
    clock.after(0, () => nara.runtime.apiOf(ownCloutService).follow(undefined));
    return { nara, minutes };
  };
  return { network, naras, openPage };
}

/**
 * Generates the events of past visitors. Each visitor joined within the last five hours, teased and
 * pinged others for a while, and left.
 */
function eventsOfEarlierVisitors({ clock, crypto }: AppNetwork): readonly SyncEvent[] {
  return Array.from({ length: earlierVisitors }, (_, number) => {
    const identity = testIdentityNamed(`earlier-nara-${number}`, crypto);
    const { name, keyPair } = identity;
    const atNs = (minute: number) => clock.nowNs() - nsOfS(BigInt(60 * (number + 60 - minute) + 1));
    const targetAt = (minute: number) => `earlier-nara-${(number + minute) % earlierVisitors}`;
    const activity = Array.from({ length: 23 }, (_, index) => {
      const [tsNs, target] = [atNs(index + 1), targetAt(index + 1)];
      if (index % 3 === 0) return newSyncEvent("social", tsNs, heartbeatPayload(name));
      if (index % 3 === 1) return newSyncEvent("ping", tsNs, { observer: name, target, rtt: 40 });
      return newSyncEvent("social", tsNs, { type: "tease", actor: name, target, reason: "random" });
    });
    return [
      newSyncEvent("hey-there", atNs(0), heyTherePayload({ ...identity, meshIp: "" })),
      ...activity,
      newSyncEvent("chau", atNs(24), chauPayload(identity)),
    ].map((event) => signSyncEvent(event, name, keyPair));
  }).flat();
}

/**
 * Prints the mean traffic per page in the minutes `[from, to)`, and the largest kinds of message. A
 * range that starts at 0 is printed as a total, and any other range per minute.
 */
function printBytes(
  name: string,
  pages: readonly CountedPage[],
  [from, to]: readonly [number, number],
): void {
  const divisor = 1000 * pages.length * (from === 0 ? 1 : to - from);
  const kbByKind = new Map<string, number>();
  for (const [kind, bytes] of pages.flatMap(({ minutes }) =>
    minutes.slice(from, to).flatMap((minute) => [...minute]),
  ))
    kbByKind.set(kind, (kbByKind.get(kind) ?? 0) + bytes / divisor);
  const value = [...kbByKind.values()].reduce((sum, kb) => sum + kb, 0);
  const budgetKb = from === 0 ? budgetsKb.arrival : budgetsKb.laterMinute;
  printMeasurement({
    name,
    value,
    unit: "KB",
    budget: { max: budgetKb },
  });
  const largest = [...kbByKind].sort(([, a], [, b]) => b - a).slice(0, 8);
  console.log(`    ${largest.map(([kind, kb]) => `${kind} ${Math.round(kb)}`).join(", ")}`);
}

function kindOfRequest({ target, body }: MeshRequest): string {
  const [path = ""] = target.split("?");
  if (path !== "/events/sync") return path;
  const { mode = "latest", services, subjects } = JSON.parse(fromUtf8(body));
  return `${path} (${mode} ${services?.join("+") ?? "all"}${subjects ? " of some" : ""})`;
}
