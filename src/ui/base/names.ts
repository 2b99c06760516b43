/**
 * Computes the display name of each nara, and whether the nara belongs to a user.
 *
 * The nickname is preferred, but anybody can choose any nickname. To prevent impersonation, a
 * nickname is shown alone only if it is plain (see `isPlain`) and no other nara has a similar name.
 * Otherwise the real name is appended. Without a nickname, `salty-donut-996` is shown as "Salty
 * Donut", or as "Salty Donut 996" if the short form is ambiguous.
 */

import { createMemo } from "solid-js";
import type { NeighbourView } from "../../app/view/view.ts";
import type { NaraView } from "../../app/view/view-parts.ts";
import { rightToLeft } from "../../nara/codec/written-text.ts";
import { generatedNamePattern, numberedName, shortName } from "../../shared/short-name.ts";

/**
 * Who operates a nara. A nara's flair is the string of emoji that it publishes about itself.
 *
 * | kind | how it is detected |
 * |---|---|
 * | `me` | it is the nara of this page |
 * | `person` | its flair has the browser badge, so another user runs it in a page |
 * | `resident` | this page's server lists it as a bootstrap peer, or did so on an earlier visit |
 * | `program` | any other nara without the browser badge: a Go nara, a bot, or another server's resident |
 * | `unknown` | its Status has not been received yet |
 */
export type NaraKind = "me" | "person" | "resident" | "program" | "unknown";

/** Looks up how the page names and classifies naras. */
export interface NaraNames {
  /**
   * Returns the nickname, or else `plainName`. An ambiguous nickname is followed by the real
   * name: "Ben (noisy-bear-189)".
   */
  shownName(name: string): string;
  /**
   * Returns the name without regard to the nickname: "Salty Donut", or "Salty Donut 996" if that
   * is ambiguous.
   */
  plainName(name: string): string;
  /**
   * Returns the nickname, if any. Nicknames can be spoofed, so always show the real name beside
   * it.
   */
  nicknameOf(name: string): string | undefined;
  kindOf(name: string): NaraKind;
  /** Returns whether the nara belongs to another user. */
  isPerson(name: string): boolean;
  /** Returns whether the name belongs to the user's nara, a neighbour or a cached nara. */
  isKnown(name: string): boolean;
  /**
   * Returns the real names of the known naras that have `text` in any of their names: real, short,
   * numbered, nickname or character. Ignores case, accents and punctuation. Blank text matches all.
   */
  namesMatching(text: string): readonly string[];
  /** Splits a sentence so that the parts at odd indices are names or nicknames. */
  splitAtNames(text: string): string[];
  /** Moves the naras of users before all others. The sort is stable. */
  peopleFirst<Item extends string | { readonly name: string }>(items: readonly Item[]): Item[];
}

interface Named {
  readonly name: string;
  readonly nickname: string;
  readonly kind: NaraKind;
  /**
   * Set for a resident that plays a character: a named persona that the server assigns. The
   * character's name is the resident's nickname. It is always shown unchanged, even if another nara
   * copies it.
   */
  readonly character?: NeighbourView["character"];
  /** In base64. Tells a nara apart from a character that has the same name. */
  readonly publicKey?: string;
}

/**
 * The emoji in the flair of a nara that runs in a browser (docs/reference/differences.md,
 * Extensions).
 */
export const browserBadge = "🪟";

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
): boolean => isOwnIdea && !["resident", "program"].includes(kindOf(actor));

export const kindOfNeighbour = (
  nara: Pick<NeighbourView, "isBootstrapPeer" | "character" | "flair" | "version">,
): NaraKind => {
  if (nara.isBootstrapPeer || nara.character !== undefined) return "resident";
  // A Go nara that has just started sends a Status with a version, but without a flair.
  if (nara.flair === "" && nara.version === "") return "unknown";
  return nara.flair.includes(browserBadge) ? "person" : "program";
};

/**
 * Creates the reactive lookup of display names.
 *
 * @param remembered naras cached from earlier visits. Used only for names that are not among the
 *   current neighbours
 */
