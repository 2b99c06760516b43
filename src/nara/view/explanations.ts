/** Explains an event with the beliefs that follow from it, and a belief with the events behind it. */
import { nsOfMs, secondsOf } from "../base/nanoseconds.ts";
import type { Clock } from "../base/ports.ts";
import {
  actorOf,
  encodeSyncEvent,
  isSigned,
  type SyncEvent,
  targetOf,
} from "../events/sync-event.ts";
import type { Ledger } from "../ledger/ledger-types.ts";
import { type PastParts, pastProjections } from "../projections/past-projections.ts";
import type { Projections } from "../projections/projections.ts";
import type { Belief, Reason } from "../projections/reasons.ts";
import { type BeliefSource, whyBelieved } from "../projections/why-believed.ts";
import type { IgnoredTeases } from "../trust/ignored-teases.ts";
import type { IntakeSource } from "../trust/judgement.ts";
import { type EntryParts, entryOf } from "./event-entries.ts";
import {
  type BeliefView,
  type EventEffect,
  type EventView,
  maxReasonsShown,
  type ReasonView,
} from "./view.ts";

export interface Explanations {
  /** Undefined if the nara does not remember it. */
  event(id: string): EventView | undefined;
  /**
   * What the nara believes about another one, with the events behind each belief.
   *
   * @param agoMs 0 for the present. Otherwise what it believed so long ago, as far as it remembers
   */
  beliefs(name: string, agoMs: number): readonly BeliefView[];
}

export interface ExplanationsParts extends EntryParts, PastParts {
  readonly clock: Pick<Clock, "nowNs">;
  readonly ledger: Pick<Ledger, "about" | "get" | "trustOf">;
  readonly projections: Projections;
  readonly ignoredTeases: Pick<IgnoredTeases, "get">;
  arrivalOf(id: string): IntakeSource | undefined;
}

export function createExplanations(parts: ExplanationsParts): Explanations {
  const { clock, ledger, projections, ignoredTeases } = parts;

  const viewOf = ({ id, status, reporter, value }: Reason): readonly ReasonView[] => {
    const event = ledger.get(id);
    return event === undefined ? [] : [{ ...entryOf(event, parts), status, reporter, value }];
  };

  return {
    event(id) {
      const event = ledger.get(id) ?? ignoredTeases.get(id);
      if (event === undefined) return undefined;
      const isOwn = event.emitter === parts.myName;
      return {
        ...entryOf(event, parts),
        author: isSigned(event) ? event.emitter : "",
        vouchers: ledger.trustOf(id)?.vouchers ?? [],
        arrival: isOwn ? { path: "own" } : parts.arrivalOf(id),
        effects: effectsOf(event, { projections, ledger, atNs: clock.nowNs() }),
        source: encodeSyncEvent(event),
      };
    },
    beliefs(name, agoMs) {
      const nowNs = clock.nowNs() - nsOfMs(agoMs);
      const known = agoMs === 0 ? projections : pastProjections(name, nowNs, parts);
      return everyBelief.map((belief) => {
        const reasons = whyBelieved(name, belief, { projections: known, ledger, atNs: nowNs });
        return {
          belief,
          value: believedValue(name, belief, known, nowNs),
          online: belief === "online" ? known.online.statusOf(name, nowNs) : "",
          reasons: reasons.slice(0, maxReasonsShown).flatMap(viewOf),
          total: reasons.length,
        };
      });
    },
  };
}

function believedValue(
  name: string,
  belief: Belief,
  projections: Projections,
  nowNs: bigint,
): number {
  const nowS = secondsOf(nowNs);
  switch (belief) {
    case "online":
      return projections.online.statusOf(name, nowNs) === "ONLINE" ? 1 : 0;
    case "clout":
      return projections.clout.scoreOf(name, nowS);
    case "start-time":
      return projections.opinions.opinionOf(name, nowS).startTimeS;
    case "restarts":
      return projections.opinions.opinionOf(name, nowS).restarts;
    case "last-restart":
      return projections.opinions.opinionOf(name, nowS).lastRestartS;
    case "uptime":
      return projections.uptimes.uptimeOf(name, nowS);
  }
}

const everyBelief: readonly Belief[] = [
  "online",
  "start-time",
  "restarts",
  "last-restart",
  "uptime",
  "clout",
];

/** The beliefs about the actor and the target that are based on an event. */
const effectsOf = (event: SyncEvent, source: BeliefSource): readonly EventEffect[] =>
  [...new Set([actorOf(event), targetOf(event)])]
    .filter((name) => name !== "")
    .flatMap((about) =>
      everyBelief.flatMap((belief) =>
        whyBelieved(about, belief, source)
          .filter(({ id }) => id === event.id)
          .slice(0, 1)
          .map(({ status, value }) => ({ about, belief, status, value })),
      ),
    );
