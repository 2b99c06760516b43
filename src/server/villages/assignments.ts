/** Assigns each nara to a village, and persists the assignment (docs/explanation/server.md). */

import { err, ok, type Result } from "../../nara/base/result.ts";
import type { ClientIp } from "../../relay/admission/client-ips.ts";
import type { NaraKey } from "../../relay/plaza/last-wills.ts";
import {
  firstVillage,
  privateReason,
  storeFailureReason,
  type VillagePreference,
} from "../../tunnel/handshake.ts";
import type { Door } from "../access/door.ts";
import { limits } from "../base/limits.ts";
import { ignoreStoreError } from "../store/failures.ts";
import { house } from "../store/name-row.ts";
import type { NameRows } from "../store/name-rows.ts";
import type { WriteResult } from "../store/store.ts";
import { villageNumbered } from "./village-id.ts";
import type { Seat, Villages } from "./villages.ts";

/**
 * Naras that do not support villages always join the first village, and are counted under this
 * separate label. Otherwise they could fill the first village and keep all browser users out of it.
 */
const unassignedLabel = "unassigned";

export interface VillageAssignments {
  /**
   * Returns the village assigned to a nara. Returns undefined if there is no assignment, as for
   * naras that run the reference implementation, which can only be in the first village.
   */
  assignedVillageOf(name: string): Promise<number | undefined>;
  storeAssignment(name: string, village: number): Promise<WriteResult>;
  /** Returns the open village for a nara that moves: that of the nara `near`, or else the first with room. */
  findOpenVillage(near: string | undefined): Promise<number | "not-open" | "village-full">;
  /**
   * Takes a seat for a nara in its assigned village. Assigns a village first if the nara has none, or
   * may no longer enter it.
   *
   * @param preference undefined for a nara that does not support villages, and so must join the
   *   first village
   */
  seat(
    nara: NaraKey,
    preference: VillagePreference | undefined,
    clientIp: ClientIp,
  ): Promise<Result<Seat & { readonly village: number }>>;
}

export interface VillageAssignmentsDeps {
  readonly rows: NameRows;
  readonly door: Pick<Door, "isPrivate" | "isClosed" | "mayEnter">;
  readonly villages: Pick<Villages, "seat" | "sizeOf">;
  /** The target number of naras per village. If undefined, all naras join the first village. */
  readonly villageSize: number | undefined;
}

export function createVillageAssignments({
  rows,
  door,
  villages,
  villageSize,
}: VillageAssignmentsDeps): VillageAssignments {
  const assignedVillageOf = async (name: string): Promise<number | undefined> => {
    if (door.isPrivate) return undefined;
    const { village } = await rows.read(name);
    return villageSize !== undefined || door.isClosed(village ?? firstVillage)
      ? village
      : undefined;
  };

  /** @param isRenewal leaves the row alone if the nara has moved in the meantime */
  const storeAssignment = async (
    name: string,
    village: number,
    isRenewal = false,
  ): Promise<WriteResult> => {
    const row = await rows.update(name, (current, nowMs) =>
      isRenewal && current.village !== village ? current : house(current, village, nowMs),
    );
    return typeof row === "string" ? row : "stored";
  };

  const hasRoomForFriend = (village: number): boolean =>
    villages.sizeOf(villageNumbered(village)) <
    Math.max(limits.village.maxAwake, villageSize ?? Infinity);

  const firstWithRoom = (): number => {
    let village = firstVillage;
    while (villages.sizeOf(villageNumbered(village)) >= (villageSize ?? Infinity)) village += 1;
    return village;
  };

  /**
   * Chooses the village of a nara without an assignment. `claimed` is the village that the nara
   * says it is in. It is 0 if the nara has not joined a village yet.
   */
  const chooseVillage = (claimed: number, friendVillage: number | undefined): number => {
    // The nara is reconnecting, but its assignment is missing from the store. Accept the village
    // that it claims, within a bound, because the claim cannot be verified.
    if (villageSize !== undefined && claimed > 0 && claimed <= limits.village.hosted)
      return claimed;
    // A closed village has come through the door, for a member with a new name.
    const follows =
      friendVillage && (door.isClosed(friendVillage) || hasRoomForFriend(friendVillage));
    return follows ? friendVillage : firstWithRoom();
  };

  const seatIn = (village: number, clientIp: ClientIp, label?: string) => {
    const seat = villages.seat(villageNumbered(village), clientIp, label);
    return seat.ok ? ok({ ...seat.value, village }) : seat;
  };

  return {
    assignedVillageOf,
    storeAssignment,

    async findOpenVillage(near) {
      if (door.isPrivate) return "not-open";
      if (near === undefined) return firstWithRoom();
      const village = (await assignedVillageOf(near)) ?? firstVillage;
      if (door.isClosed(village)) return "not-open";
      return hasRoomForFriend(village) ? village : "village-full";
    },

    async seat({ name, publicKey }, preference, clientIp) {
      if (preference === undefined || door.isPrivate)
        return (await door.mayEnter(firstVillage, publicKey))
          ? seatIn(firstVillage, clientIp, unassignedLabel)
          : err(privateReason);
      const findEnterable = async (owner: string): Promise<number | undefined> => {
        const village = owner === "" ? undefined : await assignedVillageOf(owner);
        return village && (await door.mayEnter(village, publicKey)) ? village : undefined;
      };
      const assigned = await findEnterable(name);
      const friendVillage =
        assigned === undefined ? await findEnterable(preference.near) : undefined;
      // There is no `await` between choosing a village and taking the seat, so concurrent naras
      // cannot all choose the same last slot.
      const village = assigned ?? chooseVillage(preference.village, friendVillage);
      const seat = seatIn(village, clientIp);
      // Without villages, a row is written only to get a former member out of its closed one.
      const isStored =
        villageSize !== undefined ||
        door.isClosed(village) ||
        (await assignedVillageOf(name).catch(ignoreStoreError));
      if (!seat.ok || !isStored) return seat;
      const stored = storeAssignment(name, village, assigned !== undefined);
      // Wait for the write only if the assignment is new. Otherwise it merely renews the term, which
      // must not slow down a mass reconnect.
      if (assigned !== undefined || (await stored) !== "failed") return seat;
      seat.value.leave();
      return err(storeFailureReason);
    },
  };
}
