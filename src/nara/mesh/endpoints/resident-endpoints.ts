/** The endpoints that only guides have. Pages are never guides, so their bundle omits them. */
import { maxFrameBytes } from "../../base/limits.ts";
import { secondsOf } from "../../base/nanoseconds.ts";
import { encodeGo, float64, list, struct, text } from "../../codec/go-types.ts";
import { utf8Length } from "../../codec/utf8.ts";
import { type Acquaintance, acquaintanceType } from "../../trust/acquaintances.ts";
import { jsonAnswer, queryValue } from "../wire/http.ts";
import type { CreateEndpoint, Endpoint, EndpointDeps } from "./endpoint.ts";

export const acquaintancesAnswer = struct({ naras: list(acquaintanceType) });

/** Bytes of all entries in one answer, with their commas. About 900 usual ones fit. */
const maxEntriesBytes = maxFrameBytes - 100;

/**
 * `/acquaintances`: the keys, ids and lives of all naras that this one knows, and whom it trusts. A page asks its
 * guides for it (docs/explanation/trust-and-life.md). The reference has no such request.
 *
 * An answer may be too short for all of them. So it begins with those that `?first=NAME,NAME` names.
 * `?since=MS` leaves out the others that were last seen before this Unix time, unless they are trusted.
 */
export const acquaintancesEndpoint = (deps: EndpointDeps): Endpoint => ({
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
    const naras = deps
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

export const cloutAnswer = struct({ naras: list(struct({ name: text, points: float64 })) });

/** The strongest opinions in one answer. The opinion of the nara that asks is always added. */
const maxOpinions = 200;

/**
 * `/clout`: what this nara thinks of others. A page asks its guides, so that it can show how others see it
 * (docs/explanation/layout.md, Clout). The reference has no such request.
 */
const cloutEndpoint = ({ clock, clout }: EndpointDeps): Endpoint => ({
  path: "/clout",
  isAuthenticated: true,
  onlyReads: true,
  maxBodyBytes: 0,
  cost: "measured",
  answer: ({ sender }) =>
    jsonAnswer(cloutAnswer, {
      naras: [...clout.scores(secondsOf(clock.nowNs()))]
        .map(([name, points]) => ({ name, points }))
        .sort((one, other) => Math.abs(other.points) - Math.abs(one.points))
        .filter(({ name }, at) => at < maxOpinions || name === sender),
    }),
});

export const residentEndpoints: readonly CreateEndpoint[] = [acquaintancesEndpoint, cloutEndpoint];
