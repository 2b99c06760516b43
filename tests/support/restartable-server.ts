/** A simulated server with residents, their backup and pages. It can stop, crash and start again. */
import type { Plaza, PlazaLink } from "../../src/nara/base/ports.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { openBackup, type ResidentsBackup } from "../../src/server/residents/backup.ts";
import { createMemoryStore } from "../../src/server/store/local-store.ts";
import { tables } from "../../src/server/store/store.ts";
import { createNetwork, seedOf } from "./network.ts";

export const fourNames = ["alice", "bob", "carol", "dave"];

export interface ServerOptions {
  /** Of the residents. */
  readonly names?: readonly string[];
  /** With guides, the broker is the server's own. Without, the server has joined a plaza that outlives it. */
  readonly hasGuides?: boolean;
  readonly isInCluster?: boolean;
  /** Varies the random numbers of all naras. */
  readonly seed?: string;
}

export function createServer(options: ServerOptions = {}) {
  const { names = fourNames, hasGuides = true, isInCluster = false, seed = "" } = options;
  const crypto = createSimulatedCrypto();
  const network = createNetwork({ crypto, plazaLatencyMs: 20, meshLatencyMs: 20 });
  const { clock, broker, mesh } = network;
  const store = createMemoryStore(clock);
  const keysOf = (souls: string) =>
    names.map((name) => {
      const { publicKey } = crypto.keyPair(seedOf(`${name} ${souls}`));
      return { name, publicKey: encodeBase64(publicKey) };
    });
  const logged: string[] = [];
  /** As behind a relay, they have a port. So Go naras can call them, but not ping them. */
  const addressOf = (name: string): string => `${name}.server.test:8080`;
  const addresses = new Set(names.map(addressOf));
  let backup: ResidentsBackup | undefined;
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

  const meanwhile = async (work: Promise<unknown> | undefined, ms = 1): Promise<void> => {
    await Promise.all([work, clock.pass({ ms })]);
  };
  const write = () => meanwhile(backup?.write(residents));
  const stopResidents = () =>
    meanwhile(Promise.all(residents.map((resident) => resident.stop())), 3000);
  const disconnect = (): Promise<void> => {
    isUp = false;
    if (hasGuides) broker.down();
    addresses.forEach(mesh.unplug);
    return meanwhile(Promise.all(links.splice(0).map((link) => link.close())));
  };

  return {
    network,
    clock,
    broker,
    crypto,
    logged,
    write,
    table: store.table(tables.backup),
    residents: (): readonly Nara[] => residents,
    async start({ souls = "soul", joining = names.length, staggerMs = 400 } = {}) {
      const keys = keysOf(souls);
      const log = ({ text }: { readonly text: string }) => void logged.push(text);
      backup = openBackup({ isInCluster, store, clock, log, residents: keys });
      isUp = true;
      broker.up();
      addresses.forEach(mesh.plugIn);
      residents = [];
      runs += 1;
      for (const name of names.slice(0, joining)) {
        const resident = network.join(name, {
          seed: `${name} ${souls}`,
          device: `${name} ${runs}${seed}`,
          plaza,
          meshIp: addressOf(name),
          guides: hasGuides ? keys : [],
          checkpointSchedule: "early",
          startsLater: true,
        });
        await meanwhile(backup.restore(resident).then(resident.start), staggerMs);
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
      await disconnect();
      await stopResidents();
    },
    openPage(name: string): Nara {
      addresses.add(addressOf(name));
      return network.join(name, {
        device: `${name}${seed}`,
        plaza,
        meshIp: addressOf(name),
        // Like the real tunnel, it keeps its address while the relay is down.
        wrapMesh: (transport) => ({ ...transport, address: () => addressOf(name) }),
        guides: hasGuides ? keysOf("soul") : [],
        checkpointSchedule: "when-asked",
      });
    },
    closePage: (page: Nara) => meanwhile(page.stop(), 3000),
  };
}
