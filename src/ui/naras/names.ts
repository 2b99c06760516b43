/**
 * Looks up the display name of a nara (shared/display-name.ts) among the naras that the page knows,
 * and whether the nara belongs to a user.
 */

import { createMemo } from "solid-js";
import { roleOf, sortByRole } from "../../app/gate/precedence.ts";
import { maskedName } from "../../app/gate/standing.ts";
import type { NeighbourView } from "../../app/view/view.ts";
import type { NaraView } from "../../app/view/view-parts.ts";
import { hasWords } from "../../nara/codec/written-text.ts";
import {
  allNamesOf,
  asShownName,
  displayName,
  indexNames,
  type NamedNara,
  type ShownName,
} from "../../shared/display-name.ts";

/** The kind of a nara (nara/identity/nara-kind.ts), or `me` for the nara of this page. */
export type NaraKind = "me" | NeighbourView["kind"];

/** Returns whether a user runs a nara of this kind, or undefined if that is not known. */
export const hasUser = (kind: NaraKind): boolean | undefined =>
  kind === "unknown" ? undefined : kind === "me" || kind === "person";

/** Looks up how the page names and classifies naras. */
export interface NaraNames {
  /**
   * Returns the display name, such as "Lumi", "Salty Donut" or "Ben (noisy-bear-189)".
   * @param nara a real name, or a stored description of a nara
   */
  shownName(nara: string | NamedNara): ShownName;
  /**
   * Returns the display name without the additions that prevent impersonation. Always show the real
   * name beside it.
   */
  bareName(nara: string | NamedNara): ShownName;
  /** Returns the lookup for whatever other websites show, which ignores all nicknames. */
  withoutNicknames(): NaraNames;
  kindOf(name: string): NaraKind;
  /** Returns whether the nara belongs to another user. */
  isPerson(name: string): boolean;
  /** Returns whether the name belongs to the user's nara, a neighbour or a cached nara. */
  isKnown(name: string): boolean;
  /** Sorts naras that are awake by their role. The sort is stable. */
  peopleFirst<Item extends { readonly name: string }>(items: readonly Item[]): Item[];
}

export interface KnownNara extends NamedNara {
  readonly kind: NaraKind;
}

/**
 * Returns whether the page should say that a nara acted without its user (`isOwnIdea`). Residents
 * and programs have no user, so the remark is omitted for them.
 */
export const isNotableOwnIdea = (
  {
    isOwnIdea = false,
    actor = "",
  }: { readonly isOwnIdea?: boolean | undefined; readonly actor?: string },
  kindOf: NaraNames["kindOf"],
): boolean => isOwnIdea && hasUser(kindOf(actor)) !== false;

/**
 * Creates the lookup for a fixed list of naras.
 * @param somebody the word for a nara whose name the gate has masked
 */
export function namesOf(naras: readonly KnownNara[], somebody = maskedName): NaraNames {
  const index = indexNames(naras);
  const byName = new Map(naras.map((nara) => [nara.name, nara]));
  const nameAmong = (others: Parameters<typeof displayName>[1], nara: string | NamedNara) => {
    const found = typeof nara === "string" ? (byName.get(nara) ?? { name: nara }) : nara;
    return found.name === maskedName ? asShownName(somebody) : displayName(found, others);
  };
  const shownByName = new Map(
    naras.map((nara) => [nara.name, displayName(nara, nara.kind === "me" ? "nobody" : index)]),
  );
  const shownName = (nara: string | NamedNara): ShownName =>
    (typeof nara === "string" && shownByName.get(nara)) || nameAmong(index, nara);
  const kindOf = (name: string): NaraKind => byName.get(name)?.kind ?? "unknown";

  let forWebsites: NaraNames | undefined;
  return {
    shownName,
    bareName: (nara) => nameAmong("nobody", nara),
    withoutNicknames() {
      forWebsites ??= namesOf(
        naras.map((nara) => ({ ...nara, nickname: undefined })),
        somebody,
      );
      return forWebsites;
    },
    kindOf,
    isPerson: (name) => kindOf(name) === "person",
    isKnown: (name) => byName.has(name),
    peopleFirst: (items) =>
      sortByRole(items, ({ name }) => roleOf({ hasUser: hasUser(kindOf(name)), isAwake: true })),
  };
}

/** Creates a reactive lookup for a list of naras that changes. */
export function createNames(list: () => readonly KnownNara[], somebody: string): NaraNames {
  // Compare by value. Neighbours change often, for example in their flair, and that should not
  // re-render every name.
  const naras = createMemo(list, [], { equals: (a, b) => JSON.stringify(a) === JSON.stringify(b) });
  return delegateTo(createMemo(() => namesOf(naras(), somebody)));
}

const delegateTo = (current: () => NaraNames): NaraNames => ({
  shownName: (nara) => current().shownName(nara),
  bareName: (nara) => current().bareName(nara),
  withoutNicknames: () => delegateTo(() => current().withoutNicknames()),
  kindOf: (name) => current().kindOf(name),
  isPerson: (name) => current().isPerson(name),
  isKnown: (name) => current().isKnown(name),
  peopleFirst: (items) => current().peopleFirst(items),
});

/**
 * Lists the naras that a page knows.
 *
 * @param absent residents that are known from elsewhere, such as an earlier visit. Used
 *   only for names that are not among the neighbours
 */
export const listKnownNaras = (
  { me, neighbours, preferences }: NaraView,
  absent: readonly NamedNara[],
): readonly KnownNara[] => [
  { name: me.name, nickname: preferences.nickname, kind: "me" },
  ...neighbours.map((nara) => ({
    name: nara.name,
    nickname: nara.nickname,
    kind: nara.kind,
    character: nara.character,
    publicKey: nara.publicKey,
  })),
  ...absent
    .filter(({ name }) => ![me, ...neighbours].some((nara) => nara.name === name))
    .map(
      ({ name, nickname, character }): KnownNara => ({
        name,
        nickname,
        character,
        kind: character ? "resident" : "person",
      }),
    ),
];

/** Returns whether each word of `text` occurs in one of a nara's names, or in `shown`. */
export const matchesSearch = (nara: NamedNara, text: string, shown: string): boolean =>
  hasWords([shown, ...allNamesOf(nara)].join(" "), text);

/**
 * Abbreviates a long key or id to its first and last characters, which suffice for a visual
 * comparison.
 */
export const shortened = (text: string): string =>
  text.length <= 20 ? text : `${text.slice(0, 8)}…${text.slice(-8)}`;
