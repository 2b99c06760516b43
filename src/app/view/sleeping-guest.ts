/** What the server tells the readers of a website about its recent guests. */

import * as v from "valibot";
import { isGeneratedName } from "../../nara/identity/names.ts";
import { appearanceEntries } from "../base/appearance-schema.ts";

const colour = v.pipe(v.string(), v.regex(/^#[\da-f]{6}$/i));

/** It admits no user-written text, because nobody moderates a website village. */
export const sleepingGuestSchema = v.object({
  name: v.pipe(v.string(), v.check(isGeneratedName)),
  /** In base58. It determines the nara's shape. */
  id: v.pipe(v.string(), v.regex(/^[a-z\d]{1,44}$/i)),
  aura: v.object({ primary: colour, secondary: colour }),
  personality: appearanceEntries.personality,
  lastSeenAtMs: v.number(),
});

export type SleepingGuest = v.InferOutput<typeof sleepingGuestSchema>;
