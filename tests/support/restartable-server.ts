/**
 * A simulated server with residents, their persisted state, and browser naras ("pages"). The server
 * can stop, crash and start again.
 */

import type { Plaza, PlazaLink } from "../../src/nara/base/ports.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import type { Nara } from "../../src/nara/nara.ts";
import type { Service } from "../../src/nara/runtime/service.ts";
import { labelOfName, privateAddressOf } from "../../src/relay/mesh/addresses.ts";
import { openResidentState, type ResidentState } from "../../src/server/residents/persistence.ts";
import { createMemoryStore } from "../../src/server/store/memory-store.ts";
import { openNameRows } from "../../src/server/store/name-rows.ts";
import { tables } from "../../src/server/store/tables.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { withFaults } from "./faulty-store.ts";
import { createNetwork, type JoinOptions, seedOf } from "./network.ts";
import { createNetworkRelay, type RelaySetup } from "./simulated-relay.ts";

export const fourNames = ["alice", "bob", "carol", "dave"];

const noServices: readonly Service[] = [];

export interface ServerOptions extends Pick<JoinOptions, "wrapMesh"> {
  /** The residents' names. */
  readonly names?: readonly string[];
  /**
   * If true, the server uses its built-in broker, and its residents are the bootstrap peers that
   * all naras trust. If false, it uses an external broker, which stays up when the server stops.
   */
  readonly hasBootstrapPeers?: boolean;
  readonly isInCluster?: boolean;
  readonly setup?: RelaySetup;
  /** Seeds the random number generators of all naras. */
  readonly seed?: string;
}

export function createServer(options: ServerOptions = {}) {
  const { names = fourNames, hasBootstrapPeers = true, isInCluster = false, seed = "" } = options;
  const common = options.wrapMesh && { wrapMesh: options.wrapMesh };
  const crypto = createSimulatedCrypto();
  const network = createNetwork({ crypto, plazaLatencyMs: 20, meshLatencyMs: 20 });
  const { clock, broker, mesh } = network;
  const store = withFaults(createMemoryStore(clock));
  const keysOf = (souls: string) =>
    names.map((name) => {
      const { publicKey } = crypto.keyPair(seedOf(`${name} ${souls}`));
      return { name, publicKey: encodeBase64(publicKey) };
    });
  const logged: string[] = [];
  const relay = createNetworkRelay(network, options.setup ?? "default");
  const addressOf = (name: string): string => privateAddressOf(labelOfName(name));
  const addresses = new Set(names.map(addressOf));
  let residentState: ResidentState | undefined;
  let residents: Nara[] = [];
  let runs = 0;
  let isUp = true;

  const links: PlazaLink[] = [];
  const plaza: Plaza = {
    ...broker.plaza,
    connect(attempt) {
      const link = broker.plaza.connect(attempt);
      if (isUp) links.push(link);
      else void link.close();
      return link;
    },
  };

  const advanceWhile = async (work: Promise<unknown> | undefined, ms = 1): Promise<void> => {
    await Promise.all([work, clock.pass({ ms })]);
  };
  const write = () => advanceWhile(residentState?.write(residents));
  const stopResidents = () =>
    advanceWhile(Promise.all(residents.map((resident) => resident.stop())), 3000);
  const disconnect = (): Promise<void> => {
    isUp = false;
    relay.stop();
    if (hasBootstrapPeers) broker.down();
    addresses.forEach(mesh.unplug);
    return advanceWhile(Promise.all(links.splice(0).map((link) => link.close())));
  };

  return {
    network,
    relay,
    clock,
    broker,
    crypto,
    logged,
    write,
    store,
    table: store.table(tables.backup),
    residents: (): readonly Nara[] => residents,
    async start({
      souls = "soul",
      joining = names.length,
      staggerMs = 400,
      services = noServices,
      restoresAfter = {} as Readonly<Record<string, Promise<void>>>,
    } = {}) {
      const keys = keysOf(souls);
      const log = ({ text }: { readonly text: string }) => void logged.push(text);
      const rows = openNameRows({ store, clock });
      residentState = openResidentState({ isInCluster, store, rows, clock, log, residents: keys });
      isUp = true;
      broker.up();
      relay.start();
      addresses.forEach(mesh.plugIn);
      residents = [];
      runs += 1;
      for (const name of names.slice(0, joining)) {
        const resident = relay.join(
          name,
          {
            ...common,
            seed: `${name} ${souls}`,
            device: `${name} ${runs}${seed}`,
            plaza,
            bootstrapPeers: hasBootstrapPeers ? keys : [],
            checkpointSchedule: "early",
            startsLater: true,
            services,
          },
          true,
        );
        const restoreEvents: Nara["restoreEvents"] = async (events) => {
          await restoresAfter[name];
          return resident.restoreEvents(events);
        };
        const restored = residentState.restore({ ...resident, restoreEvents });
        // A resident starts after two seconds, even if its restoration has not ended.
        await advanceWhile(restored.then(resident.start), name in restoresAfter ? 2000 : staggerMs);
        residents.push(resident);
      }
      return residents as [Nara, ...Nara[]];
    },
    async stop() {
      await stopResidents();
      await write();
      await disconnect();
    },
    async crash() {
      residentState?.abandon();
      await disconnect();
      await stopResidents();
    },
    openPage(name: string, services = noServices): Nara {
      addresses.add(addressOf(name));
      if (isUp) mesh.plugIn(addressOf(name));
      return relay.join(name, {
        ...common,
        device: `${name}${seed}`,
        services,
        plaza,
        bootstrapPeers: hasBootstrapPeers ? keysOf("soul") : [],
      });
    },
    /** Ends a page without a chau or a final zine. */
    crashPage(page: Nara): Promise<void> {
      mesh.unplug(addressOf(page.name));
      return advanceWhile(page.stopWithoutChau(), 3000);
    },
    closePage: (page: Nara) => advanceWhile(page.stop(), 3000),
  };
}
