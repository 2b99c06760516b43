/** The user's nickname and preferences. Each is its own record, so changes from two devices merge. */

import * as v from "valibot";
import { quietHoursSchema } from "../../base/schemas.ts";
import { cleanNickname } from "../../codec/written-text.ts";
import type { Manners } from "../../identity/manners.ts";
import { builtInService } from "../../runtime/service.ts";
import { command } from "../../runtime/service-api.ts";
import { collection } from "../../user-data/records.ts";
import { presenceService } from "../presence/presence.ts";

const preferencesSchema = v.object({
  nickname: v.exactOptional(v.pipe(v.string(), v.transform(cleanNickname))),
  readOnly: v.exactOptional(v.boolean()),
  stealth: v.exactOptional(v.boolean()),
  teasesOthers: v.exactOptional(v.boolean()),
  followsTrends: v.exactOptional(v.boolean()),
  quietHours: v.exactOptional(quietHoursSchema),
});

/** The id is the name of a preference, and the value is an object with only that member. */
export const preferences = collection("preferences", preferencesSchema);

export const preferencesService = builtInService({
  name: "preferences",
  needs: { presence: presenceService },
  setup(nara, { presence }) {
    const { userData, settings } = nara;
    userData.watch(preferences, (names) => {
      const changes = names.map((name) => userData.get(preferences, name));
      presence.setManners(Object.assign({}, settings.manners, ...changes));
      nara.viewChanged();
    });
    return {
      views: { preferences: () => settings.manners },
      commands: {
        /** Changes the given preferences, and leaves the others alone. */
        setPreferences: command({
          takes: [preferencesSchema],
          sends: false,
          run: (changes: Partial<Manners>) =>
            userData.update((transaction) => {
              for (const [name, value] of Object.entries(changes))
                transaction.set(preferences, name, { [name]: value });
            }),
        }),
      },
    };
  },
});