export const createNames = (
  client: {
    readonly view: NaraView;
    host(): { readonly status: string };
  },
  remembered: readonly Omit<Named, "kind">[],
): NaraNames => {
  const naras = createMemo<readonly Named[]>(
    (before) => {
      if (client.host().status !== "running") return before;
      const { me, neighbours, friends } = client.view;
      return [
        { name: me.name, nickname: client.view.preferences.nickname, kind: "me" },
        ...neighbours.map((nara) => ({
          name: nara.name,
          nickname: nara.nickname,
          kind: kindOfNeighbour(nara),
          character: nara.character,
          publicKey: nara.publicKey,
        })),
        ...remembered
          .filter(({ name }) => ![me, ...neighbours].some((nara) => nara.name === name))
          .map(
            ({ name, nickname, character }): Named => ({
              name,
              nickname: friends.hidesStrangers && !character ? "" : nickname,
              character,
              kind: character ? "resident" : "person",
            }),
          ),
      ];
    },
    [],
    // Compare by value. Neighbours change often, for example in their flair, and that should not
    // re-render every name.
    { equals: (a, b) => JSON.stringify(a) === JSON.stringify(b) },
  );
  const byName = createMemo(() => withShownNames(naras()));
  const anyName = createMemo(() => {
    const words = [...byName().values()]
      .flatMap(({ name, plain, nickname }) => [name, plain, nickname])
      .filter((word) => word !== "");
    const choices = words.map((word) => word.replace(/[$()*+./?[\\\]^{|}]/g, "\\$&"));
    return new RegExp(
      `(?<![\\p{L}\\d-])(${[generatedNamePattern, ...choices].join("|")})(?![\\p{L}\\d-])`,
      "u",
    );
  });
  const kindOf = (name: string): NaraKind => byName().get(name)?.kind ?? "unknown";
  const rank = (item: string | { readonly name: string }): number =>
    ["me", "person"].includes(kindOf(typeof item === "string" ? item : item.name)) ? 0 : 1;
  /**
   * The normalised names and nicknames of all known naras. An unknown nara whose short name
   * collides with one of them is shown with its number.
   */
  const usedWords = createMemo(() => new Set(naras().flatMap(wordsFor)));
  const plainName = (name: string): string =>
    byName().get(name)?.plain ??
    (usedWords().has(normalise(shortName(name))) ? numberedName(name) : shortName(name));
  return {
    shownName: (name: string) => byName().get(name)?.shown ?? plainName(name),
    plainName,
    nicknameOf: (name: string) => byName().get(name)?.nickname || undefined,
    kindOf,
    isPerson: (name: string) => kindOf(name) === "person",
    isKnown: (name: string) => byName().has(name),
    namesMatching: (text: string) =>
      [...byName().values()]
        .filter(({ name, nickname, shown }) =>
          [name, nickname, shown].some((word) => normalise(word).includes(normalise(text.trim()))),
        )
        .map(({ name }) => name),
    splitAtNames: (text: string) => text.split(anyName()),
    peopleFirst: <Item extends string | { readonly name: string }>(items: readonly Item[]) =>
      items.toSorted((a, b) => rank(a) - rank(b)),
  };
};

/**
 * Maps each real name to the nara with its display names: `shown` uses the nickname, and `plain`
 * does not.
 */
export function withShownNames(
  naras: readonly Named[],
): Map<string, Named & { shown: string; plain: string }> {
  const useCounts = new Map<string, number>();
  for (const word of naras.flatMap(wordsFor)) useCounts.set(word, (useCounts.get(word) ?? 0) + 1);
  const characterNames = naras.flatMap(({ character, nickname }) =>
    character === undefined ? [] : normalise(nickname),
  );
  const plain = ({ name, kind, publicKey = "" }: Named): string => {
    if (kind === "me" || useCounts.get(normalise(shortName(name))) === 1) return shortName(name);
    return characterNames.includes(normalise(name))
      ? `${name} #${publicKey.slice(0, 4)}`
      : numberedName(name);
  };
  const shown = (nara: Named): string => {
    const { name, nickname, kind } = nara;
    if (nickname === "" || nickname === name) return plain(nara);
    if (nara.character !== undefined) return nickname;
    const isAmbiguous = useCounts.get(normalise(nickname)) !== 1 || !isPlain(nickname);
    return isAmbiguous && kind !== "me" ? `${isolated(nickname)} (${name})` : isolated(nickname);
  };
  return new Map(
    naras.map((nara) => [nara.name, { ...nara, shown: shown(nara), plain: plain(nara) }]),
  );
}

/** Returns all names under which the nara may appear, normalised. */
const wordsFor = ({ name, nickname }: Named): string[] => [
  ...new Set([name, shortName(name), nickname].map(normalise)),
];

/**
 * Returns whether a nickname consists only of letters, spaces and emoji, and does not mix Latin
 * with other scripts. Such a nickname can neither imitate a generated name nor hide a homoglyph
 * among Latin letters.
 */
const isPlain = (nickname: string): boolean => {
  const letters = nickname.normalize("NFC").replace(spacesAndEmoji, "").replace(spellingAids, "");
  return /^(\p{Script=Latin}+|((?!\p{Script=Latin}|\p{DI})[\p{L}\p{M}])+)$/u.test(letters);
};
const spacesAndEmoji =
  / |\p{Extended_Pictographic}|\p{Emoji_Modifier}|\p{RI}|\p{VS}|[\u{e0020}-\u{e007f}]|\u200d/gu;
/**
 * Invisible characters, such as the zero-width non-joiner, that are legitimate spelling after a
 * non-Latin letter.
 */
const spellingAids = /(?<!\p{Script=Latin})[\u180e\u200b\u200c\u202f]/gu;

/** Normalises a name for comparison, so that "Ben", "ben!" and "Bén" are equal. */
const normalise = (text: string): string =>
  text
    .normalize("NFKD")
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, "") || text;

/**
 * Wraps right-to-left text in Unicode bidi isolates, so that it does not reorder the surrounding
 * words. This is the equivalent of `<bdi>` for plain text, such as a title.
 */
export const isolated = (text: string): string =>
  rightToLeft.test(text) ? `\u2068${text}\u2069` : text;

/**
 * Abbreviates a long key or id to its first and last characters, which suffice for a visual
 * comparison.
 */
export const shortened = (text: string): string =>
  text.length <= 20 ? text : `${text.slice(0, 8)}…${text.slice(-8)}`;
