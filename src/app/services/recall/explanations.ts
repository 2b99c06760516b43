/**
 * Explains which events a belief rests on, and which beliefs an event affects, for the Network
 * page. A belief is a value that this nara derives from events about any nara: that nara's
 * clout, or a part of its life (online state, start time, restarts and uptime). A life is computed
 * from a summary of older events, such as a checkpoint, plus all later events.
 */

import type { OnlineState } from "../../../nara/base/appearance.ts";
import { msOf, secondsOf } from "../../../nara/base/nanoseconds.ts";
import {
  actorOf,
  embedsKey,
  encodeSyncEvent,
  isSigned,
  newestFirst,
  type SyncEvent,
  targetOf,
} from "../../../nara/events/sync-event.ts";
import { isLivenessEvidence } from "../../../nara/life/evidence.ts";
import { foldLife } from "../../../nara/life/fold.ts";
import { foldInput, type Life, type LifeInput, lifeFrom } from "../../../nara/life/lives.ts";
import { applyLimits, sumPoints } from "../../../nara/projections/clout-limits.ts";
import type { ReaderDeps } from "../../../nara/runtime/service.ts";
import type { Ingestion } from "../../../nara/trust/ingestion.ts";
import { activityOf } from "../../activity/event-activity.ts";
import { recallEvent } from "./event-pages.ts";

type ExplanationDeps = ReaderDeps<
  "clock" | "ignoredEvents" | "ledger" | "lives" | "personality" | "projections"
> & { readonly ingestion: Pick<Ingestion, "arrivalOf"> };

/** The beliefs about a nara that can be explained. */
export type Belief = "online" | "start-time" | "restarts" | "last-restart" | "uptime" | "clout";

interface Explained {
  readonly belief: Belief;
  /**
   * Unix seconds for a time, seconds for uptime, points for clout, and a count for restarts. For
   * the belief "online", 1 means online. 0 means unknown.
   */
  readonly value: number;
  /** The online state for the belief "online", if known. Undefined for all other beliefs. */
  readonly online: OnlineState | undefined;
  /**
   * The value according to the summary, and the summary's source. Undefined for clout, and if there
   * is no summary.
   */
  readonly summary:
    | {
        readonly source: "own" | "bootstrapPeers" | "reports";
        readonly value: number;
        readonly untilMs: number;
      }
    | undefined;
  /** The events behind the belief, newest first. */
  readonly reasons: readonly Reason[];
}

interface Reason {
  readonly event: SyncEvent;
  /**
   * For clout, the points that the event adds. Otherwise the belief's value after the event.
   * Undefined if the summary already includes the event.
   */
  readonly value: number | undefined;
}

/** The maximum number of events that a page receives per belief. */
export const maxReasonsShown = 60;

export type BeliefView = ReturnType<typeof explainBeliefs>[number];
export type ReasonView = BeliefView["reasons"][number];

/** Returns this nara's beliefs about the nara `name`, each with the events behind it. */
export const explainBeliefs = (name: string, nara: ExplanationDeps) =>
  explain(name, nara).map(({ reasons, ...belief }) => ({
    ...belief,
    nara: name,
    reasons: reasons
      .slice(0, maxReasonsShown)
      .map(({ event, value }) => ({ ...activityOf(event, nara), value })),
    /** The total number of events behind the belief, including those not listed. */
    total: reasons.length,
  }));

export type EventView = NonNullable<ReturnType<typeof explainEvent>>;

/**
 * Returns an event with its provenance and its effects on beliefs, or undefined if this nara does
 * not have the event.
 */
export function explainEvent(id: string, nara: ExplanationDeps) {
  const event = nara.ledger.get(id) ?? nara.ignoredEvents.get(id);
  if (event === undefined) return undefined;
  return {
    ...recallEvent(event, nara),
    /** The nara that signed the event. Undefined for an unsigned event or a checkpoint. */
    author: isSigned(event) ? event.emitter : undefined,
    /** For an unsigned event, the naras that relayed it and vouch for it. */
    vouchers: nara.ledger.trustOf(id)?.vouchers ?? [],
    /** The beliefs about the event's actor and target that depend on the event. */
    effects: [...new Set([actorOf(event), targetOf(event)])].flatMap((about) =>
      explain(about, nara).flatMap(({ belief, reasons }) => {
        const reason = reasons.find((candidate) => candidate.event.id === id);
        return reason === undefined ? [] : { about, belief, value: reason.value };
      }),
    ),
    cloutHalfLifeS: nara.projections.clout.halfLifeS,
    /** The event's JSON in wire format. */
    source: encodeSyncEvent(event),
  };
}

