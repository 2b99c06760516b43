/** Gives the charts and the ladder the clout of earlier times. */

import * as v from "valibot";
import { err, ok } from "../../../nara/base/result.ts";
import { wholeNumber } from "../../../nara/base/schemas.ts";
import { builtInService } from "../../../nara/runtime/service.ts";
import { command, shortText } from "../../../nara/runtime/service-api.ts";
import { historyService } from "../../../nara/services/history/history.ts";
import { gateService } from "../gate.ts";
import { listCloutMoments, listScoresAt } from "./clout-history.ts";

export const pastCloutService = builtInService({
  name: "past-clout",
  needs: { gate: gateService, history: historyService },
  setup(nara, { gate, history }) {
    const afterFetching = async <Value>(read: () => Value) =>
      (await history.fetchAllClout()) ? ok(read()) : err({ code: "not-connected" });
    return {
      commands: {
        listCloutMoments: command({
          takes: [shortText],
          sends: false,
          run: (name: string) => afterFetching(() => listCloutMoments(name, gate.forPages, nara)),
        }),
        /** Returns everybody's clout at each of the times. */
        listCloutAt: command({
          takes: [v.pipe(v.array(wholeNumber(0)), v.maxLength(32))],
          sends: false,
          run: (timesMs: number[]) =>
            afterFetching(() =>
              timesMs.map((atMs) => ({ atMs, scores: listScoresAt(atMs, nara) })),
            ),
        }),
      },
    };
  },
});
