/**
 * The plant beside the nara grows one step on each day with a visit. The days are a grow-only set, so
 * the visits of all devices add up, a day counts once, and a new device cannot reset the plant.
 */

import * as v from "valibot";
import { builtInService } from "../../runtime/service.ts";
import { command } from "../../runtime/service-api.ts";
import { collection } from "../../user-data/records.ts";

/** The id is the number of the day in the user's calendar. */
export const plantDays = collection("plant-days", v.literal(true), { isAutomatic: true });

export const plantService = builtInService({
  name: "plant",
  setup(nara) {
    const { userData } = nara;
    userData.watch(plantDays, nara.viewChanged);
    return {
      views: { plant: () => ({ steps: Math.max(0, userData.ids(plantDays).length - 1) }) },
      commands: {
        /** Records visits on these days, which are counted from 1970. */
        growPlant: command({
          takes: [v.array(v.pipe(v.number(), v.integer()))],
          sends: false,
          run: (days: readonly number[]) =>
            userData.update((transaction) => {
              // With a fixed timestamp, all devices create identical records.
              for (const day of days) transaction.set(plantDays, String(day), true, 0);
            }),
        }),
      },
    };
  },
});
