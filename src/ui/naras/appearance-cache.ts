/**
 * Caches the appearance of naras in local storage.
 *
 * A nara forgets the appearance of its neighbours when it stops, and their next newspapers may take
 * minutes to arrive. Appearance derives from the soul and the name, so it can be cached by public
 * key and name. The cache also holds:
 *
 * - for the nara of another user, its nickname and its browser badge (the emoji that marks a nara
 *   as running in a browser), which it cannot announce while it is offline;
 * - for a resident, its character (a named persona that the server assigns), which is unknown until
 *   the server has responded.
 */

import * as v from "valibot";
import { characters } from "../../app/base/characters.ts";
import type { NaraAppearance, NeighbourView } from "../../app/view/view.ts";
import { type PageStorage, parseJson } from "../browser/page-storage.ts";
import { browserBadge } from "./names.ts";

/**
 * Caches the online neighbours, and returns the list with missing appearances filled in. Offline
 * naras are omitted unless their appearance is known or this browser has seen them online. This
 * hides the hundreds of naras that the user's nara knows only from the reports of residents.
 */
type WithCachedAppearance = (neighbours: readonly NeighbourView[]) => readonly NeighbourView[];

type CachedAppearance = Pick<
  NeighbourView,
  "id" | "aura" | "personality" | "nickname" | "flair" | "character"
>;

const storageKey = "known-looks";
export const maxCachedAppearances = 100;

/**
 * Returns whether the nara's newspaper with its personality has been received. Until then, all of
 * its personality traits are 0.
 */
export const isPersonalityKnown = ({ personality }: Pick<NaraAppearance, "personality">): boolean =>
  personality.agreeableness + personality.sociability + personality.chill > 0;

export type RememberedNara = CachedAppearance & { readonly name: string };

/** Returns the cached naras that belong to a user or have a character. */
export const rememberedNaras = (pageStorage: PageStorage): readonly RememberedNara[] =>
  [...parseAppearanceCache(readStored(pageStorage))]
    .map(([key, appearance]): RememberedNara => ({ ...JSON.parse(appearance), name: nameIn(key) }))
    .filter(isPersonalityKnown)
    .filter(({ flair, character }) => flair === browserBadge || character !== undefined);

const readStored = (pageStorage: PageStorage): string | undefined => pageStorage.read(storageKey);

export const createAppearanceCache = (pageStorage: PageStorage): WithCachedAppearance => {
  let stored: string | undefined;
  let known = new Map<string, string>();

  /** Merges the entries that other tabs have stored. */
  const mergeStored = (): void => {
    if (stored === readStored(pageStorage)) return;
    stored = readStored(pageStorage);
    known = new Map([...known, ...parseAppearanceCache(stored)].slice(-maxCachedAppearances));
  };

  /**
   * Adds online neighbours to the cache. A neighbour may leave before its first newspaper, so it
   * gets an entry without an appearance until that newspaper arrives.
   */
  const remember = (neighbours: readonly NeighbourView[]): void => {
    const added = neighbours
      .filter((nara) => nara.online === "ONLINE" && nara.publicKey !== "")
      .slice(0, maxCachedAppearances)
      .filter((nara) => isPersonalityKnown(nara) || !known.has(keyOf(nara)))
      .map((nara) => [keyOf(nara), serialiseAppearance(nara)] as const)
      .filter(([key, appearance]) => known.get(key) !== appearance);
    // An entry under another key is an impostor's, or belongs to a former owner of the name.
    const pinned = neighbours.filter(({ publicKey }) => publicKey !== "");
    const [names, keys] = [new Set(pinned.map(({ name }) => name)), new Set(pinned.map(keyOf))];
    const valid = [...known].filter(([key]) => keys.has(key) || !names.has(nameIn(key)));
    if (added.length === 0 && valid.length === known.size) return;
    known = new Map([...valid, ...added].slice(-maxCachedAppearances));
    pageStorage.write(storageKey, JSON.stringify([...known]));
  };

  const withCharacter = (nara: NeighbourView): NeighbourView => {
    if (nara.character !== undefined) return nara;
    const { character, nickname = "" }: Partial<CachedAppearance> = JSON.parse(
      known.get(keyOf(nara)) ?? "{}",
    );
    return character === undefined ? nara : { ...nara, character, nickname };
  };

  return (current) => {
    mergeStored();
    const neighbours = current.map(withCharacter);
    remember(neighbours);
    return neighbours.flatMap((nara) => {
      if (isPersonalityKnown(nara)) return nara;
      const json = known.get(keyOf(nara));
      if (json === undefined) return nara.online === "ONLINE" ? nara : [];
      const appearance: CachedAppearance = JSON.parse(json);
      return isPersonalityKnown(appearance) ? { ...nara, ...appearance } : nara;
    });
  };
};

const keyOf = ({ publicKey, name }: NeighbourView): string => `${publicKey} ${name}`;
const nameIn = (key: string): string => key.slice(key.indexOf(" ") + 1);
const serialiseAppearance = ({
  id,
  aura,
  personality,
  nickname,
  flair,
  character,
}: CachedAppearance): string =>
  JSON.stringify({
    id,
    aura,
    personality,
    ...(flair.includes(browserBadge) && { nickname, flair: browserBadge }),
    ...(character && { nickname, character }),
  });

const finite = v.pipe(v.number(), v.finite());
const cacheEntrySchema = v.object({
  id: v.string(),
  aura: v.object({ primary: v.string(), secondary: v.string() }),
  personality: v.object({ agreeableness: finite, sociability: finite, chill: finite }),
  nickname: v.optional(v.string(), ""),
  flair: v.optional(v.string(), ""),
  character: v.optional(v.picklist(characters)),
});

/**
 * Parses the stored cache, oldest entry first, and skips malformed entries. The values stay JSON
 * strings, because the page's Solid store mutates the objects that it is given.
 */
const parseAppearanceCache = (text: string | undefined): Map<string, string> => {
  const known = new Map<string, string>();
  const stored = parseJson(text);
  for (const [key, json] of v.is(v.array(v.array(v.string())), stored) ? stored : []) {
    const appearance = v.safeParse(cacheEntrySchema, parseJson(json));
    if (appearance.success)
      known.set(String(key), serialiseAppearance({ character: undefined, ...appearance.output }));
  }
  return known;
};
