/**
 * Records up to which time the user has seen the teases, waves and stamps that others have sent to
 * the nara, and the kept postcards. These are events in the ledger, which has no place for such a mark. It is user data, so
 * that what was read on one device is not news on the next.
 */

import * as v from "valibot";
import { msOf } from "../../../nara/base/nanoseconds.ts";
import { wholeNumber } from "../../../nara/base/schemas.ts";
import { service } from "../../../nara/runtime/service.ts";
import { command } from "../../../nara/runtime/service-api.ts";
import { collection } from "../../user-data/records.ts";
import { userDataService } from "../../user-data/user-data.ts";

/** Each value is a time in Unix milliseconds: `until` for gestures, and `postcards`. */
const readGestures = collection("read-gestures", v.number(), { isAutomatic: true });

export const readGesturesService = service({
  name: "read-gestures",
  needs: { userData: userDataService },
  setup(nara, { userData }) {
    userData.watch(readGestures, nara.viewChanged);
    /** Marks what is dated up to a time as read. The mark never moves back. */
    const markRead = (id: "until" | "postcards") =>
      command({
        takes: [wholeNumber(0)],
        sends: false,
        run: (untilMs: number) =>
          userData.update((transaction) => {
            const markMs = Math.min(untilMs, msOf(nara.clock.nowNs()));
            // The value is also the record's timestamp, so the latest mark wins on all devices.
            transaction.set(readGestures, id, markMs, markMs);
          }),
      });
    return {
      views: {
        gesturesReadUntilMs: () => userData.get(readGestures, "until") ?? 0,
        postcardsReadUntilMs: () => userData.get(readGestures, "postcards") ?? 0,
      },
      commands: { markGesturesRead: markRead("until"), markPostcardsRead: markRead("postcards") },
    };
  },
});
