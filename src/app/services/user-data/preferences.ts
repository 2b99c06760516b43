/**
 * Stores the user's nickname and preferences, and applies them to the running nara. Each preference
 * is a separate record, so that changes on two devices merge.
 */

import * as v from "valibot";
import { cleanNickname } from "../../../nara/codec/written-text.ts";
import type { NaraPreferences } from "../../../nara/identity/preferences.ts";
import { builtInService } from "../../../nara/runtime/service.ts";
import { command } from "../../../nara/runtime/service-api.ts";
import { presenceService } from "../../../nara/services/presence/presence.ts";
import { quietHoursSchema } from "../../base/schemas.ts";
import { collection } from "../../user-data/records.ts";
import { userDataService } from "../../user-data/user-data.ts";

const preferencesSchema = v.object({
  nickname: v.exactOptional(v.pipe(v.string(), v.transform(cleanNickname))),
  readOnly: v.exactOptional(v.boolean()),
  stealth: v.exactOptional(v.boolean()),
  teasesOthers: v.exactOptional(v.boolean()),
  followsTrends: v.exactOptional(v.boolean()),
  quietHours: v.exactOptional(quietHoursSchema),
});

/**
 * One record per preference. The id is the preference's name, and the value is an object with only
 * that member.
 */
export const preferences = collection("preferences", preferencesSchema);

export const preferencesService = builtInService({
  name: "preferences",
  needs: { presence: presenceService, userData: userDataService },
  setup(nara, { presence, userData }) {
    const { settings } = nara;
    userData.watch(preferences, (names) => {
      const changes = names.map((name) => userData.get(preferences, name));
      presence.setPreferences(Object.assign({}, settings.preferences, ...changes));
      nara.viewChanged();
    });
    return {
      views: { preferences: () => settings.preferences },
      commands: {
        /** Updates the given preferences, and leaves the others unchanged. */
        setPreferences: command({
          takes: [preferencesSchema],
          sends: false,
          run: (changes: Partial<NaraPreferences>) =>
            userData.update((transaction) => {
              for (const [name, value] of Object.entries(changes))
                transaction.set(preferences, name, { [name]: value });
            }),
        }),
      },
    };
  },
});
