/**
 * Creates HTTP answers like those of Go's HTTP library (docs/reference/protocol/mesh-runtime-checkpoints.md
 * §1).
 */

import type { MeshResponse } from "../../base/mesh-transport.ts";
import { goString } from "../../codec/go-json.ts";
import { encodeGo, type GoType } from "../../codec/go-types.ts";
import { utf8 } from "../../codec/utf8.ts";

/** The content type of most JSON answers. */
export const jsonUtf8 = "application/json; charset=utf-8";

/** Text answers end with a newline. */
export const textAnswer = (status: number, text: string): MeshResponse => ({
  status,
  headers: new Map([
    ["content-type", "text/plain; charset=utf-8"],
    ["x-content-type-options", "nosniff"],
  ]),
  body: utf8(`${text}\n`),
});

/** JSON answers end with a newline, too. */
export const jsonAnswer = <Value>(
  type: GoType<Value>,
  value: Value,
  { status = 200, contentType = jsonUtf8 } = {},
): MeshResponse => jsonText(encodeGo(type, value), { status, contentType });

export const jsonText = (
  json: string,
  { status = 200, contentType = jsonUtf8 } = {},
): MeshResponse => ({
  status,
  headers: new Map([["content-type", contentType]]),
  body: utf8(`${json}\n`),
});

export const emptyAnswer = (status: number, headers: readonly [string, string][] = []) => ({
  status,
  headers: new Map(headers),
  body: new Uint8Array(),
});

/** The answer of `/dm` and `/world/relay`. The keys must have this order. */
export const successAnswer = (from: string, success: boolean): MeshResponse =>
  jsonText(`{"from":${goString(from)},"success":${success}}`);

export const methodNotAllowed = (): MeshResponse => textAnswer(405, "Method not allowed");
export const notFound = (): MeshResponse => textAnswer(404, "404 page not found");
/** The reference has no such limit (docs/reference/differences.md, HTTP between naras). */
export function tooBusy(retryAfterS: number): MeshResponse {
  const answer = textAnswer(429, `Too busy to answer you now. Ask again in ${retryAfterS} s`);
  return { ...answer, headers: new Map([...answer.headers, ["retry-after", `${retryAfterS}`]]) };
}
/** The reference accepts bodies of any size (docs/reference/differences.md, HTTP between naras). */
export const bodyTooLarge = (): MeshResponse => textAnswer(413, "Request body too large");
/** The reference does not check this (docs/reference/differences.md, HTTP between naras). */
export const notTheSender = (): MeshResponse => textAnswer(403, "from is not the sender");
