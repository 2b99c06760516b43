/**
 * Caches the naras that this browser has met, in local storage.
 *
 * A nara forgets its neighbours when it stops. In a village, the residents tell it again who lives
 * there and how they look (app/services/appearances.ts). This cache stands in until they have, and
 * where there are none. Appearance derives from the soul and the name, so it can be cached by public
 * key and name. The cache also holds:
 *
 * - for the nara of another user, its nickname, its browser badge (the emoji that marks a nara as
 *   running in a browser), and when it was seen;
 * - for a resident, its character (a named persona that the server assigns), which is unknown until
 *   the server has responded.
 */

import * as v from "valibot";
import { characters } from "../../app/base/characters.ts";
import { isRegular } from "../../app/base/regulars.ts";
import type { NaraAppearance, NeighbourView } from "../../app/view/view.ts";
import { type PageStorage, parseJson } from "../browser/page-storage.ts";
import { browserBadge } from "./names.ts";

/**
 * Who knows the naras that are away.
 *
 * | source | the cache |
 * |---|---|
 * | `residents` | adds nobody, forgets whomever they have forgotten, and shows no face that they withhold |
 * | `browser` | adds the people that it has seen within a week |
 * | `offline` | also adds the residents, which are presumably still online |
 */
export type SleeperSource = "residents" | "browser" | "offline";

/**
 * Caches the online neighbours, and returns the list with missing appearances filled in. Offline
 * naras are omitted unless their appearance is known or this browser has seen them online.
 */
type WithCachedAppearance = (
  neighbours: readonly NeighbourView[],
  source: SleeperSource,
  nowMs: number,
) => readonly NeighbourView[];

const finite = v.pipe(v.number(), v.finite());
const cacheEntrySchema = v.object({
  id: v.string(),
  aura: v.object({ primary: v.string(), secondary: v.string() }),
  personality: v.object({ agreeableness: finite, sociability: finite, chill: finite }),
  nickname: v.optional(v.string(), ""),
  flair: v.optional(v.string(), ""),
  character: v.optional(v.picklist(characters)),
  firstSeenAtMs: v.optional(finite, 0),
  lastSeenAtMs: v.optional(finite, 0),
});
type CacheEntry = v.InferOutput<typeof cacheEntrySchema>;

const storageKey = "known-looks";
export const maxCachedAppearances = 100;
/** A nara retains an absent neighbour for as long (nara/life/lives.ts). */
const maxAbsenceMs = 7 * 86_400_000;
/** The time of the last sighting is rounded down, so that not every heartbeat causes a write. */
const sightingStepMs = 300_000;

/** The default values for a person who is not among the nara's neighbours. */
export const absentNeighbour: Omit<
  NeighbourView,
  "name" | "publicKey" | "id" | "aura" | "personality" | "nickname"
> = {
  online: "OFFLINE",
  flair: browserBadge,
  barrio: { name: "", emoji: "" },
  trend: "",
  trendEmoji: "",
  buzz: 0,
  chattiness: 0,
  version: "",
  memoryMode: "",
  lastSeenAtMs: 0,
  firstSeenAtMs: 0,
  lastRestartAtMs: 0,
  restarts: 0,
  greetedMe: false,
  supports: { games: "unknown", friends: "supported" },
  userMayTeaseAtMs: 0,
  isBootstrapPeer: false,
  keyConflicts: 0,
};

/**
 * Returns whether the nara's newspaper with its personality has been received. Until then, all of
 * its personality traits are 0.
 */
export const isPersonalityKnown = ({ personality }: Pick<NaraAppearance, "personality">): boolean =>
  personality.agreeableness + personality.sociability + personality.chill > 0;

export type RememberedNara = CacheEntry & Pick<NeighbourView, "name" | "publicKey">;

/** Returns the cached naras that belong to a user or have a character. */
export const rememberedNaras = (pageStorage: PageStorage): readonly RememberedNara[] =>
  listRemembered(parseAppearanceCache(pageStorage.read(storageKey)));

const listRemembered = (known: ReadonlyMap<string, CacheEntry>): readonly RememberedNara[] =>
  [...known]
    .map(([key, entry]) => ({ ...entry, name: nameIn(key), publicKey: key.split(" ")[0] ?? "" }))
    .filter(isPersonalityKnown)
    .filter(({ flair, character }) => flair === browserBadge || character !== undefined);

