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
import { openBackup } from "./backup.ts";
import { startDailyLife } from "./daily-life.ts";
import { readEarlierFiles } from "./earlier-files.ts";
import { type EmbeddedNaras, openEmbeddedNaras } from "./embedded-naras.ts";
import { createHeapGuard, watchHeap } from "./heap-guard.ts";
import { createMemories } from "./memories.ts";
import { minuteOfDay } from "./node-host.ts";
import { recentHeyTheres } from "./recent-hey-theres.ts";
import type { ChosenResidents } from "./resident-souls.ts";
import { type Resident, type ResidentsParts, startResidents } from "./residents.ts";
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
/** A crash loses later changes. */
const writeEveryMs = 60_000;

/** Refuses if the options name files that cannot be used. */
export async function prepareResidents(parts: MainResidentsParts): Promise<Outcome<MainResidents>> {
  const { clock, random, crypto, log, options, souls } = parts;
  const { identities, file: soulsFile } = souls;
  const memories = createMemories({ options, log, expected: identities.length, soulsFile });
  const usable = await memories.checkFiles();
  if (!usable.ok) return usable;
  const earlier = readEarlierFiles(soulsFile, log);
  const embeddedNaras = await openEmbeddedNaras(parts.store, earlier.looks);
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
    const company = {
      clock,
      random,
      isQuiet: () => isQuiet(options.manners, minuteOfDay()),
      isVisitor: (name: string) => hasOwnPlaza || usesServer(name),
    };
    const welcome = createWelcome(company);
    const backup = options.backup
      ? openBackup({
          ...parts,
          prefix: "main",
          residents: keys,
          earlierSummaries: earlier.summaries,
        })
      : undefined;
    const residents = startResidents({
      ...parts,
      prepare: async (resident) => backup?.restore(resident),
      identities,
      plaza,
      // A joined plaza is older than the residents, so they must learn from the naras there.
      guides: hasOwnPlaza ? keys.slice(0, maxGuides) : [],
      meshOf: (identity) => relay?.connectResident(keyOf(identity)) ?? noMesh,
      onJoined(name, resident) {
        embeddedNaras.add(resident);
        welcome.add(resident);
        joinings.notify(resident);
        void memories.bringBack(name, resident);
      },
    });
    joined = residents.joined;
    const writeState = async (): Promise<void> => {
      embeddedNaras.write();
      await backup?.write(joined());
    };
    const timers = [setTimeout(writeState, firstWriteMs), setInterval(writeState, writeEveryMs)];
    const tasks: Cancel[] = [
      welcome.stop,
      watchHeap(createHeapGuard({ clock, log, memory: options.memoryMode, residents: joined })),
    ];
    if (!options.calmResidents)
      tasks.push(startDailyLife({ ...company, ...welcome, residents: joined }));
    return async () => {
      for (const timer of timers) clearTimeout(timer);
      for (const stop of tasks) stop();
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
