/**
 * Villages: each website that embeds naras has a small plaza of its own, where its readers meet
 * (docs/explanation/embedding.md). A village opens when its first reader comes, and closes a minute after
 * the last one has left. It has residents of its own, without a mesh, so nothing that is said there
 * leaves it.
 */
import { createStreamPlaza } from "../../adapters/plaza/mqtt-node.ts";
import { createBoundedSet } from "../../nara/base/bounded-set.ts";
import type { Cancel, Clock, Crypto, Log, Random } from "../../nara/base/ports.ts";
import { chauTopic } from "../../nara/events/chau.ts";
import { type NetworkSource, widestNetworkOf } from "../entry/sources.ts";
import { villageLimits } from "../limits.ts";
import { createSharedBudgets } from "../relay/budgets.ts";
import type { ResidentsParts } from "../residents/residents.ts";
import { type ClientConnection, closeCode } from "./client-connection.ts";
import { type EmbeddedPlaza, startEmbeddedPlaza } from "./embedded-plaza.ts";
import type { SharedLimits } from "./shared-limits.ts";
import { createVillageChaus, type VillageChaus } from "./village-chaus.ts";
import { createVillageNames } from "./village-names.ts";
import { startVillageResidents } from "./village-residents.ts";

export interface VillagesParts {
  readonly clock: Clock;
  readonly random: Random;
  readonly crypto: Crypto;
  readonly log: Log;
  readonly sharedLimits: SharedLimits;
  readonly limits?: typeof villageLimits;
  /** The only villages that may open. An empty list means all. */
  readonly names?: readonly string[];
  createResident: ResidentsParts["create"];
}

export interface Villages {
  /** Opens the village if it is closed. */
  admit(name: string, client: ClientConnection): void;
  /** Replaces the brokers after an error. Returns false if there are none, or if all broke too often. */
  restart(reason: string): boolean;
  /** Disconnects all readers. */
  stop(): Promise<void>;
}

interface Village {
  readonly plaza: EmbeddedPlaza;
  readonly chaus: VillageChaus;
  claimName(source: NetworkSource, name: string): boolean;
  readonly readers: Set<ClientConnection>;
  /** Stops the timer that closes the empty village. */
  keepOpen: Cancel;
  close(): Promise<void>;
}

export function createVillages(parts: VillagesParts): Villages {
  const { clock, random, crypto, log, sharedLimits, limits = villageLimits, names = [] } = parts;
  const openings = createSharedBudgets(
    limits.openings,
    clock.monotonicMs,
    limits.openingsAlwaysPerAddress,
  );
  const villages = new Map<string, Village>();
  /** Readers try again and again, so the log names each refused village once. */
  const refusedNames = createBoundedSet(limits.maxVillages);

  const warnOfRefused = (name: string): void => {
    if (refusedNames.has(name)) return;
    refusedNames.add(name);
    const text = `Refused the village ${JSON.stringify(name)}. With --embed-on, its name must be one of: ${names.join(", ")}.`;
    sharedLimits.log({ level: "warn", service: "plaza", text });
  };

  /** Undefined if too many villages were opened in a short time. */
  const open = (name: string, source: NetworkSource): Village | undefined => {
    if (!openings.take("villages", source)) return undefined;
    if (villages.size >= limits.maxVillages) void leastVisited([...villages.values()])?.close();
    const plaza = startEmbeddedPlaza({
      sharedLimits,
      limits: limits.plaza,
      clientCounts: limits.readers,
    });
    const residents = startVillageResidents(
      { clock, random, crypto, log, create: parts.createResident },
      createStreamPlaza({ address: "this village", open: plaza.openStream }),
      limits,
    );
    const village: Village = {
      plaza,
      chaus: createVillageChaus({
        clock,
        crypto,
        publish: (chau) => plaza.publish(chauTopic, chau),
      }),
      claimName: createVillageNames(clock.monotonicMs),
      readers: new Set(),
      keepOpen: () => {},
      close: async () => {
        village.keepOpen();
        village.chaus.stop();
        villages.delete(name);
        await residents.stop();
        await plaza.stop();
      },
    };
    villages.set(name, village);
    return village;
  };

  return {
    admit(name, client) {
      if (names.length > 0 && !names.includes(name)) {
        warnOfRefused(name);
        const reason = "this server has no village with this name";
        return client.close({ code: closeCode.policy, reason });
      }
      const village = villages.get(name) ?? open(name, client.source);
      if (village === undefined) {
        const reason = "too many villages were opened in a short time";
        return client.close({ code: closeCode.tryLater, reason });
      }
      village.keepOpen();
      village.readers.add(client);
      client.stream.once("close", () => {
        village.readers.delete(client);
        if (village.readers.size > 0 || villages.get(name) !== village) return;
        village.keepOpen = clock.after(limits.keptEmptyMs, () => void village.close());
      });
      village.plaza.admit({
        ...client,
        village: {
          claimName: (reader) => village.claimName(client.source, reader),
          keepChau: village.chaus.keepFor(client),
        },
      });
    },
    restart: (reason) =>
      [...villages.values()].map(({ plaza }) => plaza.restart(reason)).includes(true),
    async stop() {
      await Promise.all([...villages.values()].map((village) => village.close()));
    },
  };
}

/**
 * The first village with readers from the fewest networks. Somebody who reads in several villages counts as a
 * part of one in each of them. So a few people cannot keep all villages for themselves.
 */
function leastVisited(villages: readonly Village[]): Village | undefined {
  const networks = villages.map(
    ({ readers }) => new Set([...readers].map(({ source }) => widestNetworkOf(source))),
  );
  const sizes = networks.map((ofVillage) =>
    [...ofVillage]
      .map((network) => 1 / networks.filter((others) => others.has(network)).length)
      .reduce((sum, part) => sum + part, 0),
  );
  return villages[sizes.indexOf(Math.min(...sizes))];
}
