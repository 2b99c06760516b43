/** Parses broker URLs, and separates their credentials so that addresses can be logged safely. */
import { err, ok, type Result } from "../../nara/base/result.ts";

export type PlazaScheme = "mqtt" | "mqtts" | "ws" | "wss";

/** The registered MQTT ports (MQTT 3.1.1 §4.2), and the HTTP ports for WebSockets. */
const defaultPorts: Readonly<Record<PlazaScheme, number>> = {
  mqtt: 1883,
  mqtts: 8883,
  ws: 80,
  wss: 443,
};

/** The spellings of the reference's `-mqtt-host`. */
const aliases: Readonly<Record<string, string>> = {
  "tcp:": "mqtt:",
  "tls:": "mqtts:",
  "ssl:": "mqtts:",
};

/** A parsed broker URL. */
export interface PlazaUrl {
  readonly scheme: PlazaScheme;
  /** Host name or IP address, without brackets. */
  readonly host: string;
  readonly port: number;
  /** The URL without credentials and query. Safe to display and log. */
  readonly address: string;
  /**
   * The query of a WebSocket URL including `?`, or "" if there is none. Some brokers expect a token
   * in the query.
   */
  readonly query: string;
  readonly user: string | undefined;
  readonly password: string | undefined;
}

/**
 * Parses a broker URL. Errors never quote the input, because any part of a malformed URL may be a
 * secret.
 */
export function parsePlazaUrl(
  text: string,
  schemes: readonly PlazaScheme[] = ["mqtt", "mqtts", "ws", "wss"],
): Result<PlazaUrl> {
  const prefixes = schemes.map((scheme) => `${scheme}://`).join(" or ");
  const parsed = parseUrlWithCredentials(text);
  const protocol = parsed && (aliases[parsed.url.protocol] ?? parsed.url.protocol);
  const scheme = schemes.find((name) => protocol === `${name}:`);
  if (parsed === undefined || scheme === undefined)
    return err(`the address must begin with ${prefixes}, followed by HOST or HOST:PORT`);
  const { url, user, password } = parsed;
  const hasPath = scheme === "ws" || scheme === "wss";
  if (hasPath && /\/\/.*[/?#].*@/s.test(text))
    return err(
      'the address is ambiguous. In a password, write "/", "?" and "#" as %2F, %3F and %23. In a path, write "@" as %40',
    );
  return ok({
    scheme,
    host: url.hostname.replace(/^\[(.*)\]$/, "$1"),
    port: url.port === "" ? defaultPorts[scheme] : Number(url.port),
    address: `${scheme}://${url.host}${hasPath ? url.pathname : ""}`,
    query: hasPath ? url.search : "",
    user,
    password,
  });
}

export interface UrlWithCredentials {
  /** The URL without credentials. */
  readonly url: URL;
  readonly user: string | undefined;
  readonly password: string | undefined;
}

/**
 * Splits a URL into its credentials and the rest. `URL` alone would misparse a password with an
 * unescaped `/`, `?` or `#`.
 *
 * The credentials are everything between `://` and the last `@`. They are percent-decoded if
 * possible, and otherwise taken literally. Returns undefined if the rest is not a URL with a host.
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

/**
 * Returns the WebSocket URL of a path.
 * @param origin an `http:` or `https:` origin
 */
export function socketUrl(path: string, origin: string): string {
  const url = new URL(path, origin);
  url.protocol = url.protocol === "https:" ? "wss:" : "ws:";
  return url.href;
}
