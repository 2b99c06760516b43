/**
 * Lets pages inspect the ledger: its events page by page, single events, earlier opinions, and the
 * events behind each belief (a value that the nara derives from events). All of this is too large for
 * the view, and is fetched with commands.
 */

import { ok } from "../../../nara/base/result.ts";
import { builtInService } from "../../../nara/runtime/service.ts";
import { command, query, shortText } from "../../../nara/runtime/service-api.ts";
import { coordinatesService } from "../../../nara/services/coordinates/coordinates.ts";
import { gateService } from "../gate.ts";
import { gridNames, ownCloutService } from "../own-clout/own-clout.ts";
import { describeRelationship, distances, lifeViewOf, noRelationship } from "./details.ts";
import { type EventQuery, eventPage, eventQuery, moment } from "./event-pages.ts";
import { explainBeliefs, explainEvent } from "./explanations.ts";
import { opinionsAt } from "./past-opinions.ts";
import { createTimeline, describeTimeline } from "./timeline.ts";
import { describeUptime } from "./uptime-evidence.ts";

export const recallService = builtInService({
  name: "recall",
  needs: { coordinates: coordinatesService, gate: gateService, ownClout: ownCloutService },
  setup(nara, { coordinates, gate, ownClout }) {
    const timeline = createTimeline(nara, gate.forPages);
    const at = (atMs: number) => opinionsAt(atMs, nara, timeline, gate);
    return {
      commands: {
        describeTimeline: query([], () => describeTimeline(timeline, nara)),
        /**
         * Like `listClout`, `compareOpinions` and `explainOpinion`, at any earlier moment. They fetch
         * nothing, so call `listClout` first.
         */
        replayClout: query([moment], (atMs: number) => at(atMs).scores()),
        replayOpinions: query(
          [gridNames, gridNames, moment],
          (givers: string[], subjects: string[], atMs: number) =>
            at(atMs).compare(givers, subjects),
        ),
        replayOpinion: query(
          [shortText, shortText, moment],
          (giver: string, subject: string, atMs: number) => at(atMs).explain(giver, subject),
        ),
        recallEvents: query([eventQuery], (wanted: EventQuery) =>
          eventPage(wanted, timeline, nara),
        ),
        /** Returns null if the event is unknown. */
        explainEvent: query([shortText], (id: string) => explainEvent(id, nara) ?? null),
        explainBeliefs: query([shortText], (name: string) => explainBeliefs(name, nara)),
        listDistances: query([], () => distances(coordinates.place(), nara.neighbours())),
        describeRelationship: command({
          takes: [shortText],
          sends: false,
          run: async (name: string) =>
            // The gate cannot tell whom mere counts are about.
            ok(
              gate.open().mayName(name)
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
