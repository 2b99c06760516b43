/** Caches the names and look of the user's nara, so that the next visit can show it at once. */
import * as v from "valibot";
import { type PageStorage, parseJson } from "../browser/page-storage.ts";

export type LastAppearance = v.InferOutput<typeof lastAppearanceSchema>;

const lastAppearanceKey = "looks";

const lastAppearanceSchema = v.object({
  name: v.string(),
  nickname: v.optional(v.string()),
  aura: v.object({ primary: v.string(), secondary: v.string() }),
  id: v.string(),
  personality: v.object({ agreeableness: v.number(), sociability: v.number(), chill: v.number() }),
});

/**
 * Returns the stored appearance. Returns undefined on the first visit, if the entry is corrupt,
 * or if storage is denied.
 */
export const readLastAppearance = (pageStorage: PageStorage): LastAppearance | undefined => {
  const stored = v.safeParse(lastAppearanceSchema, parseJson(pageStorage.read(lastAppearanceKey)));
  return stored.success ? stored.output : undefined;
};

export const writeLastAppearance = (pageStorage: PageStorage, appearance: LastAppearance): void => {
  pageStorage.write(lastAppearanceKey, JSON.stringify(appearance));
};
