/**
 * Rules for answers of naras at their mesh addresses. A stranger wrote them, but browsers see them
 * under the operator's host name. So a browser must not run them, show them as a page, follow their
 * redirects or store them. (docs/reference/server.md, The mesh)
 */
import type { HeadFields, ResponseHead } from "../../tunnel/frames.ts";
import { dataOnlyHeaders } from "../entry/http-server.ts";
import { promisedLength } from "./fields.ts";

/** Used when a nara sends no content type. Otherwise browsers would guess one. */
const plainText = "text/plain; charset=utf-8";
/**
 * The only types that naras and their web APIs send. The whole header must match, because browsers use
 * the last type of a list.
 */
const knownType = /^(application\/json|text\/plain)(; ?charset=utf-8)?$/i;

/** Why an answer is refused. Undefined when it is allowed. */
export function faultOfAnswer({ status, fields }: ResponseHead): string | undefined {
  // Naras send 200, errors, and 307 from `/peer/query`. Browsers react to the other statuses below
  // 400.
  if (status !== 200 && status !== 307 && status < 400)
    return "an answer with a status that naras do not send";
  if (Number.isNaN(promisedLength(fields))) return "an answer that is no HTTP";
  return knownType.test(typeOf(fields))
    ? undefined
    : "an answer with a content type that naras do not send";
}

/**
 * The headers of an allowed answer. `location` is left out, because it could lead browsers
 * anywhere.
 */
export function answerHeaders({ fields }: ResponseHead): Readonly<Record<string, string>> {
  // If the object began with the spread, adding to it would take ten times as long in Node 20.
  const headers: Record<string, string> = { "content-type": typeOf(fields), ...dataOnlyHeaders };
  for (const [name, value] of fields) if (isPassedOn(name)) headers[name] = value;
  return headers;
}

const isPassedOn = (name: string): boolean =>
  name === "content-length" || name === "retry-after" || name.startsWith("x-nara-");

const typeOf = (fields: HeadFields): string =>
  fields.find(([name]) => name === "content-type")?.[1] ?? plainText;
