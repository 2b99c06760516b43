/** Explains an event with the beliefs that follow from it, and a belief with the events behind it. */
import { msOf, nsOfMs, secondsOf } from "../../base/nanoseconds.ts";
import {
  actorOf,
  bringsKey,
  encodeSyncEvent,
  isSigned,
  newestFirst,
  type SyncEvent,
  targetOf,
} from "../../events/sync-event.ts";
import type { OnlineState } from "../../identity/looks.ts";
import { foldLife, provenOnlineMs, unknownLife } from "../../life/fold.ts";
import { foldInput, type Life, type LifeInput, type Lives, lifeFrom } from "../../life/lives.ts";
import { pastFromReports } from "../../life/past.ts";
import { reportedUptime, reportsAbout } from "../../life/reports.ts";
import type { ReaderDeps } from "../../runtime/service.ts";
import type { Intake } from "../../trust/intake.ts";
import { entryOf } from "./event-entries.ts";

type ExplanationDeps = ReaderDeps<
  "clock" | "ignoredTeases" | "ledger" | "lives" | "projections" | "texts"
> & { readonly intake: Pick<Intake, "arrivalOf"> };

/** The beliefs about a nara that can be explained. */
export type Belief = "online" | "start-time" | "restarts" | "last-restart" | "uptime" | "clout";

interface Explained {
  readonly belief: Belief;
  /**
   * Unix seconds for times, seconds for uptime, points for clout, a count for restarts; 0 if it is
   * unknown. For "online", 1 means online.
   */
  readonly value: number;
  /** For "online", the state. "" for all other beliefs. */
  readonly online: OnlineState;
  /** The value before the latest events, and who says so. Undefined for clout, and if nobody knows the past. */
  readonly summary:
    | {
        readonly source: "own" | "guides" | "reports";
        readonly value: number;
        readonly untilMs: number;
      }
    | undefined;
  /** The newest first. */
  readonly reasons: readonly Reason[];
}

interface Reason {
  readonly event: SyncEvent;
  /** The points of clout that it adds, or the figure of the life after it. Undefined if the summary contains it. */
  readonly value: number | undefined;
}

/** Largest number of events that a page gets for one belief. */
export const maxReasonsShown = 60;

export type BeliefView = ReturnType<typeof explainBeliefs>[number];
export type ReasonView = BeliefView["reasons"][number];

/**
 * What the nara believes about another one, with the events behind each belief.
 *
 * @param agoMs 0 for the present. Otherwise what the events until so long ago say, as far as it remembers them
 */
export const explainBeliefs = (name: string, agoMs: number, nara: ExplanationDeps) =>
  explain(name, agoMs, nara).map(({ reasons, ...belief }) => ({
    ...belief,
    reasons: reasons
      .slice(0, maxReasonsShown)
      .map(({ event, value }) => ({ ...entryOf(event, nara), value })),
    /** Number of events behind it, also those that are not shown. */
    total: reasons.length,
  }));

export type EventView = NonNullable<ReturnType<typeof explainEvent>>;
export type ShownArrival = NonNullable<EventView["arrival"]>;

/** One event, and everything that the nara knows about it. Undefined if it does not remember the event. */
export function explainEvent(id: string, nara: ExplanationDeps) {
  const event = nara.ledger.get(id) ?? nara.ignoredTeases.get(id);
  if (event === undefined) return undefined;
  return {
    ...entryOf(event, nara),
    /** The nara that signed it; "" if it is unsigned, or a checkpoint. */
    author: isSigned(event) ? event.emitter : "",
    /** Naras that vouch for an unsigned event. */
    vouchers: nara.ledger.trustOf(id)?.vouchers ?? [],
    /** How it arrived. Undefined if the nara has forgotten that. */
    arrival:
      event.emitter === nara.me.name ? ({ path: "own" } as const) : nara.intake.arrivalOf(id),
    /** The beliefs about its actor and its target that are based on it. */
    effects: [...new Set([actorOf(event), targetOf(event)])].flatMap((about) =>
      explain(about, 0, nara).flatMap(({ belief, reasons }) => {
        const reason = reasons.find((candidate) => candidate.event.id === id);
        return reason === undefined ? [] : { about, belief, value: reason.value };
      }),
    ),
    /** JSON, as naras send it. */
    source: encodeSyncEvent(event),
  };
}

function explain(name: string, agoMs: number, nara: ExplanationDeps): readonly Explained[] {
  const atMs = msOf(nara.clock.nowNs()) - agoMs;
  const input = agoMs === 0 ? nara.lives.inputOf(name) : earlierInput(name, atMs, nara.lives);
  return [...explainLife(name, input, nara), explainClout(name, atMs, nara)];
}

const figureOf: Record<Exclude<Belief, "clout">, (life: Life) => number> = {
  online: ({ online }) => Number(online === "ONLINE"),
  "start-time": ({ startTimeS }) => startTimeS,
  restarts: ({ restarts }) => restarts,
  "last-restart": ({ lastRestartS }) => lastRestartS,
  uptime: ({ totalUptimeS }) => totalUptimeS,
};

/** The life of an earlier time is not kept, so reports are its only witness. */
function earlierInput(name: string, nowMs: number, lives: Lives): LifeInput {
  const events = lives.believedEventsAbout(name).filter(({ tsNs }) => msOf(tsNs) < nowMs);
  const isStillRunning = reportedUptime(reportsAbout(name, events)).isUp;
  const unwatched = { name, known: unknownLife, untilMs: nowMs, isStillRunning };
  const summary = pastFromReports(unwatched, events);
  return {
    summary: unknownLife,
    evidence: [{ kind: "reports", atMs: summary.lastSeenMs, summary }],
    time: { nowMs, gaps: [], patienceMs: provenOnlineMs },
  };
}

/** Begins with the latest summary, and lists each later event that has changed the figure. */
function explainLife(
  name: string,
  input: LifeInput,
  { ledger }: ExplanationDeps,
): readonly Explained[] {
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
}

function explainClout(
  name: string,
  atMs: number,
  { ledger, projections }: ExplanationDeps,
): Explained {
  const reasons = newestFirst(ledger.about(name))
    .filter(({ tsNs }) => tsNs <= nsOfMs(atMs + 1))
    .flatMap((event) => {
      const contribution = projections.clout.contributionOf(event, Math.floor(atMs / 1000));
      return contribution?.name === name ? { event, value: contribution.points } : [];
    });
  const value = reasons.reduce((sum, reason) => sum + reason.value, 0);
  return { belief: "clout", value, online: "", summary: undefined, reasons };
}
