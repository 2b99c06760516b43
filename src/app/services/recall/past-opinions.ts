/**
 * The opinions at an earlier moment: those of own-clout/opinions.ts, for a nara whose clock stands at
 * that moment, and whose events end there. Nobody remembers what other naras reported then, so
 * their opinions are estimates.
 *
 * A stranger's clout would jump at the real time of an event that a page may know only by its day.
 * Such an event therefore counts from the end of that day.
 */

import { nsOfMs, secondsOf } from "../../../nara/base/nanoseconds.ts";
import type { SyncEvent } from "../../../nara/events/sync-event.ts";
import { readerWhere } from "../../../nara/ledger/queries.ts";
import { looksLikeGoNara } from "../../../nara/life/go-naras.ts";
import { hasSentStatus } from "../../../nara/neighbours/neighbour.ts";
import type { CloutTerms } from "../../../nara/projections/clout.ts";
import { sumPoints } from "../../../nara/projections/clout-limits.ts";
import { isFamiliar } from "../../gate/standing.ts";
import type { NaraGate } from "../gate.ts";
import { type Counts, listScoresAt } from "../own-clout/clout-series.ts";
import {
  explainOpinion,
  type OpinionDeps,
  type OpinionGiver,
  pointsFrom,
} from "../own-clout/opinions.ts";
import type { Timeline } from "./timeline.ts";

export function opinionsAt(
  atMs: number,
  nara: OpinionDeps,
  timeline: Timeline,
  gate: Pick<NaraGate, "standingOf">,
) {
  const { ledger, ignoredEvents, projections } = nara;
  const atS = Math.floor(atMs / 1000);
  const blurred = new Set(timeline.dayAt(atMs).flatMap((it) => (it.isBlurred ? it.event : [])));
  const counts: Counts = (event) =>
    !blurred.has(event) ||
    isFamiliar(gate.standingOf({ name: projections.clout.contributionOf(event, atS)?.name }));
  const terms = new Map<string, CloutTerms>();
  const termsOf = (name: string): CloutTerms => {
    const known = terms.get(name) ?? projections.clout.replayOf(name).termsAt(atS, counts);
    terms.set(name, known);
    return known;
  };
  const isPast = (event: SyncEvent): boolean => secondsOf(event.tsNs) <= atS && !blurred.has(event);
  const past: OpinionDeps = {
    ...nara,
    clock: { ...nara.clock, nowNs: () => nsOfMs(atMs) },
    ignoredEvents: { ...ignoredEvents, all: () => ignoredEvents.all().filter(isPast) },
    ledger: { ...ledger, ...readerWhere(ledger, isPast) },
    projections: {
      ...projections,
      clout: {
        ...projections.clout,
        termsOf,
        scoreOf: (name) => sumPoints(termsOf(name)),
        limitsOf: (name, giver) => projections.clout.limitsOf(name, giver, atS),
      },
    },
  };

  const giverNamed = (name: string): OpinionGiver => {
    if (name === nara.me.name) return { name, personality: nara.personality, basis: "own" };
    const neighbour = nara.neighbours().find((known) => known.name === name);
    if (!neighbour || !hasSentStatus(neighbour))
      return { name, personality: undefined, basis: "unknown" };
    const { personality } = neighbour.status;
    return { name, personality, basis: "estimated", isGoNara: looksLikeGoNara(nara, neighbour) };
  };
  /** Without any event, nobody can tell whether there was none, or whether they are forgotten. */
  const isRemembered = (subject: string): boolean => termsOf(subject).length > 0;

  return {
    scores: () => listScoresAt(atMs, nara, counts),
    compare: (givers: readonly string[], subjects: string[]) => ({
      subjects,
      rows: givers.map(giverNamed).map((giver) => ({
        name: giver.name,
        basis: giver.basis,
        points: subjects.map((subject) =>
          isRemembered(subject) ? pointsFrom(giver, subject, past) : undefined,
        ),
      })),
    }),
    explain(giver: string, subject: string) {
      const opinion = explainOpinion(giverNamed(giver), subject, past);
      return isRemembered(subject) ? opinion : { ...opinion, points: undefined };
    },
  };
}
