/** Separates the credentials from a URL, because `URL` misreads a password with an unescaped `/`, `?` or `#`. */

export interface UrlWithCredentials {
  /** Has no user and no password. */
  readonly url: URL;
  readonly user: string | undefined;
  readonly password: string | undefined;
}

/**
 * The credentials are everything between `://` and the last `@`. They are percent-decoded if that is possible,
 * and otherwise taken literally. Undefined if the rest is not a URL with a host.
 */
export function parseUrlWithCredentials(text: string): UrlWithCredentials | undefined {
  const [, scheme, user = "", password = "", rest] =
    /^([a-z]+:\/\/)(?:([^:]*)(?::(.*))?@)?([^@]*)$/is.exec(text.trim()) ?? [];
  const bare = `${scheme}${rest}`;
  const url = scheme !== undefined && URL.canParse(bare) ? new URL(bare) : undefined;
  if (!url?.hostname) return undefined;
  return { url, user: decode(user) || undefined, password: decode(password) || undefined };
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
