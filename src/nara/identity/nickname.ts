/**
 * A nickname is free text that a person gives to a nara. Anybody can choose any nickname, so pages
 * keep the real name beside it or one tap away.
 */

/** Code points. */
export const maxNicknameCharacters = 32;

/**
 * Characters that are not visible or change the direction of the text around them. The zero width
 * joiner is allowed, because it is part of many emoji.
 */
const hiddenCharacters = /(?!\u200d)[\p{C}\p{Zl}\p{Zp}]/gu;

/** The nickname as it is shown. Everybody cleans the nicknames of others too. */
export function cleanNickname(text: string): string {
  const visible = text.replace(hiddenCharacters, "").replace(/\s+/gu, " ").trim();
  return [...visible].slice(0, maxNicknameCharacters).join("").trimEnd();
}
