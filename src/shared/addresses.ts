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
  village: "/my-village",
  /** The code of a closed village follows the `#`. */
  join: "/join",
  aura: "/aura",
  clout: "/clout",
  post: "/post",
  postcard: "/post/:subject",
  letters: "/letters/:subject",
  album: "/album",
  network: "/network",
  me: "/me",
  notebook: "/notebook",
  devices: "/devices",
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

const patterns = (Object.keys(addresses) as ViewName[]).map(
  (name) => [name, new RegExp(`^${addresses[name].replace(":subject", "([^/]+)")}$`, "i")] as const,
);

/** What people and messengers append to a link: slashes, spaces and the punctuation of a sentence. */
const suffix = /(?<=[^/])(?:[/.,;:!)]|%20){1,8}$/;

/**
 * Returns the view whose route matches the path, or undefined if there is none. As in a retyped link,
 * the route may have capitals and a suffix. The subject is returned as it was written.
 */
export const viewAt = (path: string): View | undefined => {
  // Some messengers percent-encode the `#` of a link. Accept such a path. The page restores the `#`
  // when it loads.
  const [route = ""] = withDecodedHash(path).split("#");
  for (const [name, pattern] of patterns) {
    const match = pattern.exec(route) ?? pattern.exec(route.replace(suffix, ""));
    if (match !== null) return { name, subject: match[1] && decodeSubject(match[1]) };
  }
  return undefined;
};

/** Returns the name that somebody has meant, for use if no nara has exactly the name that was typed. */
export const retypedName = (subject: string): string =>
  subject.toLowerCase().replace(/[.,;:!) ]{1,8}$/, "");

/** Returns a URL with the path that the app itself uses for its view. */
export function withCanonicalPath(address: string, basePath: string): string {
  const url = new URL(withDecodedHash(address));
  const view = viewAt(url.pathname.slice(basePath.length));
  if (view !== undefined) url.pathname = basePath + addressOf(view.name, view.subject);
  return url.href;
}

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

/** Matches the `#` of a link with a secret, if it has been percent-encoded one or more times. */
const encodedHash = /(?<=\/(?:accept|join|sign-in|keep)\/?)%(25)*23/i;

export const withDecodedHash = (address: string): string => address.replace(encodedHash, "#");
