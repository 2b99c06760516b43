/** The URL paths under which the server shows a nara to other websites (docs/how-to/embedding.md). */

/** The nara that a snippet names. */
export interface EmbedSubject {
  readonly name: string;
  /** Its short key. Without one, whoever has the name is shown. */
  readonly key?: string | undefined;
  /** The host name of the website on which the reader is. */
  readonly site?: string | undefined;
  /** For `news`: the site on which the nara is shown, whether or not its owner has listed that. */
  readonly on?: string | undefined;
  readonly look?: "bare" | undefined;
  /** Omits the link of an iframe. */
  readonly link?: "none";
}

/**
 * Returns the first 96 bits of a public key in base64url. Names expire and pass to others, but nobody
 * can find a second key that begins like this.
 */
export const shortKeyOf = (publicKey: string): string =>
  publicKey.slice(0, 16).replaceAll("+", "-").replaceAll("/", "_");

/** Returns whether the nara with this public key is the one that a snippet means. */
export const matchesKey = (publicKey: string, key: EmbedSubject["key"]): boolean =>
  !key || key === shortKeyOf(publicKey);

const paths = {
  frame: "/embed/*",
  news: "/embed/*/news",
  pat: "/embed/*/pat",
  png: "/card/*.png",
  svg: "/card/*.svg",
  badge: "/badge/*.svg",
  profile: "/nara/*",
};

export function embedPathOf(
  part: keyof typeof paths,
  { name, key, site, on, look, link }: EmbedSubject,
): string {
  const path = paths[part].replace("*", () => encodeURIComponent(name));
  const query = String(
    new URLSearchParams({
      ...(key && { key }),
      ...(site && { site }),
      ...(on && { on }),
      ...(look && { look }),
      ...(link && { link }),
    }),
  );
  return query ? `${path}?${query}` : path;
}
