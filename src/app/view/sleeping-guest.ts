/** What the server tells the readers of a website about its recent guests. */

import * as v from "valibot";
import { checkedAppearanceEntries } from "../../nara/identity/appearance-schema.ts";
import { isGeneratedName } from "../../nara/identity/names.ts";

/** It admits no user-written text, because nobody moderates a website village. */
export const sleepingGuestSchema = v.object({
  name: v.pipe(v.string(), v.check(isGeneratedName)),
  ...checkedAppearanceEntries(),
  /** In base58. It determines the nara's shape. */
  id: v.pipe(v.string(), v.regex(/^[a-z\d]{1,44}$/i)),
  lastSeenAtMs: v.number(),
});

export type SleepingGuest = v.InferOutput<typeof sleepingGuestSchema>;
