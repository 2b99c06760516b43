/**
 * The route table: the URL path of every view of the page (docs/explanation/interface.md).
 *
 * A view is one screen or dialog. The page uses the table for routing. The server uses it to give
 * each view a title for link previews. The service worker uses it to serve the page offline.
 * `:subject` is a path parameter that matches one segment, such as a nara's name.
 */

export const addresses = {
  home: "/",
  neighbours: "/neighbours",
  nara: "/nara/:subject",
  game: "/nara/:subject/game",
  report: "/nara/:subject/report",
  embed: "/nara/:subject/embed",
  invite: "/invite",
  accept: "/accept",
  aura: "/aura",
  clout: "/clout",
  post: "/post",
  postcard: "/post/:subject",
  letters: "/letters/:subject",
  album: "/album",
  network: "/network",
  me: "/me",
  notebook: "/notebook",
  signIn: "/sign-in",
  recovery: "/recovery-options",
  keep: "/keep",
  readers: "/readers/:subject",
  settings: "/settings",
  about: "/about",
} satisfies { readonly [name: string]: string };

export type ViewName = keyof typeof addresses;

/** The full-screen views. All other views are sheets, which overlay a full-screen view. */
const pages = [
  "home",
  "neighbours",
  "post",
  "network",
  "me",
] as const satisfies readonly ViewName[];
export type PageName = (typeof pages)[number];

export const isPage = (name: ViewName): name is PageName =>
  (pages as readonly ViewName[]).includes(name);

export interface View {
  readonly name: ViewName;
  /** The value of the `:subject` parameter, if the route has one: a name or an id. */
  readonly subject?: string | undefined;
}

export const addressOf = (name: ViewName, subject = ""): string =>
  addresses[name].replace(":subject", () => encodeURIComponent(subject));

/** Returns the view whose route matches the path, or undefined if there is none. */
export const viewAt = (path: string): View | undefined => {
  // Some messengers percent-encode the `#` of an invitation link. Accept such a path. The page
  // restores the `#` when it loads.
  if (withDecodedHash(path) !== path) return { name: "accept" };
  for (const name of Object.keys(addresses) as ViewName[]) {
    const pattern = new RegExp(`^${addresses[name].replace(":subject", "([^/]+)")}$`);
    const match = pattern.exec(path);
    if (match !== null) return { name, subject: match[1] && decodeSubject(match[1]) };
  }
  return undefined;
};

/** Decodes a path parameter. Returns it unchanged if its percent-encoding is invalid. */
export const decodeSubject = (encoded: string): string => {
  try {
    return decodeURIComponent(encoded);
  } catch {
    return encoded;
  }
};

/**
 * Returns the path to which the recovery cookie is scoped, relative to the app's base URL. The
 * cookie restores a nara after the browser has evicted its storage. The path includes the port,
 * because cookies do not distinguish ports (docs/explanation/user-data.md).
 */
export const recoveryCookiePath = (page: PageUrl): string => `recovery/cookie/${portOf(page)}`;

interface PageUrl {
  readonly protocol: string;
  readonly port: string;
}

export const portOf = ({ protocol, port }: PageUrl): string =>
  port || (protocol === "https:" ? "443" : "80");

/** Matches a `#` after `/accept` that has been percent-encoded one or more times. */
const encodedHash = /(?<=\/accept)%(25)*23/;

/** Longer than any invitation code, so truncation only removes text that follows the code. */
const maxCodeLength = 2000;

export const withDecodedHash = (address: string): string => address.replace(encodedHash, "#");

/**
 * Extracts an invitation code from text, undoing the ways in which messengers and email clients
 * mangle links.
 *
 * @param text a link, its fragment, a bare code, or a whole message that contains the link
 * @returns the code, or undefined if there is none. Whitespace is removed, so words that followed
 *   the link may be appended to the code.
 */
export function findInvitationCode(text: string): string | undefined {
  const joined = percentDecode(percentDecode(text))
    // Quoted-printable encodes a trailing space as `=20`, and marks a soft line break with `=`.
    .replace(/=20(?=\s)/g, "")
    .replace(/[\s\p{Cf}=>|*\\]/gu, "")
    .replace(/\p{Pd}/gu, "-");
  const match = /\/accept(?:\?[^#]*)?#([\w.-]+)/.exec(joined) ?? /^#?([\w.-]+)/.exec(joined);
  return match?.[1]?.slice(0, maxCodeLength);
}

/**
 * Decodes percent-encoded ASCII without ever throwing. Other encoded bytes are dropped, because
 * invitation codes are ASCII.
 */
const percentDecode = (text: string): string =>
  text
    .replace(/%[89a-f][0-9a-f]/gi, "")
    .replace(/%[0-7][0-9a-f]/gi, (encoded) => decodeURIComponent(encoded));
