/**
 * Records up to which time the user has seen the teases, waves and stamps that others have sent to
 * the nara. These are events in the ledger, which has no place for such a mark. It is user data, so
 * that what was read on one device is not news on the next.
 */

import * as v from "valibot";
import { msOf } from "../../../nara/base/nanoseconds.ts";
import { wholeNumber } from "../../../nara/base/schemas.ts";
import { service } from "../../../nara/runtime/service.ts";
import { command } from "../../../nara/runtime/service-api.ts";
import { collection } from "../../user-data/records.ts";
import { userDataService } from "../../user-data/user-data.ts";

/** Has the single id `until`, whose value is a time in Unix milliseconds. */
const readGestures = collection("read-gestures", v.number(), { isAutomatic: true });

export const readGesturesService = service({
  name: "read-gestures",
  needs: { userData: userDataService },
  setup(nara, { userData }) {
    userData.watch(readGestures, nara.viewChanged);
    return {
      views: { gesturesReadUntilMs: () => userData.get(readGestures, "until") ?? 0 },
      commands: {
        /** Marks the gestures up to a time (Unix milliseconds) as read. The mark never moves back. */
        markGesturesRead: command({
          takes: [wholeNumber(0)],
          sends: false,
          run: (untilMs: number) =>
            userData.update((transaction) => {
              const markMs = Math.min(untilMs, msOf(nara.clock.nowNs()));
              // The value is also the record's timestamp, so the latest mark wins on all devices.
              transaction.set(readGestures, "until", markMs, markMs);
            }),
        }),
      },
    };
  },
});
