/**
 * What a page receives in a village, by the size of the village, and what it costs to follow a larger plaza
 * (docs/explanation/scale.md). The networks are in memory, and their time is virtual. Bytes are topics, headers
 * and bodies, without the frames of MQTT, the tunnel and TLS.
 */

import { nsOfMs, nsOfS } from "../src/nara/base/nanoseconds.ts";
import type { MeshRequest, MeshResponse } from "../src/nara/base/ports.ts";
import { encodeBase64 } from "../src/nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../src/nara/codec/utf8.ts";
import { chauPayload, heyTherePayload, heyThereTopic } from "../src/nara/events/presence.ts";
import { evidencePayload } from "../src/nara/events/social.ts";
import {
  encodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../src/nara/events/sync-event.ts";
import { type MemoryMode, memoryProfile } from "../src/nara/identity/host.ts";
import { residentEndpoints } from "../src/nara/mesh/endpoints/resident-endpoints.ts";
import type { Nara } from "../src/nara/nara.ts";
import {
  decodeNewspaper,
  encodeNewspaper,
  newspaperStatusText,
  newspaperTopic,
} from "../src/nara/services/presence/newspaper.ts";
import { personNamed } from "../src/nara/testing/mesh-nara.ts";
import { createSeededRandom } from "../src/nara/testing/seeded-random.ts";
import { createSimulatedCrypto } from "../src/nara/testing/simulated-crypto.ts";
import { createTroupe, createWelcome, startDailyLife } from "../src/server/residents/troupe.ts";
import { browserHost } from "../tests/support/lively-village.ts";
import { createNetwork, type Network, seedOf } from "../tests/support/network.ts";
import type { BenchOptions } from "./options.ts";
import { printMeasurement } from "./report.ts";

/** Bytes by the kind of message. */
type BytesByKind = Map<string, number>;

interface CountedPage {
  /** What it has received in each minute since its start. */
  readonly minutes: readonly BytesByKind[];
}

const budgetsKb = { arrival: 1500, laterMinute: 150 };
/** In a minute: a tenth of a slow link, and a tenth of the core of a phone that is four times slower. */
const phoneBudgets = { kb: 1200, seconds: 1.5 };
/** Earlier visitors of an old village. Each has left 25 events. */
const earlierVisitors = 200;

export async function run({ isSmall }: BenchOptions): Promise<void> {
  // Visitors and residents. The first village of a server has seven.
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
 * One nara with real signatures follows naras that publish at the highest rate, as in every crowd: a newspaper
 * every 30 s, and evidence every two minutes. Their Status is a copy of its own.
 */
async function measurePlaza(size: number): Promise<void> {
  const network = createNetwork();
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
  for (let at = 0; at < size; at++) {
    const person = personNamed(`crowded-nara-${at}`, network.crypto);
    const { name, id, publicKey, keyPair } = person;
    const offsetMs = Math.floor((30_000 * at) / size);
    const publish = (afterS: number, topic: string, text: string): void => {
      if (afterS >= warmUpS) bytes += topic.length + utf8(text).length;
      clock.after(1000 * afterS + offsetMs, () => broker.inject(topic, utf8(text)));
    };
    const atNs = (afterS: number) => clock.nowNs() + nsOfMs(1000 * afterS + offsetMs);
    const signed = (event: SyncEvent) => encodeSyncEvent(signSyncEvent(event, name, keyPair));
    publish(
      0,
      heyThereTopic,
      signed(newSyncEvent("hey-there", atNs(0), heyTherePayload({ ...person, meshIp: "" }))),
    );
    const evidenceS = warmUpS + 30 * (at % 4);
    publish(
      evidenceS,
      "nara/plaza/social",
      signed(newSyncEvent("social", atNs(evidenceS), evidencePayload(name))),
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
  const met = phone.view().neighbours.filter(({ online }) => online === "ONLINE").length;
  if (met !== size) throw new Error(`The nara has met ${met} of ${size} naras.`);
  const [kb, seconds] = [bytes / 1000, (user + system) / 1e6].map((sum) => (60 * sum) / measuredS);
  const print = (what: string, unit: string, figure: number, most: number): void =>
    printMeasurement({
      name: `a plaza of ${size} naras: ${what}`,
      figure,
      unit,
      budget: `≤ ${most} ${unit}`,
      isWithinBudget: figure <= most,
    });
  print("received in a minute", "KB", kb ?? 0, phoneBudgets.kb);
  print("processor time in a minute", "s", seconds ?? 0, phoneBudgets.seconds);
}

async function measureVillage(visitors: number, residents: number): Promise<void> {
  const { network, naras, openPage } = await startVillage(residents);
  const { clock } = network;
  const village = `${visitors} visitors, ${residents} residents`;
  const crowd: CountedPage[] = [];
  for (let count = 0; count < visitors; count++) {
    // Phones have a short memory, and most other machines a medium one.
    crowd.push(openPage(count % 2 === 0 ? "short" : "medium", true));
    await clock.advance(60_000 / visitors);
  }
  await clock.pass({ minutes: 10 });
  printBytes(`${village}: first 3 minutes, all come together`, crowd, [0, 3]);
  printBytes(`${village}: a later minute`, crowd, [3, 10]);

  const past = eventsOfEarlierVisitors(network);
  for (const { name, runtime } of naras)
    await runtime.intake.take(past, { path: "import", from: name });
  const late = [openPage("short", true), openPage("medium", false)];
  await clock.pass({ minutes: 3 });
  printBytes(`${village}: first 3 minutes, new in an old village`, late.slice(0, 1), [0, 3]);
  printBytes(`${village}: first 3 minutes, back in an old village`, late.slice(1), [0, 3]);
}

/** The residents have been there for five minutes, and do what those of a server do. */
async function startVillage(residents: number) {
  const crypto = createSimulatedCrypto();
  const network = createNetwork({ crypto, plazaLatencyMs: 20, meshLatencyMs: 20 });
  const { clock, broker } = network;
  const guides = Array.from({ length: residents }, (_, at) => ({
    name: `resident-number-${at}`,
    publicKey: encodeBase64(crypto.keyPair(seedOf(`resident ${at}`)).publicKey),
    meshIp: `100.64.0.${at + 1}`,
  }));
  const naras: Nara[] = guides.map(({ name, meshIp }, at) =>
    network.join(name, {
      ...{ seed: `resident ${at}`, meshIp, guides, memory: memoryProfile("medium") },
      ...{ checkpointSchedule: "early", extraEndpoints: residentEndpoints },
    }),
  );
  guides.forEach(network.mesh.list);
  const troupe = createTroupe({
    clock,
    random: createSeededRandom("company"),
    roster: guides,
    residents: () => naras,
    isQuiet: () => false,
  });
  const welcome = createWelcome(troupe);
  naras.forEach(welcome.add);
  startDailyLife(troupe, welcome);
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
      ...{ meshIp: `100.64.1.${pages}`, guides, isNewborn, memory: memoryProfile(memory) },
      checkpointSchedule: "when-asked",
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
          const answer = await mesh.send(baseUrl, request, bounds);
          if (answer.ok) count(`answer to ${kindOfRequest(request)}`, bytesOf(answer.value));
          return answer;
        },
      }),
    });
    clock.after(0, () => nara.followClout(undefined));
    if (!isNewborn) clock.after(1000, () => nara.catchUp(clock.nowNs() - nsOfS(86_400n)));
    return { minutes };
  };
  return { network, naras, openPage };
}

