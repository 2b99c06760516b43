/**
 * What the page calls each nara, and whether a person is behind it.
 *
 * A nickname stands first, but anybody can choose any nickname. So it stands alone only if it is plain
 * and no other nara has a similar one. Otherwise the real name follows it. Without a nickname,
 * `salty-donut-996` is "Salty Donut", or "Salty Donut 996" if another nara could be meant.
 */

import { createMemo } from "solid-js";
import { rightToLeft } from "../../nara/codec/written-text.ts";
import type { NeighbourView } from "../../nara/view/view.ts";
import type { NaraView } from "../../nara/view/view-parts.ts";
import { generatedName, numberedName, shortName } from "../../shared/short-name.ts";

/**
 * | kind | how the page knows |
 * |---|---|
 * | me | it is the nara of this page |
 * | person | it says in its flair that it lives in a browser, so somebody has opened a page for it |
 * | resident | it says that it runs elsewhere (also a Go nara), or my server names it as a guide: a program |
 * | unknown | it has not told my nara about itself yet |
 */
export type NaraKind = "me" | "person" | "resident" | "unknown";

export type NaraNames = ReturnType<typeof createNames>;

interface Named {
  readonly name: string;
  readonly nickname: string;
  readonly kind: NaraKind;
  /** The name of a character comes from the server, so a namesake cannot make it ambiguous. */
  readonly character?: NeighbourView["character"];
  /** Base64. It tells a namesake from a character. */
  readonly publicKey?: string;
}

/** docs/reference/differences.md, Social life */
export const browserBadge = "🪟";

/** Residents have only their own ideas, so only those of a person's nara are worth a word. */
export const isNotableOwnIdea = (
  {
    isOwnIdea = false,
    actor = "",
  }: { readonly isOwnIdea?: boolean | undefined; readonly actor?: string },
  kindOf: NaraNames["kindOf"],
): boolean => isOwnIdea && kindOf(actor) !== "resident";

export const kindOfNeighbour = (one: Pick<NeighbourView, "isGuide" | "flair">): NaraKind => {
  if (one.isGuide) return "resident";
  if (one.flair === "") return "unknown";
  return one.flair.includes(browserBadge) ? "person" : "resident";
};

