/**
 * The schema of a dream picture. Every day a nara dreams of a place, possibly with companions, and
 * the picture is the data needed to draw that dream. Pictures are stored in the album and attached
 * to letters.
 */

import * as v from "valibot";
import type { Appearance } from "../../nara/base/appearance.ts";
import { checkedAppearanceEntries } from "../../nara/identity/appearance-schema.ts";

/**
 * The data needed to draw a dream.
 *
 * @category View
 */
export interface DreamPicture {
  /** The id of the place. It can be any string, because a newer version may add places. */
  place: string;
  dreamer: Portrait;
  /** Up to two other naras that appear in the dream. */
  companions: Portrait[];
}

/**
 * A snapshot of a nara's appearance at the time of a dream.
 *
 * @category View
 */
export interface Portrait extends Appearance {
  name: string;
}

export const maxCompanions = 2;

const shortText = v.pipe(v.string(), v.maxLength(100));

export const portraitSchema = v.object({ name: shortText, ...checkedAppearanceEntries() });

export const dreamPictureSchema = v.object({
  place: shortText,
  dreamer: portraitSchema,
  companions: v.pipe(v.array(portraitSchema), v.maxLength(maxCompanions)),
}) satisfies v.GenericSchema<unknown, DreamPicture>;
