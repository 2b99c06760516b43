/** Caches the names and look of the user's nara, so that the next visit can show it at once. */
import * as v from "valibot";
import { appearanceEntries } from "../../nara/identity/appearance-schema.ts";
import { type PageStorage, parseJson } from "../browser/page-storage.ts";

export type LastAppearance = v.InferOutput<typeof lastAppearanceSchema>;

const lastAppearanceKey = "looks";

const lastAppearanceSchema = v.object({
  name: v.string(),
  nickname: v.optional(v.string()),
  ...appearanceEntries,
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