/** Each came within the last five hours, stayed for a while, teased and pinged others, and left. */
function eventsOfEarlierVisitors({ clock, crypto }: Network): readonly SyncEvent[] {
  return Array.from({ length: earlierVisitors }, (_, at) => {
    const person = personNamed(`earlier-nara-${at}`, crypto);
    const { name, keyPair } = person;
    const atNs = (minute: number) => clock.nowNs() - nsOfS(BigInt(60 * (at + 60 - minute) + 1));
    const other = (minute: number) => `earlier-nara-${(at + minute) % earlierVisitors}`;
    const deeds = Array.from({ length: 23 }, (_, index) => {
      const [tsNs, target] = [atNs(index + 1), other(index + 1)];
      if (index % 3 === 0) return newSyncEvent("social", tsNs, evidencePayload(name));
      if (index % 3 === 1) return newSyncEvent("ping", tsNs, { observer: name, target, rtt: 40 });
      return newSyncEvent("social", tsNs, { type: "tease", actor: name, target, reason: "random" });
    });
    return [
      newSyncEvent("hey-there", atNs(0), heyTherePayload({ ...person, meshIp: "" })),
      ...deeds,
      newSyncEvent("chau", atNs(24), chauPayload(person)),
    ].map((event) => signSyncEvent(event, name, keyPair));
  }).flat();
}

/** Prints the mean of the pages in these minutes, and the largest kinds. Later minutes are printed per minute. */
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
  const figure = [...kbByKind.values()].reduce((sum, kb) => sum + kb, 0);
  const budgetKb = from === 0 ? budgetsKb.arrival : budgetsKb.laterMinute;
  printMeasurement({
    name,
    figure,
    unit: "KB",
    budget: `≤ ${budgetKb} KB`,
    isWithinBudget: figure <= budgetKb,
  });
  const largest = [...kbByKind].sort(([, one], [, other]) => other - one).slice(0, 8);
  console.log(`    ${largest.map(([kind, kb]) => `${kind} ${Math.round(kb)}`).join(", ")}`);
}

const bytesOf = ({ headers, body }: MeshRequest | MeshResponse): number =>
  [...headers].flat().join().length + body.length;

/** `nara/plaza/howdy` is a howdy, `nara/newspaper/alice` a newspaper. */
const kindOfTopic = (topic: string): string =>
  topic.replace("nara/plaza/", "nara/").split("/")[1] ?? "";

function kindOfRequest({ target, body }: MeshRequest): string {
  const [path = ""] = target.split("?");
  if (path !== "/events/sync") return path;
  const { mode = "latest", services, subjects } = JSON.parse(fromUtf8(body));
  return `${path} (${mode} ${services?.join("+") ?? "all"}${subjects ? " of some" : ""})`;
}
