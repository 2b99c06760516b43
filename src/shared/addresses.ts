/**
 * The address of every view of the page (docs/explanation/layout.md, Addresses). The page shows the view, the
 * server answers with the page and a title for link previews, and the service worker does so without
 * a connection. `:subject` stands for any text without a slash, such as a name.
 */

export const addresses = {
  home: "/",
  neighbours: "/neighbours",
  nara: "/nara/:subject",
  game: "/nara/:subject/game",
  report: "/nara/:subject/report",
  invite: "/invite",
  accept: "/accept",
  event: "/event/:subject",
  aura: "/aura",
  clout: "/clout",
  post: "/post",
  postcard: "/post/:subject",
  letters: "/letters/:subject",
  album: "/album",
  me: "/me",
  notebook: "/notebook",
  signIn: "/sign-in",
  recovery: "/recovery-options",
  keep: "/keep",
  readers: "/readers/:subject",
  settings: "/settings",
  hood: "/under-the-hood/:subject",
  about: "/about",
} satisfies { readonly [name: string]: string };

export type ViewName = keyof typeof addresses;

/** Views that fill the screen. All others are sheets, which lie over a page. */
const pages = ["home", "neighbours", "post", "me"] as const satisfies readonly ViewName[];
export type PageName = (typeof pages)[number];

export const isPage = (name: ViewName): name is PageName =>
  (pages as readonly ViewName[]).includes(name);

export interface View {
  readonly name: ViewName;
  /** The name, id or tab in the address; "" if the view needs none. */
  readonly subject: string;
}

export const addressOf = (name: ViewName, subject = ""): string =>
  addresses[name].replace(":subject", () => encodeURIComponent(subject));

/** Undefined if no view has this path. */
export const viewAt = (path: string): View | undefined => {
  // The page restores the `#` of an invitation that a messenger has percent-encoded.
  if (withDecodedHash(path) !== path) return { name: "accept", subject: "" };
  for (const name of Object.keys(addresses) as ViewName[]) {
    const pattern = new RegExp(`^${addresses[name].replace(":subject", "([^/]+)")}$`);
    const match = pattern.exec(path);
    if (match !== null) return { name, subject: decodeSubject(match[1] ?? "") };
  }
  return undefined;
};

/** A text that is not encoded correctly stays as it is. */
export const decodeSubject = (encoded: string): string => {
  try {
    return decodeURIComponent(encoded);
  } catch {
    return encoded;
  }
};

/** The only path to which a page's recovery cookie is sent, relative to the app's folder. */
export const recoveryCookiePath = (page: {
  readonly protocol: string;
  readonly port: string;
}): string => `recovery/cookie/${page.port || (page.protocol === "https:" ? 443 : 80)}`;

/** The end of an address whose `#` was percent-encoded, possibly more than once. */
const encodedHash = /(?<=\/accept)%(25)*23/;

/** More than the longest code, so that only the text after one is cut. */
const maxCodeLength = 2000;

export const withDecodedHash = (address: string): string => address.replace(encodedHash, "#");

/**
 * Finds the code of an invitation, and undoes what messengers and mail programs do to links.
 *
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
