/**
 * The one reader for secrets that come back through mail, messengers, notes or paper: invitations,
 * link codes, recovery links, souls and backups. All of them are ASCII, and none contains
 * whitespace or quote marks, so what happened on the way can be undone without knowing which it is.
 */
import { parseVillageCode } from "./village-code.ts";

/**
 * Undoes encodings and typography. Whatever may have been put between two characters of a secret,
 * such as a line break with its quote marks, becomes one space.
 */
export function unmangle(text: string): string {
  let plain = withoutLayout(text);
  // A redirect service encodes a link that may be encoded already.
  for (let round = 0; round < 2 && plain.includes("%"); round++)
    plain = withoutLayout(percentDecode(plain));
  return plain;
}

/** Markup is layout, and so are the letters and digits in it. */
const layoutMarkup = new RegExp(
  [
    // An HTML tag, except a link, whose address may be the secret.
    /<(?!a\s)\/?[a-z][a-z\d:]{0,9}(?:\s+[\w-]+=[^<>]{0,999}| ?\/)?>/,
    /&(?:[a-z]{2,6}|#\d{1,5}|#x[\da-fA-F]{1,4});/,
    // An RTF control word.
    /\\[a-z]{1,32}-?\d{0,9}(?=[\s\\{}])/,
    // Whitespace in quoted-printable.
    /=(?:0[9AD]|20|C2=A0)/,
  ]
    .map(({ source }) => source)
    .join("|"),
  "g",
);

const withoutLayout = (text: string): string =>
  text
    .normalize("NFKC")
    .replace(/\p{Cf}/gu, "")
    .replace(/\p{Pd}/gu, "-")
    // Quoted-printable may put a soft line break anywhere, even inside other markup.
    .replace(/=\r?\n/g, "")
    .replace(layoutMarkup, " ")
    .replace(/[\s=>|*\\\ufffd]+/g, " ");

const percentDecode = (text: string): string =>
  text
    // A line may break inside the escape of a `#`, a `%` or a `/`.
    .replace(/% ?2 ?([35f])/gi, "%2$1")
    .replace(/%[0-7][\da-f]|(?:%[89a-f][\da-f])+/gi, (encoded) => {
      try {
        return decodeURIComponent(encoded);
      } catch {
        return " ";
      }
    });

/** Longer than any invitation code, so truncation only removes text that follows the code. */
const maxCodeLength = 2000;

/**
 * Extracts an invitation code, whose length varies.
 *
 * @param text a link, its fragment, a bare code, or a whole message that contains the link
 * @returns the code, or undefined if there is none. Words that followed the link may be appended to
 *   the code, which is self-delimiting.
 */
export function findInvitationCode(text: string): string | undefined {
  const joined = unmangle(text).replaceAll(" ", "");
  const match =
    /\/accept(?:\?[^#]{0,2000})?#([\w.-]+)/i.exec(joined) ?? /^[\W_]*([\w.-]+)/.exec(joined);
  return match?.[1]?.slice(0, maxCodeLength);
}

/** Returns the code of a closed village in a link or a message, however it was mangled. */
export const findVillageCode = (text: string): string | undefined =>
  parseVillageCode(unmangle(text).replaceAll(" ", ""))?.code;
