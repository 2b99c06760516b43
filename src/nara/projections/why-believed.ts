/** Finds the events behind a belief about a nara. Only explanations for people need this. */

import { secondsOf } from "../base/nanoseconds.ts";
import { newestFirst } from "../events/time-order.ts";
import type { Ledger } from "../ledger/ledger-types.ts";
import type { Projections } from "./projections.ts";
import type { Belief, Reason } from "./reasons.ts";
import { whyOpinion } from "./why-opinion.ts";

/** More than a person would read. */
export const maxReasons = 200;

export interface BeliefSource {
  readonly projections: Projections;
  readonly ledger: Pick<Ledger, "about" | "trustOf">;
  /** The time for which the projections hold, Unix nanoseconds. */
  readonly atNs: bigint;
}

/** Returns at most `maxReasons`. A checkpoint comes first, then the others, the newest first. */
export function whyBelieved(name: string, belief: Belief, source: BeliefSource): readonly Reason[] {
  const { online, uptimes, opinions } = source.projections;
  switch (belief) {
    case "online":
      return online.why(name, maxReasons);
    case "uptime":
      return uptimes.why(name).slice(0, maxReasons);
    case "clout":
      return whyClout(name, source).slice(0, maxReasons);
    default:
      return whyOpinion(opinions, name, belief).slice(0, maxReasons);
  }
}

const whyClout = (name: string, { projections, ledger, atNs }: BeliefSource): readonly Reason[] =>
  newestFirst(ledger.about(name))
    .filter(({ id, tsNs }) => tsNs <= atNs && ledger.trustOf(id)?.tier === "proven")
    .flatMap((event): Reason[] => {
      const contribution = projections.clout.contributionOf(event, secondsOf(atNs));
      if (contribution?.name !== name) return [];
      return [
        { id: event.id, status: "kept", reporter: event.emitter, value: contribution.points },
      ];
    });
