/** Decides in which village a nara lives, and remembers it (docs/explanation/villages.md). */

import type { Outcome } from "../../nara/base/outcome.ts";
import { accept } from "../../nara/base/outcome.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import type { VillageWish } from "../../tunnel/handshake.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { readRegistration } from "../api/registrations.ts";
import { limits } from "../base/limits.ts";
import type { Source } from "../entry/source.ts";
import type { Store } from "../store/store.ts";
import { tables } from "../store/tables.ts";
import type { Seat, Villages } from "./villages.ts";

export interface Homes {
  /** Undefined for a nara that was given no village, such as a Go nara. It can only be in the first one. */
  homeOf(name: string): Promise<number | undefined>;
  keep(name: string, village: number): Promise<unknown>;
  /** @param wish undefined for a nara that cannot follow the relay to another village */
  seat(
    name: string,
    wish: VillageWish | undefined,
    source: Source,
  ): Promise<Outcome<Seat & { readonly village: number }>>;
}

export interface HomesParts {
  readonly store: Store;
  readonly villages: Pick<Villages, "seat" | "sizeOf">;
  /** Undefined: all naras live in the first village. */
  readonly villageSize: number | undefined;
}

export function createHomes({ store, villages, villageSize }: HomesParts): Homes {
  const table = store.table(tables.homes);

  const homeOf: Homes["homeOf"] = async (name) => {
    if (villageSize === undefined) return undefined;
    const stored = await table.get(name);
    return (stored && Number(fromUtf8(stored))) || (await readRegistration(store, name))?.village;
  };
  const keep: Homes["keep"] = (name, village) => table.put(name, utf8(String(village)));

  const forNewcomer = (size: number, present: number, ofFriend: number | undefined): number => {
    // It is running, and the store has lost its home. Anybody can say so, so the number must be a small one.
    if (present > 0 && present <= limits.village.hosted) return present;
    if (ofFriend && villages.sizeOf(ofFriend) < size * limits.village.invitedFactor)
      return ofFriend;
    let village = firstVillage;
    while (villages.sizeOf(village) >= size) village += 1;
    return village;
  };

  const seatIn = (village: number, source: Source) => {
    const seat = villages.seat(village, source);
    return seat.ok ? accept({ ...seat.value, village }) : seat;
  };

  return {
    homeOf,
    keep,
    async seat(name, wish, source) {
      if (wish === undefined || villageSize === undefined) return seatIn(firstVillage, source);
      const home = await homeOf(name);
      const ofFriend = home === undefined && wish.near !== "" ? await homeOf(wish.near) : undefined;
      // Nothing waits between the choice and the seat, so a crowd does not choose the same last place.
      const seat = seatIn(home ?? forNewcomer(villageSize, wish.village, ofFriend), source);
      const kept = seat.ok && keep(name, seat.value.village);
      // A known home is only renewed, and a returning crowd need not wait for that.
      if (home === undefined) await kept;
      return seat;
    },
  };
}
