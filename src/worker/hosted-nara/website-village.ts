/** The service of a nara that is in a website village, whether as a guest or brought by its user. */

import { fingerprintOf, withdrawalsSchema } from "../../app/base/withdrawals.ts";
import { withdrawalsService } from "../../app/services/withdrawals.ts";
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
const withdrawalsPollMs = 60_000;

const fetchOfVillage = (village: string, path: string) =>
  fetchText(`village/${encodeURIComponent(village)}/${path}`);

/** Makes a nara without a tunnel ask over HTTP whom the server has withdrawn. */
const websiteWithdrawalsService = (village: string | undefined) =>
  builtInService({
    name: "website-withdrawals",
    needs: { withdrawals: withdrawalsService, presence: presenceService },
    setup(nara, { withdrawals, presence }) {
      if (village === undefined) return {};
      withdrawals.useServer({
        isConnected: () => true,
        minIntervalMs: 5000,
        async find(fingerprints) {
          const response = await fetchOfVillage(
            village,
            `withdrawals?of=${fingerprints.join(".")}`,
          );
          const found = parseJsonAs(withdrawalsSchema, response?.text);
          return found === undefined ? err("unavailable") : ok(found);
        },
      });
      // The server disconnects a guest that is blocked, so each departure may be a block.
      presence.onNeighbourChange(({ before, after }) => {
        if (before && isOnline(before) && !isOnline(after))
          withdrawals.recheck([fingerprintOf(after.name)]);
      });
      return {
        start: () =>
          void nara.every(
            () => withdrawalsPollMs,
            () => withdrawals.recheck("all"),
          ),
      };
    },
  });

/** @param village undefined if the nara is at home */
export const websiteVillageService = (village: string | undefined) =>
  builtInService({
    name: "website-village",
    needs: { withdrawals: websiteWithdrawalsService(village) },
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
