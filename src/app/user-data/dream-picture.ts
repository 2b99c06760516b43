/**
 * The schema of a dream picture. Every day a nara dreams of a place, possibly with companions, and
 * the picture is the data needed to draw that dream. Pictures are stored in the album and attached
 * to letters.
 */
import * as v from "valibot";
import type { Aura, Personality } from "../../nara/identity/appearance.ts";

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
export interface Portrait {
  name: string;
  id: string;
  aura: Aura;
  personality: Personality;
}

export const maxCompanions = 2;

const shortText = v.pipe(v.string(), v.maxLength(100));
const colour = v.pipe(v.string(), v.regex(/^#[0-9a-f]{6}$/i));
const trait = v.pipe(v.number(), v.minValue(0), v.maxValue(100));

export const portraitSchema = v.object({
  name: shortText,
  id: shortText,
  aura: v.object({ primary: colour, secondary: colour }),
  personality: v.object({ agreeableness: trait, sociability: trait, chill: trait }),
});

export const dreamPictureSchema = v.object({
  place: shortText,
  dreamer: portraitSchema,
  companions: v.pipe(v.array(portraitSchema), v.maxLength(maxCompanions)),
}) satisfies v.GenericSchema<unknown, DreamPicture>;
