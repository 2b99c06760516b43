/**
 * The gate applies standing.ts to everything that leaves a nara for a page, an embed or a program.
 * It says who may be named, and hands out each nara's rules as an `Author`. A record's type
 * says who wrote which of its fields, app/outputs applies their rules, and shown.ts checks that.
 *
 * Invariants:
 * 1. An item of a list that is about a nara without a place is left out. Any other mention of that
 *    nara is masked, unless it is a deleted friend.
 * 2. Text whose author is not proven counts as a stranger's. The name that it carries gains it
 *    nothing, but the text is removed if that nara is blocked or deleted.
 * 3. Only a postcard and a reason can be folded. Any other free text of a stranger is removed.
 * 4. Admitting is idempotent.
 */

import {
  isGeneratedName,
  isValidPeerName,
  isVillageResidentName,
} from "../../nara/identity/names.ts";
import { type Author, type TextRules, textRulesOf } from "./author.ts";
import { type TextRule, unchecked } from "./shown.ts";
import {
  deletedFriend,
  isFamiliar,
  maskedName,
  type NaraReference,
  type Standing,
  type StrangerPolicy,
  standingOf,
  type Ties,
  type Visibility,
  visibilityOf,
} from "./standing.ts";

export interface Gate {
  /** Returns a judge that caches its answers. Use it for one synchronous pass only. */
  open(): Judge;
}

export interface Judge {
  authorOf(nara: NaraReference): Author;
  /** Returns the author of the texts that a record ascribes to the nara in one of its fields. */
  authorIn<Field extends string>(record: Record<Field, NaraReference>, field: Field): Author<Field>;
  /** Like `authorOf`, for cards and letters, which the user keeps of a deleted friend. */
  correspondent(nara: NaraReference): Author;
  /** Returns a judge that decides as if the user had blocked nobody. */
  ignoringBlocks(): Judge;
  /** The author of whatever no signature proves, and that claims to be by `name`. */
  unproven(name?: string): Author<string>;
  mayName(name: string): boolean;
  /** Returns a name, or else a mask. */
  readonly mention: TextRule<"named">;
  /** Returns whether a name is that of a known nara, or has only words from the fixed lists. */
  exists(name: string): boolean;
  standingOf(nara: NaraReference): Standing;
  /** Returns whether the user may know only the days of a nara's visits (visit-times.ts). */
  hidesVisitsOf(nara: NaraReference): boolean;
  /** Returns whether the user's nara was online at a time. */
  wasThereAt(atMs: number): boolean;
}

interface GateDeps {
  policy(): StrangerPolicy;
  tiesOf(nara: NaraReference): Ties;
  /** Without it, all times stay exact. A program reads the signed events, which have them anyway. */
  readonly visits?: { isPerson(name: string): boolean; wasThereAt(atMs: number): boolean };
}

export const createGate = (deps: GateDeps): Gate => ({ open: () => createJudge(deps) });

const hasFixedWords = (name: string): boolean =>
  isGeneratedName(name) || isVillageResidentName(name);

const isDeletedFriend = (ties: Ties): boolean =>
  ties.isFriend === true && standingOf(ties) === "deleted";

function mayName(name: string | undefined, { place }: Visibility): boolean {
  if (name === undefined || place === "no") return place !== "no";
  return place === "if-generated" ? hasFixedWords(name) : isValidPeerName(name);
}

function createJudge(deps: GateDeps): Judge {
  const { policy, tiesOf, visits } = deps;
  const currentPolicy = policy();
  const rules = new Map<Visibility, TextRules<string>>();
  const toAuthor = (
    { name }: NaraReference,
    ties: Ties,
    visibility = visibilityOf(standingOf(ties), currentPolicy),
  ): Author<string> => {
    const textRules = rules.get(visibility) ?? textRulesOf(visibility);
    rules.set(visibility, textRules);
    const hasPlace = mayName(name, visibility);
    const isNamed = hasPlace || isDeletedFriend(ties);
    return { hasPlace, name: (text) => unchecked(isNamed ? text : maskedName), ...textRules };
  };
  /** The same names recur in one pass. */
  const byName = new Map<string, Author<string>>();
  const authorOf = (nara: NaraReference): Author<string> => {
    if (nara.key || nara.name === undefined) return toAuthor(nara, tiesOf(nara));
    const author = byName.get(nara.name) ?? toAuthor(nara, tiesOf(nara));
    byName.set(nara.name, author);
    return author;
  };
  const stranger = toAuthor({}, {});
  return {
    authorOf,
    authorIn: (record, field) => authorOf(record[field]),
    correspondent(nara) {
      const ties = tiesOf(nara);
      return toAuthor(nara, ties, isDeletedFriend(ties) ? deletedFriend : undefined);
    },
    ignoringBlocks: () =>
      createJudge({ ...deps, tiesOf: (nara) => ({ ...tiesOf(nara), isBlockedByUser: false }) }),
    unproven(name) {
      const claimed = name ? authorOf({ name }) : stranger;
      return claimed.visibility.place === "no" ? claimed : stranger;
    },
    mayName: (name) => authorOf({ name }).hasPlace,
    mention: (name) => authorOf({ name }).name(name),
    exists: (name) => hasFixedWords(name) || tiesOf({ name }).isKnown === true,
    standingOf: (nara) => standingOf(tiesOf(nara)),
    hidesVisitsOf: (nara) =>
      visits !== undefined &&
      !isFamiliar(standingOf(tiesOf(nara))) &&
      visits.isPerson(nara.name ?? ""),
    wasThereAt: visits?.wasThereAt ?? (() => true),
  };
}
