/** The residents of the main plaza, with all that they do for the server and its visitors. */

import { noMesh } from "../../adapters/no-mesh.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import type { Guide } from "../../nara/base/mesh-transport.ts";
import { maxGuides } from "../../nara/base/mesh-transport.ts";
import { accept, type Outcome } from "../../nara/base/outcome.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import { encodeBase64 } from "../../nara/codec/base64.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import { isQuiet } from "../../nara/identity/manners.ts";
import type { WebApi } from "../../nara/web-api/web-api.ts";
import type { ServerContext } from "../base/context.ts";
import type { Options } from "../options/options.ts";
import type { ServerPlaza } from "../plaza/plaza.ts";
import type { Relay } from "../relay/relay.ts";
import type { Store } from "../store/store.ts";
import { watchForSleep } from "./after-sleep.ts";
import { startDailyLife } from "./daily-life.ts";
import { type EmbeddedNaras, openEmbeddedNaras } from "./embedded-naras.ts";
import { createHeapGuard, watchHeap } from "./heap-guard.ts";
import { createLineFile, stateFilesWrittenEveryMs } from "./line-file.ts";
import { createMemories } from "./memories.ts";
import { minuteOfDay } from "./node-host.ts";
import { sendReportsOfEarlierNaras } from "./old-reports.ts";
import { recentHeyTheres } from "./recent-hey-theres.ts";
import type { ChosenResidents } from "./resident-souls.ts";
import { createResidentUptimes } from "./resident-uptimes.ts";
import { type Resident, type ResidentsParts, startResidents } from "./residents.ts";
import { createVisitorUptimes } from "./visitor-uptimes.ts";
import { createVisitors } from "./visitors.ts";
import { createWelcome } from "./welcome.ts";

export interface MainResidents {
  readonly keys: readonly Guide[];
  readonly findNara: EmbeddedNaras["find"];
  /** What a Go nara gets when it subscribes to this topic (recent-hey-theres.ts). */
  recentMessagesOn(topic: string): readonly string[];
  /** In the order of `keys`. Each resolves when its resident has joined, if the web APIs are on. */
  webApis(): readonly Promise<WebApi>[];
  /** They join one after the other. @returns lets them say chau, and writes what they keep */
  start(plaza: ServerPlaza, relay: Relay | undefined): Promise<() => Promise<void>>;
  /** Writes their memories into the file that the options name, and logs the result. */
  dump(): Promise<void>;
}

export interface MainResidentsParts extends ServerContext {
  readonly options: Options;
  readonly store: Store;
  readonly souls: ChosenResidents;
  readonly create: ResidentsParts["create"];
}

/** By then, the residents have joined and said hey_there. */
const firstWriteMs = 20_000;

/** Refuses if the options name files that cannot be used. */
export async function prepareResidents(parts: MainResidentsParts): Promise<Outcome<MainResidents>> {
  const { clock, random, crypto, log, options, souls } = parts;
  const { identities, file: soulsFile } = souls;
  const memories = createMemories({ options, log, expected: identities.length, soulsFile });
  const usable = await memories.checkFiles();
  if (!usable.ok) return usable;
  const earlierLooks = soulsFile && createLineFile(`${soulsFile}.embedded`, log).read(String);
  const embeddedNaras = await openEmbeddedNaras(parts.store, earlierLooks || []);
  const keyOf = ({ name, soul }: Identity): Guide => ({
    name,
    publicKey: encodeBase64(crypto.keyPair(soul.seed).publicKey),
  });
  const keys = identities.map(keyOf);
  const hasOwnPlaza = options.plaza.length === 0;
  const joinings = createListeners<Resident>();
  let joined = (): readonly Resident[] => [];

  const start: MainResidents["start"] = async (plaza, relay) => {
    await souls.storeNewSouls();
    /** It uses this server's plaza, and its relay if there is one. Only a tunnel proves a name. */
    const usesServer = (name: string): boolean =>
      (relay?.hasVisitor(name) ?? true) && plaza.clientNames().includes(name);
    const visitorNames = () => (relay === undefined ? [] : plaza.clientNames().filter(usesServer));
    const history = createHistory(parts, hasOwnPlaza, visitorNames);
    const company = {
      clock,
      random,
      isQuiet: () => isQuiet(options.manners, minuteOfDay()),
      isVisitor: (name: string) => hasOwnPlaza || usesServer(name),
    };
    const welcome = createWelcome(company);
    const residents = startResidents({
      ...parts,
      identities,
      plaza,
      // A joined plaza is older than the residents, so they must learn from the naras there.
      guides: hasOwnPlaza ? keys.slice(0, maxGuides) : [],
      meshOf: (identity) => relay?.connectResident(keyOf(identity)) ?? noMesh,
      prepare: history.introduceTo,
      onJoined(name, resident) {
        embeddedNaras.add(resident);
        welcome.add(resident);
        joinings.notify(resident);
        void memories.bringBack(name, resident);
      },
    });
    joined = residents.joined;
    const reportSleep = () => history.uptimes.reportSleep(joined());
    const sleepWatch = watchForSleep({ clock, hasOwnPlaza, residents: joined, reportSleep });
    const writeState = async (): Promise<void> => {
      await sleepWatch.check();
      embeddedNaras.write();
      await history.write(joined());
    };
    const timers = [
      setTimeout(writeState, firstWriteMs),
      setInterval(writeState, stateFilesWrittenEveryMs),
    ];
    const tasks: Cancel[] = [
      sleepWatch.stop,
      welcome.stop,
      watchHeap(createHeapGuard({ clock, log, memory: options.memoryMode, residents: joined })),
    ];
    if (!options.calmResidents)
      tasks.push(startDailyLife({ ...company, ...welcome, residents: joined }));
    if (!hasOwnPlaza) tasks.push(sendReportsOfEarlierNaras({ ...history.parts, joined }));
    return async () => {
      for (const timer of timers) clearTimeout(timer);
      for (const stop of tasks) stop();
      await sleepWatch.check();
      await residents.stop();
      await writeState();
    };
  };

  const webApiOf = ({ name }: Identity): Promise<WebApi> =>
    new Promise((resolve) => {
      joinings.add((one) => one.name === name && one.webApi !== undefined && resolve(one.webApi));
    });

  return accept({
    keys,
    start,
    findNara: embeddedNaras.find,
    recentMessagesOn: (topic) => recentHeyTheres(topic, joined(), clock.nowNs()),
    webApis: () => identities.map(webApiOf),
    dump: () => memories.write(joined()),
  });
}

/** The files beside the souls, with which the lives of residents and visitors go on after a restart. */
function createHistory(
  { clock, crypto, log, souls: { identities, file } }: MainResidentsParts,
  hasOwnPlaza: boolean,
  visitorNames: () => readonly string[],
) {
  const parts = {
    startedNs: clock.nowNs(),
    clock,
    crypto,
    log,
    residents: identities,
    hasOwnPlaza,
  };
  const uptimes = createResidentUptimes({
    ...parts,
    dependentNames: () => (hasOwnPlaza ? [] : visitorNames()),
    file: file && `${file}.uptimes`,
  });
  const files =
    file === undefined
      ? [uptimes]
      : [
          createVisitors({ ...parts, file: `${file}.visitors` }),
          uptimes,
          createVisitorUptimes({ ...parts, file: `${file}.visits` }),
        ];
  return {
    parts,
    uptimes,
    async introduceTo(resident: Resident): Promise<void> {
      for (const one of files) await one.introduceTo(resident);
    },
    write: (joined: readonly Resident[]) => Promise.all(files.map((one) => one.write(joined))),
  };
}
