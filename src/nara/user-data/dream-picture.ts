/**
 * The schema of a dream picture. Every day a nara dreams of a place, possibly with companions, and
 * the picture is the data needed to draw that dream. Pictures are stored in the album and attached
 * to letters.
 */
import * as v from "valibot";

export const maxCompanions = 2;

const shortText = v.pipe(v.string(), v.maxLength(100));
const colour = v.pipe(v.string(), v.regex(/^#[0-9a-f]{6}$/i));
const trait = v.pipe(v.number(), v.minValue(0), v.maxValue(100));

/** A snapshot of a nara's appearance at the time of the dream. */
export const portraitSchema = v.object({
  name: shortText,
  id: shortText,
  aura: v.object({ primary: colour, secondary: colour }),
  personality: v.object({ agreeableness: trait, sociability: trait, chill: trait }),
});

export const dreamPictureSchema = v.object({
  /**
   * A `Place` (services/dreams/places.ts). Any string is accepted, because a newer version may add
   * places.
   */
  place: shortText,
  dreamer: portraitSchema,
  companions: v.pipe(v.array(portraitSchema), v.maxLength(maxCompanions)),
});
export type DreamPicture = v.InferOutput<typeof dreamPictureSchema>;
