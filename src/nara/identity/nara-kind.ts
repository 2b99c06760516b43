/**
 * What kind of nara a name stands for. The directory answers with the first kind that applies.
 *
 * | kind | evidence |
 * |---|---|
 * | `resident` | its server lists it, or the listed residents believe it in full on their own plaza |
 * | `go` | it has signed a Status that is not like ours, and has sent no heartbeat |
 * | `person` | its flair has the browser badge |
 * | `program` | it has described itself without the badge: a bot, or another server's resident |
 * | `unknown` | it has not described itself yet |
 *
 * Invariants:
 * 1. No nara can claim to be a resident.
 * 2. A nara chooses its flair, so whatever protects people also protects `program` and `unknown`
 *    (`mayHaveUser`), where that costs nothing.
 *
 * The UI uses this file, so it imports only types.
 */

import type { Appearance } from "../base/appearance.ts";

/**
 * Who runs a nara: its server, the Go program, a person in a browser, or another program. It is
 * `unknown` until the nara has described itself.
 *
 * @category View
 */
export type NaraKind = "resident" | "go" | "person" | "program" | "unknown";

/** The emoji in the flair of a nara in a browser (docs/reference/differences.md, Extensions). */
export const browserBadge = "🪟";

/** A Go nara that has just started has no flair yet, but it has an aura. */
export function kindByFlair(nara: Pick<Appearance, "aura"> & { readonly flair: string }): NaraKind {
  if (nara.flair.includes(browserBadge)) return "person";
  return nara.flair === "" && nara.aura.primary === "" ? "unknown" : "program";
}

export const mayHaveUser = (kind: NaraKind): boolean => kind !== "resident" && kind !== "go";
