/**
 * A nara forgets how its neighbours look when it stops, and their next newspapers may take minutes.
 * The looks follow from the soul and the name, so this browser remembers them by public key and name.
 * It also remembers the nickname and who is a person, because a nara that sleeps cannot tell them, and the
 * characters of residents, which are unknown until the relay has answered.
 */

import * as v from "valibot";
import { characters } from "../../nara/identity/looks.ts";
import type { Aura, NaraLooks, NeighbourView } from "../../nara/view/view.ts";
import { browserBadge } from "./names.ts";
import { type PageValues, parseJson } from "./page-values.ts";

/**
 * Remembers the naras that are online, and fills in the looks that are missing. Omits absent naras without looks,
 * unless this browser has seen them online: the guides tell a nara about hundreds of strangers that it has never met.
 */
export type WithKnownLooks = (neighbours: readonly NeighbourView[]) => readonly NeighbourView[];

type Looks = Pick<
  NeighbourView,
  "id" | "aura" | "personality" | "nickname" | "flair" | "character"
>;

const storageKey = "known-looks";
export const maxKnownLooks = 100;

/** All traits are 0 as long as my nara has only heard of another one, and has no status of it. */
export const isCharacterKnown = ({ personality }: Pick<NaraLooks, "personality">): boolean =>
  personality.agreeableness + personality.sociability + personality.chill > 0;

export type RememberedNara = Looks & { readonly name: string };

/** The people and characters that this browser has met on earlier visits. My nara may have forgotten them. */
export const rememberedNaras = (values: PageValues): readonly RememberedNara[] =>
  [...parseKnownLooks(readStored(values))]
    .map(([key, looks]): RememberedNara => ({ ...JSON.parse(looks), name: nameIn(key) }))
    .filter(isCharacterKnown)
    .filter(({ flair, character }) => flair === browserBadge || character !== undefined);

const readStored = (values: PageValues): string => values.read(storageKey) ?? "";

export const createKnownLooks = (values: PageValues): WithKnownLooks => {
  let stored = "";
  let known = new Map<string, string>();

  /** Other tabs add looks, too. */
  const readAgain = (): void => {
    if (stored === readStored(values)) return;
    stored = readStored(values);
    known = new Map([...known, ...parseKnownLooks(stored)].slice(-maxKnownLooks));
  };

  /** A neighbour can leave before its first newspaper, so it is stored without looks until that arrives. */
  const remember = (neighbours: readonly NeighbourView[]): void => {
    const added = neighbours
      .filter((one) => one.online === "ONLINE" && one.publicKey !== "")
      .slice(0, maxKnownLooks)
      .filter((one) => isCharacterKnown(one) || !known.has(keyOf(one)))
      .map((one) => [keyOf(one), looksOf(one)] as const)
      .filter(([key, looks]) => known.get(key) !== looks);
    if (added.length === 0) return;
    known = new Map([...known, ...added].slice(-maxKnownLooks));
    values.write(storageKey, JSON.stringify([...known]));
  };

  const withCharacter = (nara: NeighbourView): NeighbourView => {
    if (nara.character !== undefined) return nara;
    const { character, nickname = "" }: Partial<Looks> = JSON.parse(known.get(keyOf(nara)) ?? "{}");
    return character === undefined ? nara : { ...nara, character, nickname };
  };

  return (current) => {
    readAgain();
    const neighbours = current.map(withCharacter);
    remember(neighbours);
    return neighbours.flatMap((one) => {
      if (isCharacterKnown(one)) return one;
      const json = known.get(keyOf(one));
      if (json === undefined) return one.online === "ONLINE" ? one : [];
      const looks: Looks = JSON.parse(json);
      return isCharacterKnown(looks) ? { ...one, ...looks } : one;
    });
  };
};

const keyOf = ({ publicKey, name }: NeighbourView): string => `${publicKey} ${name}`;
const nameIn = (key: string): string => key.slice(key.indexOf(" ") + 1);
const looksOf = ({ id, aura, personality, nickname, flair, character }: Looks): string =>
  JSON.stringify({
    id,
    aura,
    personality,
    ...(flair.includes(browserBadge) && { nickname, flair: browserBadge }),
    ...(character && { nickname, character }),
  });

const finite = v.pipe(v.number(), v.finite());
const storedLooks = v.object({
  id: v.string(),
  aura: v.object({ primary: v.string(), secondary: v.string() }),
  personality: v.object({ agreeableness: finite, sociability: finite, chill: finite }),
  nickname: v.optional(v.string(), ""),
  flair: v.optional(v.string(), ""),
  character: v.optional(v.picklist(characters)),
});

/**
 * The looks as JSON, because the page's store changes the objects that it gets. The newest are last.
 * Leaves out looks with a wrong form.
 */
const parseKnownLooks = (text: string): Map<string, string> => {
  const known = new Map<string, string>();
  const stored = parseJson(text);
  for (const [key, json] of v.is(v.array(v.array(v.string())), stored) ? stored : []) {
    const looks = v.safeParse(storedLooks, parseJson(json));
    if (looks.success) known.set(String(key), looksOf({ character: undefined, ...looks.output }));
  }
  return known;
};

// Stores the name and the colours of my nara, so that the next start can show them immediately.

export interface LastLooks {
  readonly name: string;
  readonly aura: Aura;
}

const key = "looks";

const lastLooks = v.object({
  name: v.string(),
  aura: v.object({ primary: v.string(), secondary: v.string() }),
});

/** Undefined at the first start, if the stored text is damaged, and if the browser forbids storage. */
export const readLastLooks = (values: PageValues): LastLooks | undefined => {
  const stored = v.safeParse(lastLooks, parseJson(values.read(key)));
  return stored.success ? stored.output : undefined;
};

export const writeLastLooks = (values: PageValues, looks: LastLooks): void => {
  values.write(key, JSON.stringify(looks));
};
