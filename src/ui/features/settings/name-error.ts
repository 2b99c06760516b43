/** Rules for names that this program gives (docs/reference/differences.md, Presence). */
import type { Catalogue } from "../../../locales/catalogue.ts";

const maxNameCharacters = 63;

/** Undefined for a good name. */
export const nameError = (texts: Catalogue["name"], name: string): string | undefined => {
  if (name === "") return texts.badName.empty;
  if (name.length > maxNameCharacters) return texts.tooLong(maxNameCharacters);
  if (/[A-Z]/.test(name)) return texts.badName.capitals;
  if (/\s/.test(name)) return texts.badName.spaces;
  if (name.startsWith("-")) return texts.badName.hyphenFirst;
  if (!/^[a-z0-9-]+$/.test(name)) return texts.badName.otherCharacters;
  return undefined;
};
