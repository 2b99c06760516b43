/** Implements the option `headers`, with which a nara passes a login proxy. */
import * as v from "valibot";

export type RequestHeaders = Readonly<Record<string, string>>;

/** Unlike a header's value (RFC 9110 §5.5), `Headers` accepts control characters. */
const fieldValue = v.pipe(v.string(), v.regex(/^[\t -~\x80-\xff]*$/));

/**
 * Returns the headers without the white space around their values, such as the end of a token's file.
 *
 * @throws TypeError if a header is invalid. It quotes nothing, because a header may be secret
 */
export function parseHeaders(given: RequestHeaders | Headers = {}): RequestHeaders {
  try {
    // `Headers` would turn an unset variable into the text "undefined".
    v.assert(v.array(v.string()), Object.values(given));
    return v.parse(v.record(v.string(), fieldValue), Object.fromEntries(new Headers(given)));
  } catch {
    throw new TypeError(
      'The option "headers" must map names to single lines of Latin-1 text, such as { Cookie: "NAME=VALUE" }.',
    );
  }
}

/** Adds advice to a socket's error if its HTTP status is one with which proxies ask for a login. */
export const withLoginAdvice = (message: string): string =>
  /^Unexpected server response: (200|30\d|401|403|511)$/.test(message)
    ? `${message}. If that is a login proxy, pass a valid session in the option "headers".`
    : message;
