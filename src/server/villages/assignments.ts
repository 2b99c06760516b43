/** Assigns each nara to a village, and persists the assignment (docs/explanation/server.md). */

import { err, ok, type Result } from "../../nara/base/result.ts";
import type { ClientIp } from "../../relay/admission/client-ips.ts";
import {
  firstVillage,
  storeFailureReason,
  type VillagePreference,
} from "../../tunnel/handshake.ts";
import { limits } from "../base/limits.ts";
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
  /**
   * Takes a seat for a nara in its assigned village, and assigns a village first if necessary.
   *
   * @param preference undefined for a nara that does not support villages, and so must join the
   *   first village
   */
  seat(
    name: string,
    preference: VillagePreference | undefined,
    clientIp: ClientIp,
  ): Promise<Result<Seat & { readonly village: number }>>;
}

export interface VillageAssignmentsDeps {
  readonly rows: NameRows;
  readonly villages: Pick<Villages, "seat" | "sizeOf">;
  /** The target number of naras per village. If undefined, all naras join the first village. */
  readonly villageSize: number | undefined;
}

export function createVillageAssignments({
  rows,
  villages,
  villageSize,
}: VillageAssignmentsDeps): VillageAssignments {
  const assignedVillageOf = async (name: string): Promise<number | undefined> =>
    villageSize === undefined ? undefined : (await rows.read(name)).village;
  const storeAssignment = async (name: string, village: number): Promise<WriteResult> => {
    const row = await rows.update(name, (current, nowMs) => house(current, village, nowMs));
    return typeof row === "string" ? row : "stored";
  };

  /**
   * Chooses the village of a nara without an assignment. `claimed` is the village that the nara
   * says it is in. It is 0 if the nara has not joined a village yet.
   */
  const chooseVillage = (
    size: number,
    claimed: number,
    friendVillage: number | undefined,
  ): number => {
    // The nara is reconnecting, but its assignment is missing from the store. Accept the village
    // that it claims, within a bound, because the claim cannot be verified.
    if (claimed > 0 && claimed <= limits.village.hosted) return claimed;
    if (
      friendVillage &&
      villages.sizeOf(villageNumbered(friendVillage)) < size * limits.village.invitedFactor
    )
      return friendVillage;
    let village = firstVillage;
    while (villages.sizeOf(villageNumbered(village)) >= size) village += 1;
    return village;
  };

  const seatIn = (village: number, clientIp: ClientIp, label?: string) => {
    const seat = villages.seat(villageNumbered(village), clientIp, label);
    return seat.ok ? ok({ ...seat.value, village }) : seat;
  };

  return {
    assignedVillageOf,
    storeAssignment,
    async seat(
      name: string,
      preference: VillagePreference | undefined,
      clientIp: ClientIp,
    ): Promise<Result<Seat & { readonly village: number }>> {
      if (preference === undefined || villageSize === undefined)
        return seatIn(firstVillage, clientIp, unassignedLabel);
      const assigned = await assignedVillageOf(name);
      const friendVillage =
        assigned === undefined && preference.near !== ""
          ? await assignedVillageOf(preference.near)
          : undefined;
      // There is no `await` between choosing a village and taking the seat, so concurrent naras
      // cannot all choose the same last slot.
      const seat = seatIn(
        assigned ?? chooseVillage(villageSize, preference.village, friendVillage),
        clientIp,
      );
      if (!seat.ok) return seat;
      const stored = storeAssignment(name, seat.value.village);
      // Wait for the write only if the assignment is new. Otherwise it merely renews the term, which
      // must not slow down a mass reconnect.
      if (assigned !== undefined || (await stored) !== "failed") return seat;
      seat.value.leave();
      return err(storeFailureReason);
    },
  };
}
