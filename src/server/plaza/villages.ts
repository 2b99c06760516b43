/**
 * Villages: each website that embeds naras has a small plaza of its own, where its readers meet
 * (docs/explanation/embedding.md). A village opens when its first reader comes, and closes a minute after
 * the last one has left. It has residents of its own, without a mesh, so nothing that is said there
 * leaves it.
 */
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Cancel, Plaza } from "../../nara/base/ports.ts";
import { limits } from "../base/limits.ts";
import { type Connection, closeCode } from "../entry/connection.ts";
import { overLimit, type Source } from "../entry/source.ts";
import { createPlaza, type PlazaParts, type ServerPlaza } from "./plaza.ts";

export interface VillagesParts extends PlazaParts {
  /** The only villages that may open. An empty list means all. */
  readonly names: readonly string[];
  startResidents(plaza: Plaza): { stop(): Promise<void> };
}

export interface Villages {
  /** Opens the village if it is closed. */
  admit(name: string, connection: Connection): void;
  /** Disconnects all readers. */
  stop(): Promise<void>;
}

interface Village {
  readonly plaza: ServerPlaza;
  /** Stops the timer that closes the empty village. */
  keepOpen: Cancel;
  close(): Promise<void>;
}

export function createVillages(parts: VillagesParts): Villages {
  const { clock, warn, names } = parts;
  const villages = new Map<string, Village>();
  const isEmpty = ({ plaza }: Village): boolean => plaza.clientNames().length === 0;

  /** The village counts for the source that has opened it. */
  const open = (name: string, source: Source): Outcome<Village> => {
    if (!source.mayRequest(limits.cost.village)) return refuse(overLimit.requests);
    if (villages.size >= limits.village.open) void [...villages.values()].find(isEmpty)?.close();
    if (villages.size >= limits.village.open) {
      warn("plaza", `${villages.size} villages are open. --embed-on limits who may have one.`);
      return refuse("this server has no room for another village");
    }
    const leavePlace = source.takePlace("villages", limits.village.open);
    if (leavePlace === undefined) return refuse("too many villages were opened from your address");
    const plaza = createPlaza(parts, { ...limits.village, village: name });
    const residents = parts.startResidents(plaza);
    const village: Village = {
      plaza,
      keepOpen: () => {},
      async close() {
        village.keepOpen();
        villages.delete(name);
        leavePlace();
        await residents.stop();
        await plaza.stop();
      },
    };
    villages.set(name, village);
    return accept(village);
  };

  const closeLaterIfEmpty = (name: string, village: Village): void => {
    village.keepOpen();
    if (!isEmpty(village) || villages.get(name) !== village) return;
    village.keepOpen = clock.after(limits.village.emptyMs, () => void village.close());
  };

  return {
    admit(name, connection) {
      if (names.length > 0 && !names.includes(name)) {
        const allowed = `With --embed-on, its name must be one of: ${names.join(", ")}.`;
        warn("plaza", `Refused the village ${JSON.stringify(name)}. ${allowed}`);
        return connection.close(closeCode.policy, "this server has no village with this name");
      }
      const known = villages.get(name);
      const village = known === undefined ? open(name, connection.source) : accept(known);
      if (!village.ok) return connection.close(closeCode.tryLater, village.refusal);
      village.value.plaza.admit(connection);
      closeLaterIfEmpty(name, village.value);
      connection.onClose(() => closeLaterIfEmpty(name, village.value));
    },
    async stop() {
      await Promise.all([...villages.values()].map((village) => village.close()));
    },
  };
}
