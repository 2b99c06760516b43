/** Finds the code of an invitation, and undoes what messengers and mail programs do to links. */

/** The end of an address whose `#` was percent-encoded, possibly more than once. */
const encodedHash = /(?<=\/accept)%(25)*23/;

/** More than the longest code, so that only the text after one is cut. */
const maxCodeLength = 2000;

export const withDecodedHash = (address: string): string => address.replace(encodedHash, "#");

/**
 * @param text a link, its fragment, a bare code, or a whole message that contains the link
 * @returns undefined if there is none. Words that followed the link may be attached to the code
 */
export function findInvitationCode(text: string): string | undefined {
  const joined = percentDecode(percentDecode(text))
    // Quoted-printable encodes a space at the end of a line, and ends a wrapped line with `=`.
    .replace(/=20(?=\s)/g, "")
    .replace(/[\s\p{Cf}=>|*\\]/gu, "")
    .replace(/\p{Pd}/gu, "-");
  const match = /\/accept(?:\?[^#]*)?#([\w.-]+)/.exec(joined) ?? /^#?([\w.-]+)/.exec(joined);
  return match?.[1]?.slice(0, maxCodeLength);
}

/** Unlike `decodeURIComponent`, it never throws. A code is ASCII, so other bytes are dropped. */
const percentDecode = (text: string): string =>
  text
    .replace(/%[89a-f][0-9a-f]/gi, "")
    .replace(/%[0-7][0-9a-f]/gi, (encoded) => decodeURIComponent(encoded));
