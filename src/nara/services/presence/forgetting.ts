/**
 * Finds the neighbours to forget: those that have been absent for too long, and those about which
 * nobody knows anything (docs/reference/protocol/presence-and-life.md §5, Ghost, Prune).
 */
import type { ObservationPayload } from "../../events/observation.ts";
import type { Neighbour } from "../../neighbours/neighbourhood.ts";
import { isDeletableGhost, isForgettable, type KnownLife } from "./forgetting-rules.ts";
import { nowS, type PresenceState } from "./state.ts";

/** Time between two searches (§5). */
export const forgettingPeriodMs = 300_000;

/** @returns the names of the neighbours to forget now */
export function findForgettable(state: PresenceState): readonly string[] {
  const neighbours = state.neighbourhood.all();
  const atS = nowS(state);
  const isGhost = (neighbour: Neighbour): boolean =>
    isDeletableGhost(neighbour.life, () => readReports(state, neighbour, neighbours), atS);
  return neighbours
    .filter((neighbour) => isForgettable(absenceOf(neighbour), atS) || isGhost(neighbour))
    .map(({ name }) => name);
}

const absenceOf = ({ status, life }: Neighbour) => ({
  online: life.online,
  startTimeS: life.startTimeS,
  lastSeenS: life.lastSeenS,
  hasSentStatus: status.flair !== "" || status.buzz > 0 || status.chattiness > 0,
});

const nothingKnown: KnownLife = { online: "", startTimeS: 0, restarts: 0, lastRestartS: 0 };

/**
 * What each neighbour has reported about the subject, by its events in the ledger. This nara does
 * not keep the observations that others publish in their Status (docs/reference/differences.md, Presence).
 */
function readReports(
  { nara }: PresenceState,
  subject: Neighbour,
  neighbours: readonly Neighbour[],
): readonly KnownLife[] {
  const byReporter = new Map<string, KnownLife>();
  for (const { payload } of nara.ledger.targeting("observation", subject.name)) {
    const known = byReporter.get(payload.observer) ?? nothingKnown;
    byReporter.set(payload.observer, addReport(known, payload));
  }
  return neighbours
    .filter((reporter) => reporter.isMet && reporter.name !== subject.name)
    .map((reporter) => byReporter.get(reporter.name) ?? nothingKnown);
}

function addReport(known: KnownLife, payload: ObservationPayload): KnownLife {
  return {
    online: payload.online_state === "ONLINE" ? "ONLINE" : known.online,
    startTimeS: Math.max(known.startTimeS, Number(payload.start_time)),
    restarts: Math.max(known.restarts, Number(payload.restart_num)),
    lastRestartS: Math.max(known.lastRestartS, Number(payload.last_restart)),
  };
}
