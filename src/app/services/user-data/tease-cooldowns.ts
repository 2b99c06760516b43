/**
 * Stores when the user may tease each neighbour again. It is user data, so that "You can tease again
 * in 4 min" stays true after the page is reopened, and on the user's next device.
 */

import * as v from "valibot";
import { teaseCooldownS } from "../../../nara/base/limits.ts";
import { msOf } from "../../../nara/base/nanoseconds.ts";
import { builtInService } from "../../../nara/runtime/service.ts";
import { socialService } from "../../../nara/services/social/social.ts";
import { timeSchema } from "../../base/schemas.ts";
import { collection } from "../../user-data/records.ts";
import { userDataService } from "../../user-data/user-data.ts";

/** Has the single id `all`, because a record for each neighbour would leave a tombstone for each. */
const teaseCooldowns = collection(
  "tease-cooldowns",
  v.array(v.object({ name: v.string(), endsAtMs: timeSchema })),
  { isAutomatic: true },
);

/** A cooldown that ends later than this was stored under a wrong clock, and might last for years. */
const maxRemainingMs = 2 * teaseCooldownS * 1000;

export const teaseCooldownsService = builtInService({
  name: "tease-cooldowns",
  needs: { social: socialService, userData: userDataService },
  setup({ clock }, { social, userData }) {
    const listRunning = () =>
      (userData.get(teaseCooldowns, "all") ?? []).filter(({ endsAtMs }) => {
        const remainingMs = endsAtMs - msOf(clock.nowNs());
        return remainingMs > 0 && remainingMs <= maxRemainingMs;
      });
    const announce = social.persistCooldowns({
      get: (name) => listRunning().find((cooldown) => cooldown.name === name)?.endsAtMs,
      // After a failed write, which the page reports, the cooldown still holds for this run.
      set: (name, endsAtMs) =>
        void userData.update((transaction) => {
          const others = listRunning().filter((cooldown) => cooldown.name !== name);
          transaction.set(teaseCooldowns, "all", [...others, { name, endsAtMs }]);
        }),
    });
    userData.watch(teaseCooldowns, () => {
      for (const { name } of listRunning()) announce(name);
    });
    return {};
  },
});