/** @param remembered naras from earlier visits. What my nara knows now comes first */
export const createNames = (
  client: {
    readonly view: NaraView;
    host(): { readonly status: string };
  },
  remembered: readonly Omit<Named, "kind">[],
) => {
  const naras = createMemo<readonly Named[]>(
    (before) => {
      if (client.host().status !== "running") return before;
      const { me, neighbours, friends } = client.view;
      return [
        { name: me.name, nickname: client.view.preferences.nickname, kind: "me" },
        ...neighbours.map((one) => ({
          name: one.name,
          nickname: one.nickname,
          kind: kindOfNeighbour(one),
          character: one.character,
          publicKey: one.publicKey,
        })),
        ...remembered
          .filter(({ name }) => ![me, ...neighbours].some((one) => one.name === name))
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
    // Flair changes often, and then no name has to be drawn again.
    { equals: (one, other) => JSON.stringify(one) === JSON.stringify(other) },
  );
  const byName = createMemo(() => withShownNames(naras()));
  const anyName = createMemo(() => {
    const words = [...byName().values()]
      .flatMap(({ name, plain, nickname }) => [name, plain, nickname])
      .filter((word) => word !== "");
    const choices = words.map((word) => word.replace(/[$()*+./?[\\\]^{|}]/g, "\\$&"));
    return new RegExp(
      `(?<![\\p{L}\\d-])(${[generatedName, ...choices].join("|")})(?![\\p{L}\\d-])`,
      "u",
    );
  });
  const kindOf = (name: string): NaraKind => byName().get(name)?.kind ?? "unknown";
  const rank = (item: string | { readonly name: string }): number =>
    ["me", "person"].includes(kindOf(typeof item === "string" ? item : item.name)) ? 0 : 1;
  /** Events also mention naras that mine has not met. These must not pass for one that it knows. */
  const usedWords = createMemo(() => new Set(naras().flatMap(wordsFor)));
  const plainName = (name: string): string =>
    byName().get(name)?.plain ??
    (usedWords().has(simplified(shortName(name))) ? numberedName(name) : shortName(name));
  return {
    /** The nickname, or else `plainName`. "Ben (noisy-bear-189)" if "Ben" is ambiguous. */
    shownName: (name: string) => byName().get(name)?.shown ?? plainName(name),
    /** Ignores the nickname: "Salty Donut", or "Salty Donut 996" if that is ambiguous. */
    plainName,
    /** "" for none. Never show it without the real name beside it. */
    nicknameOf: (name: string) => byName().get(name)?.nickname ?? "",
    kindOf,
    /** Whether it is the nara of another person. */
    isPerson: (name: string) => kindOf(name) === "person",
    /** Whether it is my nara or a neighbour. */
    isKnown: (name: string) => byName().has(name),
    /** Splits a sentence so that every second part is a name or a nickname. */
    splitAtNames: (text: string) => text.split(anyName()),
    /** Sorts people before all others, and keeps the order within both groups. */
    peopleFirst: <Item extends string | { readonly name: string }>(items: readonly Item[]) =>
      items.toSorted((one, other) => rank(one) - rank(other)),
  };
};

export function withShownNames(
  naras: readonly Named[],
): Map<string, Named & { shown: string; plain: string }> {
  const users = new Map<string, number>();
  for (const word of naras.flatMap(wordsFor)) users.set(word, (users.get(word) ?? 0) + 1);
  const characterNames = naras.flatMap(({ character, nickname }) =>
    character === undefined ? [] : simplified(nickname),
  );
  const plain = ({ name, kind, publicKey = "" }: Named): string => {
    if (kind === "me" || users.get(simplified(shortName(name))) === 1) return shortName(name);
    return characterNames.includes(simplified(name))
      ? `${name} #${publicKey.slice(0, 4)}`
      : numberedName(name);
  };
  const shown = (nara: Named): string => {
    const { name, nickname, kind } = nara;
    if (nickname === "" || nickname === name) return plain(nara);
    if (nara.character !== undefined) return nickname;
    const isAmbiguous = users.get(simplified(nickname)) !== 1 || !isPlain(nickname);
    return isAmbiguous && kind !== "me" ? `${isolated(nickname)} (${name})` : isolated(nickname);
  };
  return new Map(
    naras.map((nara) => [nara.name, { ...nara, shown: shown(nara), plain: plain(nara) }]),
  );
}

/** Everything that this nara may be called, simplified. */
const wordsFor = ({ name, nickname }: Named): string[] => [
  ...new Set([name, shortName(name), nickname].map(simplified)),
];

/**
 * Words without digits or signs, all in Latin letters or none, and perhaps emoji. So it can neither look like
 * a generated name, nor hide a foreign letter among Latin ones.
 */
const isPlain = (nickname: string): boolean => {
  const letters = nickname.normalize("NFC").replace(spacesAndEmoji, "").replace(spellingAids, "");
  return /^(\p{Script=Latin}+|((?!\p{Script=Latin}|\p{DI})[\p{L}\p{M}])+)$/u.test(letters);
};
const spacesAndEmoji =
  / |\p{Extended_Pictographic}|\p{Emoji_Modifier}|\p{RI}|\p{VS}|[\u{e0020}-\u{e007f}]|\u200d/gu;
/** Invisible, but part of the spelling after a letter that is not Latin. */
const spellingAids = /(?<!\p{Script=Latin})[\u180e\u200b\u200c\u202f]/gu;

/** The same for "Ben", "ben!" and "Bén". */
const simplified = (text: string): string =>
  text
    .normalize("NFKD")
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, "") || text;

/** Does the work of `<bdi>` in plain text, such as a title: the words around it keep their order. */
export const isolated = (text: string): string =>
  rightToLeft.test(text) ? `\u2068${text}\u2069` : text;

/** The beginning and the end of a long key or id, enough for people to compare it. */
export const shortened = (text: string): string =>
  text.length <= 20 ? text : `${text.slice(0, 8)}…${text.slice(-8)}`;