export const createAppearanceCache = (pageStorage: PageStorage): WithCachedAppearance => {
  let stored: string | undefined;
  let known = new Map<string, CacheEntry>();

  /** Adopts the entries that another tab has stored. */
  const readStored = (): void => {
    if (stored === pageStorage.read(storageKey)) return;
    stored = pageStorage.read(storageKey);
    known = parseAppearanceCache(stored);
  };

  /**
   * Adds online neighbours to the cache. A neighbour may leave before its first newspaper, so it
   * gets an entry without an appearance until that newspaper arrives.
   */
  const remember: (...args: Parameters<WithCachedAppearance>) => void = (all, source, nowMs) => {
    const online = all
      .filter((nara) => nara.online === "ONLINE" && nara.publicKey !== "")
      .slice(0, maxCachedAppearances);
    const added = online
      .filter((nara) => isPersonalityKnown(nara) || !known.has(keyOf(nara)))
      .map((nara) => [keyOf(nara), entryOf(nara, known.get(keyOf(nara)))] as const)
      .filter(([key, entry]) => JSON.stringify(known.get(key)) !== JSON.stringify(entry));
    // An entry under another key is an impostor's, or belongs to a former owner of the name.
    const pinned = all.filter(({ publicKey }) => publicKey !== "");
    const [names, keys] = [new Set(pinned.map(({ name }) => name)), new Set(pinned.map(keyOf))];
    const valid = [...known].filter(
      ([key, { character }]) =>
        keys.has(key) || (!names.has(nameIn(key)) && (source !== "residents" || character)),
    );
    if (added.length === 0 && valid.length === known.size) return;
    // A full cache retains those who are online, and then the regulars.
    const onlineKeys = new Set(online.map(keyOf));
    const rankOf = ([key, entry]: readonly [string, CacheEntry]): number =>
      onlineKeys.has(key) ? 2 : Number(isRegular(entry) && isRecent(entry, nowMs));
    const ranked = [...new Map([...valid, ...added])].sort((a, b) => rankOf(a) - rankOf(b));
    known = new Map(ranked.slice(-maxCachedAppearances));
    const entries = [...known].map(([key, entry]) => [key, JSON.stringify(entry)]);
    pageStorage.write(storageKey, JSON.stringify(entries));
  };

  const withCharacter = (nara: NeighbourView): NeighbourView => {
    if (nara.character !== undefined) return nara;
    const { character, nickname = "" } = known.get(keyOf(nara)) ?? {};
    return character === undefined ? nara : { ...nara, character, nickname };
  };

  const withAppearance = (nara: NeighbourView, source: SleeperSource): NeighbourView | [] => {
    if (isPersonalityKnown(nara)) return nara;
    const entry = known.get(keyOf(nara));
    if (entry === undefined) return nara.online === "ONLINE" ? nara : [];
    const { id, aura, personality, flair, nickname } = entry;
    if (!isPersonalityKnown(entry)) return nara;
    if (source === "residents" && nara.online !== "ONLINE" && !nara.character) return [];
    return { ...nara, id, aura, personality, ...(flair && { flair, nickname }) };
  };

  const listAbsent: WithCachedAppearance = (neighbours, source, nowMs) => {
    if (source === "residents") return [];
    const names = new Set(neighbours.map(({ name }) => name));
    return listRemembered(known)
      .filter(({ name }) => !names.has(name))
      .filter((nara) => (nara.character ? source === "offline" : isRecent(nara, nowMs)))
      .map((nara) => ({
        ...absentNeighbour,
        ...nara,
        ...(nara.character && { online: "ONLINE" }),
      }));
  };

  return (current, source, nowMs) => {
    readStored();
    const neighbours = current.map(withCharacter);
    remember(neighbours, source, nowMs);
    return [
      ...neighbours.flatMap((nara) => withAppearance(nara, source)),
      ...listAbsent(neighbours, source, nowMs),
    ];
  };
};

const keyOf = ({ publicKey, name }: NeighbourView): string => `${publicKey} ${name}`;
const nameIn = (key: string): string => key.slice(key.indexOf(" ") + 1);
const isRecent = ({ lastSeenAtMs }: CacheEntry, nowMs: number): boolean =>
  nowMs - lastSeenAtMs < maxAbsenceMs;

/** @param before a network without residents forgets, so it may know of an earlier first sighting */
function entryOf(nara: NeighbourView, before: CacheEntry | undefined): CacheEntry {
  const { id, aura, personality, nickname, character, firstSeenAtMs, lastSeenAtMs } = nara;
  const isPerson = nara.flair.includes(browserBadge);
  return {
    id,
    aura,
    personality,
    nickname: isPerson || character ? nickname : "",
    flair: isPerson ? browserBadge : "",
    character,
    firstSeenAtMs: isPerson ? before?.firstSeenAtMs || firstSeenAtMs : 0,
    lastSeenAtMs: isPerson ? lastSeenAtMs - (lastSeenAtMs % sightingStepMs) : 0,
  };
}

/** Parses the stored cache, and skips malformed entries. The first entry is evicted first. */
const parseAppearanceCache = (text: string | undefined): Map<string, CacheEntry> => {
  const known = new Map<string, CacheEntry>();
  const stored = parseJson(text);
  for (const [key, json] of v.is(v.array(v.array(v.string())), stored) ? stored : []) {
    const entry = v.safeParse(cacheEntrySchema, parseJson(json));
    if (entry.success) known.set(String(key), entry.output);
  }
  return known;
};
