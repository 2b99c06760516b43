/**
 * Adopts what others report about the start times and restarts of all neighbours, and of this nara
 * itself (docs/explanation/reports.md).
 *
 * A nara counts restarts itself, but may miss some. So it also believes a number that a guide has signed, or
 * the highest one that two others report. It never believes less than it has noticed itself, because
 * nobody can undo a restart.
 */
import { secondsOf } from "../../base/nanoseconds.ts";
import { isSigned } from "../../events/sync-event.ts";
import { isOwnGuide } from "../../mesh/is-own-guide.ts";
import { isAbsent } from "../../neighbours/life-record.ts";
import type { Neighbour } from "../../neighbours/neighbourhood.ts";
import type { LifeFacts } from "../../projections/opinion.ts";
import { changeNeighbour, latestEventNs, nowS, type PresenceState } from "./state.ts";

/** Time between two calls of `adoptOpinions` (docs/reference/protocol/presence-and-life.md §3). */
export const adoptOpinionsPeriodMs = 30_000;

export function adoptOpinions(state: PresenceState): void {
  const { nara, neighbourhood, own } = state;
  for (const neighbour of neighbourhood.all()) {
    const { name, life } = neighbour;
    const lastChauS = isAbsent(life) ? secondsOf(latestEventNs(state, "chau", name)) : 0;
    const adopted = withOpinion(neighbour, lifeFactsOf(state, name), lastChauS);
    if (adopted !== neighbour) changeNeighbour(state, adopted);
  }
  const { startTimeS, restarts } = lifeFactsOf(state, nara.me.name);
  const life = own.life();
  own.remember({
    ...life,
    startTimeS: startTimeS || life.startTimeS,
    restarts: Math.max(life.restarts, restarts, restartsProvedByOwnChau(state, restarts)),
  });
}

/**
 * If this nara said chau before its start, it has restarted once more than others had signed until then.
 * Nobody may have seen this restart, for example if all naras of a server restart together.
 *
 * @param believed the count from the ledger. It may already include this restart
 */
function restartsProvedByOwnChau(state: PresenceState, believed: number): number {
  const { ledger, me, standing } = state.nara;
  const chauNs = latestEventNs(state, "chau", me.name);
  if (chauNs === 0n || secondsOf(chauNs) > state.own.life().lastRestartS) return 0;
  const reports = ledger
    .targeting("observation", me.name)
    .filter(({ id, payload }) => payload.restart_num > 0n && ledger.isTrusted(id));
  const numbersIn = (some: typeof reports) =>
    some.map(({ payload }) => Number(payload.restart_num));
  const before = numbersIn(reports.filter((report) => report.tsNs < chauNs && isSigned(report)));
  const after = numbersIn(reports.filter(({ tsNs }) => tsNs >= chauNs));
  // A backdated report could make this restart count twice. So a report after the chau is the upper limit.
  return Math.min(
    believed + 1,
    Math.max(standing.storedLifeOf(me.name)?.restarts ?? 0, ...before) + 1,
    ...after,
  );
}

/**
 * Prefers the stored life, then the ledger, then a guide. A higher number of restarts in the ledger always counts.
 * Guides report no restarts in their first two minutes. So other naras also take a higher number from a guide's answer.
 */
export function lifeFactsOf(state: Pick<PresenceState, "nara">, name: string): LifeFacts {
  const { projections, standing } = state.nara;
  const { startTimeS, lastRestartS } = projections.opinions.opinionOf(name, nowS(state));
  const restarts = believedRestarts(state, name);
  const fromGuide = standing.reportWithLifeOf(name)?.life;
  // After a restart of their server, guides may know a life that none of them has reported.
  const known = standing.storedLifeOf(name) ?? (startTimeS === 0 ? fromGuide : undefined);
  if (known !== undefined && known.restarts >= restarts) return known;
  const life = { startTimeS: known?.startTimeS || startTimeS, restarts, lastRestartS };
  const hasGuideCountedMore = fromGuide && fromGuide.restarts > restarts && !isOwnGuide(state.nara);
  return hasGuideCountedMore ? { ...fromGuide, startTimeS: life.startTimeS } : life;
}

function believedRestarts({ nara }: Pick<PresenceState, "nara">, name: string): number {
  const { opinions, uptimes } = nara.projections;
  const confirmed = opinions.confirmedRestartsOf(name);
  const topReporter = opinions.signerOfMostRestarts(name);
  if (topReporter === undefined) return confirmed;
  if (confirmed <= topReporter.restarts)
    return nara.standing.isGuide(topReporter.name) ? topReporter.restarts : confirmed;
  // Go naras may count one restart twice. So each later hey_there allows only one more restart.
  const signedS = secondsOf(topReporter.restartsStatement?.tsNs ?? 0n);
  const returns = nara.ledger
    .targeting("hey-there", name)
    .filter(({ tsNs }) => secondsOf(tsNs) > signedS);
  const inCheckpoint = Number(uptimes.checkpointOf(name)?.payload.observation.restarts ?? 0n);
  return Math.min(confirmed, Math.max(inCheckpoint, topReporter.restarts + returns.length));
}

/**
 * The neighbour with the facts in the opinion. Facts that are missing in it stay as they are. The time
 * of a restart is only adopted with a higher count, and forgotten with a lower one. Otherwise the
 * restart would look counted, and this nara would not ask whether it has missed it
 * (missed-restarts.ts). If nothing changes, the same object is returned.
 *
 * @param lastChauS time of its latest chau in Unix seconds; 0 if none is known, or if it is here
 */
export function withOpinion(
  neighbour: Neighbour,
  opinion: LifeFacts,
  lastChauS: number,
): Neighbour {
  const { life, noticedRestarts } = neighbour;
  const startTimeS = opinion.startTimeS || life.startTimeS;
  const restartedBeforeChau = opinion.lastRestartS > 0 && opinion.lastRestartS < lastChauS;
  // Others may have reported the return of an absent nara already. This nara will count it itself.
  const keepsCount = opinion.startTimeS === 0 || (isAbsent(life) && !restartedBeforeChau);
  const restarts = keepsCount ? life.restarts : Math.max(opinion.restarts, noticedRestarts);
  if (startTimeS === life.startTimeS && restarts === life.restarts) return neighbour;
  const lastRestartS =
    restarts < life.restarts
      ? 0
      : (restarts > life.restarts && opinion.lastRestartS) || life.lastRestartS;
  return { ...neighbour, life: { ...life, startTimeS, restarts, lastRestartS } };
}
