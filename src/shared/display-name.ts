/**
 * Decides the name under which a nara is displayed: on the page, in notifications, in embeds and in
 * the server's pictures.
 *
 * | the nara has | display name | if it could be mistaken for another nara |
 * |---|---|---|
 * | a character | Lumi | Lumi |
 * | a nickname | Ben | Ben (noisy-bear-189) |
 * | a generated name | Salty Donut | Salty Donut 996 |
 * | a custom name | lumi | lumi #q3Zx, if a character has that name, or it has unusual letters |
 *
 * Anybody can choose any nickname or custom name, so the last column prevents impersonation.
 */
import { type CharacterId, characterName, characters } from "../app/base/characters.ts";
import { rightToLeft } from "../nara/codec/written-text.ts";

declare const isShown: unique symbol;

/** A display name. Texts require this type, so that none of them is given a real name by mistake. */
export type ShownName = string & { readonly [isShown]: true };

/** Returns the display name for a real name. */
export type NameResolver = (name: string) => ShownName;

/** Shows a name as it is: for programs, and where the real name is the point. */
export const asShownName: NameResolver = (name) => name as ShownName;

/** Everything about a nara that affects its display name. */
export interface NamedNara {
  readonly name: string;
  readonly nickname?: string | undefined;
  /** Must come from the server's list of residents, never from what a nara says about itself. */
  readonly character?: CharacterId | undefined;
  /** In base64. Tells a nara apart from a character that has the same name. */
  readonly publicKey?: string | undefined;
}

/** Maps each normalised name to the naras that may appear under it. */
type NameIndex = ReadonlyMap<string, readonly NamedNara[]>;

/**
 * Returns the display name of a nara.
 *
 * @param distinctFrom the naras for which it must not be mistaken (see {@link indexNames}).
 *   `nobody` is for the user's own nara, and for a label that has the real name beside it.
 *   `everybody` is for a stranger where the other naras are unknown
 */
export const displayName = (nara: NamedNara, distinctFrom: Others): ShownName =>
  chooseName(nara, distinctFrom) as ShownName;

type Others = NameIndex | "nobody" | "everybody";

function chooseName(
  { name, nickname, character, publicKey }: NamedNara,
  distinctFrom: Others,
): string {
  if (character !== undefined) return characterName(character);
  const othersCalled = (word: string): readonly NamedNara[] =>
    typeof distinctFrom === "string"
      ? []
      : (distinctFrom.get(normalise(word)) ?? []).filter((other) => other.name !== name);
  const isTaken = (word: string): boolean =>
    distinctFrom === "everybody" || othersCalled(word).length > 0;

  if (nickname && nickname !== name) {
    const isDistinct = distinctFrom === "nobody" || (isPlain(nickname) && !isTaken(nickname));
    return isDistinct ? isolated(nickname) : `${isolated(nickname)} (${name})`;
  }
  const mayImitate =
    (distinctFrom !== "nobody" && mayHideHomoglyph(name)) ||
    othersCalled(name).some((other) => other.character !== undefined);
  if (mayImitate) return `${name} #${publicKey?.slice(0, 4) || "?"}`;
  return isTaken(shortName(name)) ? numberedName(name) : shortName(name);
}

/** Returns the display name for other websites, which never show a nickname. */
export const publicName = ({
  name,
  character,
  publicKey,
  isAtHome,
  nickname,
}: NamedNara & { readonly isAtHome?: true }): ShownName =>
  displayName(
    { name, character, publicKey, nickname: isAtHome && nickname },
    indexNames(characters.map((played) => ({ name: "", character: played }))),
  );

/** Indexes the names of the naras that are displayed together. */
export function indexNames(naras: readonly NamedNara[]): NameIndex {
  const index = new Map<string, NamedNara[]>();
  for (const nara of naras)
    for (const word of new Set(allNamesOf(nara).map(normalise)))
      index.set(word, [...(index.get(word) ?? []), nara]);
  return index;
}

/** Returns the real name, the short name, and the character's name or the nickname. */
export function allNamesOf({ name, nickname, character }: NamedNara): readonly string[] {
  const given = character === undefined ? nickname : characterName(character);
  return [name, shortName(name), ...(given ? [given] : [])];
}

/**
 * Matches a generated name. The number is optional, because the residents of a village that is
 * embedded in a third-party website have names without a number.
 */
const generatedShape = /^([a-z]+)-([a-z]+)(-\d{3})?$/;

/** Returns "Salty Donut" for `salty-donut-996`, and a custom name unchanged. */
const shortName = (name: string): string =>
  name.replace(
    generatedShape,
    (_, adjective: string, noun: string) => `${capitalise(adjective)} ${capitalise(noun)}`,
  );

/** Returns "Salty Donut 996" for `salty-donut-996`. Unlike the short name, this form is unique. */
const numberedName = (name: string): string =>
  generatedShape.exec(name)?.[3] ? `${shortName(name)} ${name.slice(-3)}` : name;

const capitalise = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);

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

/** Returns whether a name has anything but ASCII characters and accents. */
const mayHideHomoglyph = (name: string): boolean =>
  /[^\p{ASCII}\p{M}]/u.test(name.normalize("NFD"));

/** Normalises a name for comparison, so that "Ivo", "ivo!", "Ívo" and "lv0" are equal. */
const normalise = (text: string): string =>
  text
    .normalize("NFKD")
    .toLowerCase()
    .replace(/[l1ı]/g, "i")
    .replaceAll("0", "o")
    .replace(/[^\p{L}\p{N}]/gu, "") || text;

/**
 * Wraps right-to-left text in Unicode bidi isolates, so that it does not reorder the surrounding
 * words. This is the equivalent of `<bdi>` for plain text, such as a title.
 */
const isolated = (text: string): string => (rightToLeft.test(text) ? `\u2068${text}\u2069` : text);