const explain = (name: string, nara: ExplanationDeps): readonly Explained[] => [
  ...explainLife(name, nara.lives.inputOf(name), nara),
  explainClout(name, nara),
];

const beliefSelectors: Record<Exclude<Belief, "clout">, (life: Life) => number> = {
  online: ({ online }) => Number(online === "ONLINE"),
  "start-time": ({ startTimeS }) => startTimeS,
  restarts: ({ restarts }) => restarts,
  "last-restart": ({ lastRestartS }) => lastRestartS,
  uptime: ({ totalUptimeS }) => totalUptimeS,
};

/** Returns the latest summary in the input, with its source and the evidence after it. */
function latestSummary({ summary, evidence, context }: LifeInput) {
  const index = evidence.findLastIndex((item) => !isLivenessEvidence(item));
  const [item, later] = [evidence[index], evidence.slice(index + 1)];
  if (item?.kind === "bootstrapPeers") return { source: item.kind, summary: item.summary, later };
  if (summary.lastSeenMs > 0) return { source: "own", summary, later } as const;
  // Reports are the only source for the time before the first evidence.
  const reports = context.reports?.filter(({ atMs }) => atMs < (later[0]?.atMs ?? Infinity)) ?? [];
  const nowMs = reports.at(-1)?.atMs ?? 0;
  const past = foldLife(summary, [], { ...context, reports, nowMs }).summary;
  return { source: reports.length > 0 ? "reports" : "own", summary: past, later } as const;
}

/**
 * Explains each part of a life: starts from the latest summary, and lists each later event that
 * changed the value.
 */
function explainLife(
  name: string,
  input: LifeInput,
  { ledger }: ExplanationDeps,
): readonly Explained[] {
  const { source, summary, later: laterEvidence } = latestSummary(input);
  const earlierCount = input.evidence.length - laterEvidence.length;
  const lifeAfter = (count: number): Life => {
    const nowMs = laterEvidence[count - 1]?.atMs ?? summary.lastSeenMs;
    if (count === 0) return lifeFrom({ summary, uptimeMs: summary.uptimeMs });
    const evidence = input.evidence.slice(0, earlierCount + count);
    return lifeFrom(foldLife(input.summary, evidence, { ...input.context, nowMs }));
  };
  const summarised = newestFirst(ledger.about(name))
    .filter((event) => embedsKey(event) && msOf(event.tsNs) <= summary.lastSeenMs)
    .map((event) => ({ event, value: undefined }));
  const life = lifeFrom(foldInput(input));
  return Object.entries(beliefSelectors).map(([belief, select]) => {
    const later = laterEvidence.flatMap((item, index) => {
      const event = "id" in item ? ledger.get(item.id) : undefined;
      const value = select(lifeAfter(index + 1));
      return event === undefined || value === select(lifeAfter(index)) ? [] : { event, value };
    });
    const explainsValue = ({ event }: Reason, index: number): boolean =>
      belief === "online"
        ? index === 0 && later.length === 0
        : secondsOf(event.tsNs) === select(life);
    const hasSummary = summary.lastSeenMs > 0 || summary.startMs > 0;
    return {
      belief: belief as Belief,
      value: select(life),
      online: belief === "online" ? life.online : undefined,
      summary: hasSummary
        ? {
            source,
            value: select(lifeAfter(0)),
            untilMs: summary.lastSeenMs || input.context.nowMs,
          }
        : undefined,
      reasons: [...later.reverse(), ...summarised.filter(explainsValue)],
    };
  });
}

/** Returns the events behind the clout that this nara gives `name`, newest first. */
export function weighEvents(name: string, { clock, ledger, projections }: ExplanationDeps) {
  const nowS = secondsOf(clock.nowNs());
  const terms = newestFirst(ledger.about(name)).flatMap((event) => {
    const contribution = projections.clout.contributionOf(event, nowS);
    return contribution?.name === name ? { ...contribution, event } : [];
  });
  return applyLimits(terms, projections.clout.limitsOf(name));
}

function explainClout(name: string, nara: ExplanationDeps): Explained {
  const terms = weighEvents(name, nara);
  const reasons = terms.map(({ event, points }) => ({ event, value: points }));
  const value = sumPoints(terms);
  return { belief: "clout", value, online: undefined, summary: undefined, reasons };
}
