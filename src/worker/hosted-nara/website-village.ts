/** The service of a nara that is in a website village, whether as a guest or brought by its user. */

import { sleepingGuestSchema } from "../../app/view/sleeping-guest.ts";
import { secondsOf } from "../../nara/base/nanoseconds.ts";
import { err, ok } from "../../nara/base/result.ts";
import { parseJsonAs, validItemsOf } from "../../nara/base/schemas.ts";
import { builtInService } from "../../nara/runtime/service.ts";
import { command, query, shortText } from "../../nara/runtime/service-api.ts";
import { fetchText } from "../base/own-server.ts";

/** @param village undefined if the nara is at home */
export const websiteVillageService = (village: string | undefined) =>
  builtInService({
    name: "website-village",
    setup: ({ clock, projections }) => ({
      commands: {
        /** Returns the website's recent guests, regulars first. Some of them may be awake. */
        listSleepingGuests: command({
          takes: [],
          sends: false,
          onlyReads: true,
          async run() {
            if (village === undefined) return ok([]);
            const response = await fetchText(`village/${encodeURIComponent(village)}/sleepers`);
            const guests = parseJsonAs(validItemsOf(sleepingGuestSchema), response?.text);
            return guests === undefined ? err({ code: "not-connected" }) : ok(guests);
          },
        }),
        /** Returns the clout that this nara gives another, by the events that it has. */
        countGuestClout: query([shortText], (name: string) =>
          projections.clout.scoreOf(name, secondsOf(clock.nowNs())),
        ),
      },
    }),
  });
