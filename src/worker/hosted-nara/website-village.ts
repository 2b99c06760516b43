/** The service of a nara that is in a website village, whether as a guest or brought by its user. */

import { fingerprintOf, removalsSchema } from "../../app/base/removals.ts";
import { removalsService } from "../../app/services/removals.ts";
import { sleepingGuestSchema } from "../../app/view/sleeping-guest.ts";
import { secondsOf } from "../../nara/base/nanoseconds.ts";
import { err, ok } from "../../nara/base/result.ts";
import { parseJsonAs, validItemsOf } from "../../nara/base/schemas.ts";
import { isOnline } from "../../nara/neighbours/neighbour.ts";
import { builtInService } from "../../nara/runtime/service.ts";
import { command, query, shortText } from "../../nara/runtime/service-api.ts";
import { presenceService } from "../../nara/services/presence/presence.ts";
import { fetchText } from "../base/own-server.ts";

/** Without a tunnel, no notification tells of a block of a guest who has already left. */
const removalsPollMs = 60_000;

const fetchOfVillage = (village: string, path: string) =>
  fetchText(`village/${encodeURIComponent(village)}/${path}`);

/** Makes a nara without a tunnel ask over HTTP whom the server has removed. */
const websiteRemovalsService = (village: string | undefined) =>
  builtInService({
    name: "website-removals",
    needs: { removals: removalsService, presence: presenceService },
    setup(nara, { removals, presence }) {
      if (village === undefined) return {};
      removals.useServer({
        isConnected: () => true,
        minIntervalMs: 5000,
        async find(fingerprints) {
          const response = await fetchOfVillage(village, `removals?of=${fingerprints.join(".")}`);
          const found = parseJsonAs(removalsSchema, response?.text);
          return found === undefined ? err("unavailable") : ok(found);
        },
      });
      // The server disconnects a guest that is blocked, so each departure may be a block.
      presence.onNeighbourChange(({ before, after }) => {
        if (before && isOnline(before) && !isOnline(after))
          removals.recheck([fingerprintOf(after.name)]);
      });
      return {
        start: () =>
          void nara.every(
            () => removalsPollMs,
            () => removals.recheck("all"),
          ),
      };
    },
  });

/** @param village undefined if the nara is at home */
export const websiteVillageService = (village: string | undefined) =>
  builtInService({
    name: "website-village",
    needs: { removals: websiteRemovalsService(village) },
    setup: ({ clock, projections }) => ({
      commands: {
        /** Returns the website's recent guests, regulars first. Some of them may be awake. */
        listSleepingGuests: command({
          takes: [],
          sends: false,
          onlyReads: true,
          async run() {
            if (village === undefined) return ok([]);
            const response = await fetchOfVillage(village, "sleepers");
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
