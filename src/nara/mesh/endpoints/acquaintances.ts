/** The mesh endpoint at which bootstrap peers and equal peers share their summaries. */
import { maxFrameBytes } from "../../base/limits.ts";
import { encodeGo, list, raw, struct } from "../../codec/go-types.ts";
import { utf8Length } from "../../codec/utf8.ts";
import { type Acquaintance, acquaintanceType } from "../../trust/acquaintances.ts";
import { goJsonResponse, queryValue } from "../wire/http.ts";
import type { Endpoint, EndpointDeps } from "./endpoint.ts";

export const acquaintancesResponse = struct({ naras: list(acquaintanceType) });
const printedAcquaintances = struct({ naras: list(raw) });

/**
 * The maximum size of all entries in one response, including separators. About 900 typical entries
 * fit.
 */
const maxEntriesBytes = maxFrameBytes - 100;

/**
 * Creates `/acquaintances`, which lists the naras that this nara knows: the key, id, online state,
 * restarts and uptime of each, and whether it is trusted (docs/explanation/trust-and-life.md). The
 * reference has no such endpoint.
 *
 * The list is truncated if it is too long. Two query parameters select what matters:
 *
 * - `first=NAME,NAME` puts these naras first.
 * - `since=MS` omits other naras that were last seen before this Unix time, unless they are
 *   trusted.
 */
export const acquaintancesEndpoint = (deps: EndpointDeps): Endpoint => ({
  path: "/acquaintances",
  isAuthenticated: true,
  onlyReads: true,
  maxBodyBytes: 0,
  cost: "measured",
  handle({ rawQuery }) {
    const first = new Set(queryValue(rawQuery, "first").split(","));
    const rankOf = ({ name }: Acquaintance): number => (first.has(name) ? 0 : 1);
    const sinceMs = Number(queryValue(rawQuery, "since")) || 0;
    const isWanted = ({ name, isTrusted, life }: Acquaintance): boolean =>
      first.has(name) || isTrusted || life.lastSeenMs >= sinceMs;
    const naras = deps
      .acquaintances()
      .filter(isWanted)
      .sort((a, b) => rankOf(a) - rankOf(b));
    return goJsonResponse(printedAcquaintances, { naras: printWhileFitting(naras) });
  },
});

function printWhileFitting(entries: readonly Acquaintance[]): readonly string[] {
  const printed: string[] = [];
  let bytes = 0;
  for (const entry of entries) {
    const json = encodeGo(acquaintanceType, entry);
    bytes += utf8Length(json) + 1;
    if (bytes > maxEntriesBytes) break;
    printed.push(json);
  }
  return printed;
}
