/**
 * Lets pages inspect the ledger: a paginated search, single events, and the events behind
 * each belief (a value that the nara derives from events). All of this is too large for the view,
 * and is fetched with commands.
 */

import { ok } from "../../../nara/base/result.ts";
import { wholeNumber } from "../../../nara/base/schemas.ts";
import { builtInService } from "../../../nara/runtime/service.ts";
import { command, query, shortText } from "../../../nara/runtime/service-api.ts";
import { coordinatesService } from "../../../nara/services/coordinates/coordinates.ts";
import { gateService } from "../gate.ts";
import { ownCloutService } from "../own-clout/own-clout.ts";
import { describeRelationship, distances, lifeViewOf, noRelationship } from "./details.ts";
import { type EventQuery, eventPage, eventQuery } from "./event-pages.ts";
import { explainBeliefs, explainEvent } from "./explanations.ts";
import { describeUptime } from "./uptime-evidence.ts";

export const recallService = builtInService({
  name: "recall",
  needs: { coordinates: coordinatesService, gate: gateService, ownClout: ownCloutService },
  setup(nara, { coordinates, gate, ownClout }) {
    return {
      commands: {
        recallEvents: query([eventQuery], (wanted: EventQuery) => eventPage(wanted, nara)),
        /** Returns null if the event is unknown. */
        explainEvent: query([shortText], (id: string) => explainEvent(id, nara) ?? null),
        explainBeliefs: query([shortText, wholeNumber(0)], (name: string, agoMs: number) =>
          explainBeliefs(name, agoMs, nara),
        ),
        listDistances: query([], () => distances(coordinates.place(), nara.neighbours())),
        describeRelationship: command({
          takes: [shortText],
          sends: false,
          run: async (name: string) =>
            // The gate cannot tell whom mere counts are about.
            ok(
              gate.admitItem({ name })
                ? describeRelationship(name, await ownClout.opinionOf(name), nara)
                : noRelationship,
            ),
        }),
        describeUptime: query([shortText], (name: string) => describeUptime(name, nara)),
        describeLife: command({
          takes: [shortText],
          sends: false,
          async run(name: string) {
            // This also fetches the events for the rest of the description.
            const clout = await ownClout.fetchCloutOf(name);
            return ok({ ...clout, ...lifeViewOf(name, nara) });
          },
        }),
      },
    };
  },
});
