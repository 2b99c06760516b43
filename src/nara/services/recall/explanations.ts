/** Explains an event with the beliefs that follow from it, and a belief with the events behind it. */
import { msOf, nsOfMs, secondsOf } from "../../base/nanoseconds.ts";
import type { Clock } from "../../base/ports.ts";
import {
  actorOf,
  bringsKey,
  encodeSyncEvent,
  isSigned,
  newestFirst,
  type SyncEvent,
  targetOf,
} from "../../events/sync-event.ts";
import type { Ledger } from "../../ledger/ledger-types.ts";
import { foldLife, provenOnlineMs, unknownLife } from "../../life/fold.ts";
import { foldInput, type Life, type LifeInput, type Lives, lifeFrom } from "../../life/lives.ts";
import { pastFromReports } from "../../life/past.ts";
import { reportedUptime, reportsAbout } from "../../life/reports.ts";
import type { Projections } from "../../projections/projections.ts";
import type { IntakeSource } from "../../trust/gate.ts";
import type { IgnoredTeases } from "../../trust/intake.ts";
import { type EntryParts, entryOf } from "./event-entries.ts";
import {
  type Belief,
  type BeliefView,
  type EventEffect,
  type EventView,
  maxReasonsShown,
} from "./recall-view.ts";

export interface Explanations {
  /** Undefined if the nara does not remember it. */
  event(id: string): EventView | undefined;
  /**
   * What the nara believes about another one, with the events behind each belief.
   *
   * @param agoMs 0 for the present. Otherwise what the events until so long ago say, as far as it remembers them
   */
  beliefs(name: string, agoMs: number): readonly BeliefView[];
}

export interface ExplanationsParts extends EntryParts {
  readonly clock: Pick<Clock, "nowNs">;
  readonly ledger: Pick<Ledger, "about" | "get" | "trustOf">;
  readonly lives: Pick<Lives, "inputOf" | "believedEventsAbout">;
  readonly projections: Pick<Projections, "clout">;
  readonly ignoredTeases: Pick<IgnoredTeases, "get">;
  arrivalOf(id: string): IntakeSource | undefined;
}

/** See `ReasonView`. */
interface Reason {
  readonly event: SyncEvent;
  readonly value: number | undefined;
}

type Explained = Omit<BeliefView, "reasons" | "total"> & { readonly reasons: readonly Reason[] };

const figureOf: Record<Exclude<Belief, "clout">, (life: Life) => number> = {
  online: ({ online }) => Number(online === "ONLINE"),
  "start-time": ({ startTimeS }) => startTimeS,
  restarts: ({ restarts }) => restarts,
  "last-restart": ({ lastRestartS }) => lastRestartS,
  uptime: ({ totalUptimeS }) => totalUptimeS,
};

export function createExplanations(parts: ExplanationsParts): Explanations {
  const { clock, ledger, lives, projections, ignoredTeases } = parts;

  /** The life of an earlier time is not kept, so reports are its only witness. */
  const earlierInput = (name: string, nowMs: number): LifeInput => {
    const events = lives.believedEventsAbout(name).filter(({ tsNs }) => msOf(tsNs) < nowMs);
    const isStillRunning = reportedUptime(reportsAbout(name, events)).isUp;
    const unwatched = { name, known: unknownLife, untilMs: nowMs, isStillRunning };
    const summary = pastFromReports(unwatched, events);
    return {
      summary: unknownLife,
      evidence: [{ kind: "reports", atMs: summary.lastSeenMs, summary }],
      time: { nowMs, gaps: [], patienceMs: provenOnlineMs },
    };
  };

  /** Begins with the latest summary, and lists each later event that has changed the figure. */
  const explainLife = (name: string, input: LifeInput): readonly Explained[] => {
    const witnessAt = input.evidence.findLastIndex((item) => "summary" in item);
    const witness = input.evidence[witnessAt];
    const { kind: source, summary } =
      witness && "summary" in witness ? witness : ({ kind: "own", ...input } as const);
    const signs = input.evidence.slice(witnessAt + 1);
    const lifeAfter = (count: number): Life => {
      const nowMs = signs[count - 1]?.atMs ?? summary.lastSeenMs;
      return lifeFrom(foldLife(summary, signs.slice(0, count), { ...input.time, nowMs }));
    };
    const summarised = newestFirst(ledger.about(name))
      .filter((event) => bringsKey(event) && msOf(event.tsNs) <= summary.lastSeenMs)
      .map((event) => ({ event, value: undefined }));
    const life = lifeFrom(foldInput(input));
    return Object.entries(figureOf).map(([belief, figureIn]) => {
      const later = signs.flatMap((sign, at) => {
        const event = "id" in sign ? ledger.get(sign.id) : undefined;
        const value = figureIn(lifeAfter(at + 1));
        return event === undefined || value === figureIn(lifeAfter(at)) ? [] : { event, value };
      });
      const isBehind = ({ event }: Reason, at: number): boolean =>
        belief === "online"
          ? at === 0 && later.length === 0
          : secondsOf(event.tsNs) === figureIn(life);
      const hasSummary = summary.lastSeenMs > 0 || summary.startMs > 0;
      return {
        belief: belief as Belief,
        value: figureIn(life),
        online: belief === "online" ? life.online : "",
        summary: hasSummary
          ? {
              source,
              value: figureIn(lifeAfter(0)),
              untilMs: summary.lastSeenMs || input.time.nowMs,
            }
          : undefined,
        reasons: [...later.reverse(), ...summarised.filter(isBehind)],
      };
    });
  };

  const explainClout = (name: string, atMs: number): Explained => {
    const reasons = newestFirst(ledger.about(name))
      .filter(({ tsNs }) => tsNs <= nsOfMs(atMs + 1))
      .flatMap((event) => {
        const contribution = projections.clout.contributionOf(event, Math.floor(atMs / 1000));
        return contribution?.name === name ? { event, value: contribution.points } : [];
      });
    const value = reasons.reduce((sum, reason) => sum + reason.value, 0);
    return { belief: "clout", value, online: "", summary: undefined, reasons };
  };

  const explain = (name: string, agoMs: number): readonly Explained[] => {
    const atMs = msOf(clock.nowNs()) - agoMs;
    const input = agoMs === 0 ? lives.inputOf(name) : earlierInput(name, atMs);
    return [...explainLife(name, input), explainClout(name, atMs)];
  };

  /** The beliefs about the actor and the target that are based on an event. */
  const effectsOf = (event: SyncEvent): readonly EventEffect[] =>
    [...new Set([actorOf(event), targetOf(event)])].flatMap((about) =>
      explain(about, 0).flatMap(({ belief, reasons }) => {
        const reason = reasons.find((one) => one.event.id === event.id);
        return reason === undefined ? [] : { about, belief, value: reason.value };
      }),
    );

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
        effects: effectsOf(event),
        source: encodeSyncEvent(event),
      };
    },
    beliefs: (name, agoMs) =>
      explain(name, agoMs).map(({ reasons, ...belief }) => ({
        ...belief,
        reasons: reasons
          .slice(0, maxReasonsShown)
          .map(({ event, value }) => ({ ...entryOf(event, parts), value })),
        total: reasons.length,
      })),
  };
}
