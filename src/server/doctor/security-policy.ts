/** Finds out whether a Content-Security-Policy blocks the app (https://www.w3.org/TR/CSP3/). */

/** What the app loads, with the directive that governs it and that one's fallbacks (§6.8.3). */
function listNeeds(origin: string): readonly (readonly [URL, readonly string[]])[] {
  const connect = ["connect-src", "default-src"];
  const socketOrigin = origin.replace(/^http/, "ws");
  return [
    [new URL("/assets/", origin), ["script-src-elem", "script-src", "default-src"]],
    [new URL("/assets/", origin), ["style-src-elem", "style-src", "default-src"]],
    [new URL("/nara-worker.js", origin), ["worker-src", "child-src", "script-src", "default-src"]],
    [new URL("/", origin), connect],
    [new URL("/mqtt", socketOrigin), connect],
    [new URL("/tunnel", socketOrigin), connect],
  ];
}

/** Returns the first directive of a policy that blocks the app at `origin`, and the blocked URL. */
export function findBlockingDirective(
  policy: string,
  origin: string,
): { readonly directive: string; readonly url: URL } | undefined {
  const directives = policy.split(";").map((text) => text.trim().toLowerCase().split(/\s+/));
  const fatal = directives.find(blocksAllScripts);
  if (fatal !== undefined) return { directive: fatal.join(" "), url: new URL("/assets/", origin) };
  const pageScheme = new URL(origin).protocol;
  for (const [url, names] of listNeeds(origin)) {
    const [words] = names.flatMap((name) => directives.filter(([first]) => first === name));
    if (words !== undefined && !words.slice(1).some((source) => allows(source, url, pageScheme)))
      return { directive: words.join(" "), url };
  }
  return undefined;
}

/** These stop the app's scripts or its worker, whichever sources the policy lists. */
const blocksAllScripts = ([name, ...values]: readonly string[]): boolean =>
  name === "sandbox"
    ? !values.includes("allow-scripts") || !values.includes("allow-same-origin")
    : name === "require-trusted-types-for" || values.includes("'strict-dynamic'");

const hostSource = /^(?:([a-z]+:)\/\/)?([^/:']+)(?::(\d+|\*))?(\/.*)?$/;

/** Returns whether a source expression matches a URL on the page's own host (§6.7.2.8). */
function allows(source: string, url: URL, pageScheme: string): boolean {
  if (source === "'self'" || source === "*") return true;
  if (source.endsWith(":")) return matchesScheme(source, url);
  const [, scheme = pageScheme, host, port, path = "/"] = hostSource.exec(source) ?? [];
  if (host === undefined) return false;
  const defaultPort = ["https:", "wss:"].includes(url.protocol) ? "443" : "80";
  return (
    matchesScheme(scheme, url) &&
    (host.startsWith("*") ? url.hostname.endsWith(host.slice(1)) : url.hostname === host) &&
    (port === "*" || (port ?? defaultPort) === (url.port || defaultPort)) &&
    (path.endsWith("/") ? url.pathname.startsWith(path) : url.pathname === path)
  );
}

/** A scheme also matches its secure variant, but `https:` does not match `wss:`. */
const matchesScheme = (scheme: string, { protocol }: URL): boolean =>
  protocol === scheme || protocol === scheme.replace(":", "s:");
