/**
 * Gives the charts and the ladder the clout of earlier times. A page asks after `listClout` or
 * `describeLife`, which fetch the events.
 */

import * as v from "valibot";
import { wholeNumber } from "../../../nara/base/schemas.ts";
import { builtInService } from "../../../nara/runtime/service.ts";
import { query, shortText } from "../../../nara/runtime/service-api.ts";
import { gateService } from "../gate.ts";
import { listCloutMoments } from "./clout-history.ts";
import { listScoresAt } from "./clout-series.ts";

export const pastCloutService = builtInService({
  name: "past-clout",
  needs: { gate: gateService },
  setup: (nara, { gate }) => ({
    commands: {
      listCloutMoments: query([shortText], (name: string) =>
        listCloutMoments(name, gate.forPages.open(), nara),
      ),
      /** Returns everybody's clout at each of the times. This nara is listed from its birth on. */
      listCloutAt: query([v.pipe(v.array(wholeNumber(0)), v.maxLength(32))], (timesMs: number[]) =>
        timesMs.map((atMs) => {
          const [{ name }, scores] = [nara.me, listScoresAt(atMs, nara)];
          const isBorn = (nara.lives.summaryOf(name).startMs || Infinity) <= atMs;
          if (isBorn && !scores.some((score) => score.name === name))
            scores.push({ name, points: 0 });
          return { atMs, scores };
        }),
      ),
    },
  }),
});
