/**
 * Recognises typed values that nearly have one form, so that they do not pass as another. Paths and
 * host names need this, because almost any text is a valid one.
 */

/** Returns whether one insertion, deletion, replacement or swap turns one text into the other. */
export function isOneTypoFrom(first: string, second: string): boolean {
  if (first === second) return false;
  let at = 0;
  while (first[at] === second[at]) at += 1;
  const [a, b] = [first.slice(at), second.slice(at)];
  const isSwap = a[0] === b[1] && a[1] === b[0] && a.slice(2) === b.slice(2);
  return isSwap || a.slice(1) === b || a === b.slice(1) || a.slice(1) === b.slice(1);
}

/**
 * Returns whether the text is a word with which people switch something on or off, also with the
 * spaces, quotes or comment that a file of variables can leave around it.
 */
export const isSwitchWord = (text: string): boolean =>
  /^[\s"']*([o0]f+|on|no|yes|true|false|0|1|none|null|nil|undefined|(dis|en)abled?|:?memory:?)[,;.]?[\s"']*(\s#.*)?$/i.test(
    text,
  );

const nearPaths: readonly (readonly [form: RegExp, cause: string])[] = [
  [/^\s|\s$/, "begins or ends with a space"],
  [/\p{Cc}/u, "contains a control character"],
  [/\p{Cf}/u, "contains an invisible character"],
  [/^["'`‘’“”„«]|["`”»]$/, "includes quotation marks"],
  [/\s#(\s|$)|^[^/\\]*\s#/, "includes a comment"],
  [/^~/, "begins with ~, which only a shell expands"],
  [/\$[{(]|(^|\/)\$[A-Z_]|%[A-Z_]{2,}%/, "contains a variable, which only a shell expands"],
  [/^[-=–—]/, "looks like an option, or a part of one"],
  // One letter before a colon is a drive on Windows.
  [
    /^[a-z][a-z\d]+:|^[\w.-]{2,}:\d+$|^(https?|nats|tls|file)\/\//i,
    "looks like a URL or an address",
  ],
];

/** Returns why a text is probably not meant as a path, as the part of a sentence that follows it. */
export const findPathResemblance = (path: string): string | undefined =>
  nearPaths.find(([form]) => form.test(path))?.[1];
