/**
 * `/acquaintances`: the keys, ids and lives of all naras that this one knows, and whom it trusts. A page asks its
 * guides for it (docs/explanation/trust-and-life.md). The reference has no such request.
 *
 * An answer may be too short for all of them. So it begins with those that `?first=NAME,NAME` names.
 * `?since=MS` leaves out the others that were last seen before this Unix time, unless they are trusted.
 */

import { maxFrameBytes } from "../../base/limits.ts";
import { encodeGo, list, struct } from "../../codec/go-types.ts";
import { utf8Length } from "../../codec/utf8.ts";
import { type Acquaintance, acquaintanceType } from "../../trust/acquaintances.ts";
import { jsonAnswer } from "../wire/answers.ts";
import { queryValue } from "../wire/target.ts";
import type { Endpoint, EndpointParts } from "./endpoint.ts";

export const acquaintancesAnswer = struct({ naras: list(acquaintanceType) });

/** Bytes of all entries in one answer, with their commas. About 900 usual ones fit. */
const maxEntriesBytes = maxFrameBytes - 100;

export const acquaintancesEndpoint = (parts: EndpointParts): Endpoint => ({
  path: "/acquaintances",
  isAuthenticated: true,
  onlyReads: true,
  maxBodyBytes: 0,
  cost: "measured",
  answer({ rawQuery }) {
    const first = new Set(queryValue(rawQuery, "first").split(","));
    const rankOf = ({ name }: Acquaintance): number => (first.has(name) ? 0 : 1);
    const sinceMs = Number(queryValue(rawQuery, "since")) || 0;
    const isWanted = ({ name, isTrusted, life }: Acquaintance): boolean =>
      first.has(name) || isTrusted || life.lastSeenMs >= sinceMs;
    const naras = parts
      .acquaintances()
      .filter(isWanted)
      .sort((one, other) => rankOf(one) - rankOf(other));
    return jsonAnswer(acquaintancesAnswer, { naras: firstThatFit(naras) });
  },
});

function firstThatFit(entries: readonly Acquaintance[]): readonly Acquaintance[] {
  let bytes = 0;
  for (const [index, entry] of entries.entries()) {
    bytes += utf8Length(encodeGo(acquaintanceType, entry)) + 1;
    if (bytes > maxEntriesBytes) return entries.slice(0, index);
  }
  return entries;
}
