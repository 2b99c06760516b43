/**
 * Tracks the plant that is drawn beside the nara. It grows one step for each day on which the user
 * opens the app. The days form a grow-only set (a CRDT), so visits on all devices merge, each day
 * counts once, and a new device cannot reset the plant.
 */

import * as v from "valibot";
import { service } from "../../../nara/runtime/service.ts";
import { command } from "../../../nara/runtime/service-api.ts";
import { collection } from "../../user-data/records.ts";
import { userDataService } from "../../user-data/user-data.ts";

/**
 * The set of visit days. A record's id is the number of days since 1970-01-01 in the user's time
 * zone.
 */
export const plantDays = collection("plant-days", v.literal(true), { isAutomatic: true });

/** A nara forgets a neighbour that has been away for this long (nara/life/lives.ts). */
const longAbsenceDays = 7;

export interface PlantView {
  readonly steps: number;
  /** The latest day on which the user came back after a week or more, if they ever did. */
  readonly returnDay?: number;
}

function viewOf(visitDays: readonly number[]): PlantView {
  const returnDay = visitDays
    .toSorted((a, b) => a - b)
    .findLast((day, index, days) => day - (days[index - 1] ?? day) >= longAbsenceDays);
  return { steps: Math.max(0, visitDays.length - 1), ...(returnDay && { returnDay }) };
}

export const plantService = service({
  name: "plant",
  needs: { userData: userDataService },
  setup(nara, { userData }) {
    userData.watch(plantDays, nara.viewChanged);
    return {
      views: { plant: () => viewOf(userData.ids(plantDays).map(Number)) },
      commands: {
        /** Records a visit on this day (days since 1970-01-01). Idempotent. */
        growPlant: command({
          takes: [v.pipe(v.number(), v.integer())],
          sends: false,
          run: (day: number) =>
            userData.update((transaction) => {
              // The fixed timestamp 0 makes all devices create identical records.
              transaction.set(plantDays, String(day), true, 0);
            }),
        }),
      },
    };
  },
});
