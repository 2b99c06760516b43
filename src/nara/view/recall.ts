/**
 * Answers a page's questions about the memory of a nara: all remembered events, page by page; what
 * the nara believes about another one, with the events behind it; and how much it remembers and has
 * forgotten.
 */

import { msOf, nsOfMs, secondsOf } from "../base/nanoseconds.ts";
import type { EventDescription } from "../events/event-kind.ts";
import type { EventKindName } from "../events/event-kinds.ts";
import { isEvidence, isNotice, socialAction } from "../events/social.ts";
import {
  actorOf,
  describeEvent,
  encodeSyncEvent,
  isSigned,
  type SyncEvent,
  targetOf,
} from "../events/sync-event.ts";
import type { MemoryMode } from "../identity/memory-mode.ts";
import type { Ledger } from "../ledger/ledger-types.ts";
import type { Projections } from "../projections/projections.ts";
import type { Belief, Reason } from "../projections/reasons.ts";
import type { Texts } from "../texts/texts.ts";
import type { IgnoredTeases } from "../trust/ignored-teases.ts";
import type { IntakeSource } from "../trust/judgement.ts";
import type { Details, DetailsParts } from "./details.ts";
import {
  type AwayLine,
  type AwayQuery,
  type BeliefView,
  type EventEffect,
  type EventView,
  type MemoryOfKind,
  type MemoryPage,
  type MemoryQuery,
  type MemoryView,
  maxReasonsShown,
  type ReasonView,
  type TimelineEntry,
} from "./view.ts";

export interface Recall {
  page(query: MemoryQuery): MemoryPage;
  /** What happened between two visits of a person, in a few lines. Its code is loaded on first use. */
  whileAway(query: AwayQuery): Promise<readonly AwayLine[]>;
  /** Undefined if the nara does not remember it. */
  event(id: string): EventView | undefined;
  /**
   * What the nara believes about another one, with the events behind each belief.
   *
   * @param agoMs 0 for the present. Otherwise what it believed so long ago, as far as it remembers
   */
  beliefs(name: string, agoMs: number): readonly BeliefView[];
  /** Their code is loaded on first use, because a nara does not need it to start. */
  details(): Promise<Details>;
  memory(mode: MemoryMode): MemoryView;
}

export interface RecallParts extends Omit<DetailsParts, "ledger"> {
  readonly ledger: Remembered;
  readonly projections: Projections;
  /** See `pastProjections`. */
  projectionsAt(name: string, atNs: bigint): Projections;
  arrivalOf(id: string): IntakeSource | undefined;
  readonly ignoredTeases: Pick<IgnoredTeases, "get" | "all">;
}

type Remembered = Pick<
  Ledger,
  | "about"
  | "capacity"
  | "count"
  | "countNaming"
  | "countsByKind"
  | "forgotten"
  | "get"
  | "newest"
  | "ofKind"
  | "targeting"
  | "trustOf"
  | "vouchedCount"
>;

/** Largest number of lines in one page. It is limited, because a page is sent in one message. */
const maxLines = 500;
/** The newest events of the time in which a person was away. Older ones are not summed up. */
const maxEventsWhileAway = 5000;
/**
 * The newest events whose texts are searched: all of a short memory. The nara does nothing else
 * meanwhile. A search in 50 000 events took 0.7 s on a busy machine with two cores.
 */
const maxSearched = 20_000;

export function createRecall(parts: RecallParts): Recall {
  const { clock, ledger, projections, ignoredTeases, texts } = parts;
  const entryOf = (event: SyncEvent): TimelineEntry => ({
    ...descriptionOf(event, texts()),
    ...lineOf(event, parts.myName),
    id: event.id,
    atMs: msOf(event.tsNs),
    signed: ledger.trustOf(event.id)?.tier !== "vouched",
  });

  const currentValue = (
    name: string,
    belief: Belief,
    projections: Projections,
    nowNs: bigint,
  ): number => {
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
  };

  const viewOf = ({ id, status, reporter, value }: Reason): readonly ReasonView[] => {
    const event = ledger.get(id);
    return event === undefined ? [] : [{ ...entryOf(event), status, reporter, value }];
  };

  return {
    page({ kinds, name, words, cursor, limit }) {
      const start = readCursor(cursor);
      const isWanted = ofKinds(kinds);
      const found = words === "" ? undefined : idsWith(words, ledger, texts());
      const fits = (event: SyncEvent): boolean =>
        isWanted(event) && (found === undefined || found.has(event.id));
      const named = name === "" ? undefined : (other: string) => other.includes(name);
      const total =
        named === undefined && found === undefined
          ? countOf(ledger, kinds)
          : ledger.countNaming(named ?? (() => true), fits);
      const lines = Math.max(1, Math.min(limit, maxLines));
      const skipped = start?.sent ?? 0;
      const most = Math.min(skipped + lines + 1, total);
      const rest = ledger.newest(most, fits, { upToNs: start?.tsNs, named }).slice(skipped);
      const sent = rest.slice(0, lines);
      return {
        entries: sent.map(entryOf),
        cursor: rest.length > lines ? cursorAfter(sent, start) : "",
        total,
      };
    },
    async whileAway({ fromMs, toMs, ...query }) {
      const { whileAway } = await import("./while-away.ts");
      const fromNs = nsOfMs(fromMs);
      const upToNs = nsOfMs(toMs);
      const remembered = ledger.newest(
        maxEventsWhileAway,
        ({ kind, tsNs }) => kind !== "ping" && tsNs > fromNs,
        { upToNs },
      );
      const ignored = ignoredTeases.all().filter(({ tsNs }) => tsNs > fromNs && tsNs <= upToNs);
      const events = [...remembered, ...ignored].sort((one, other) =>
        Number(other.tsNs - one.tsNs),
      );
      const isOnline = (name: string): boolean =>
        projections.online.statusOf(name, clock.nowNs()) === "ONLINE";
      return whileAway({ ...query, events, isOnline }, texts());
    },
    event(id) {
      const event = ledger.get(id) ?? ignoredTeases.get(id);
      if (event === undefined) return undefined;
      const isOwn = event.emitter === parts.myName;
      return {
        ...entryOf(event),
        author: isSigned(event) ? event.emitter : "",
        vouchers: ledger.trustOf(id)?.vouchers ?? [],
        arrival: isOwn ? { path: "own" } : parts.arrivalOf(id),
        effects: effectsOf(event, projections),
        source: encodeSyncEvent(event),
      };
    },
    beliefs(name, agoMs) {
      const nowNs = clock.nowNs() - nsOfMs(agoMs);
      const known = agoMs === 0 ? projections : parts.projectionsAt(name, nowNs);
      return everyBelief.map((belief) => {
        const reasons = known.why(name, belief);
        return {
          belief,
          value: currentValue(name, belief, known, nowNs),
          online: belief === "online" ? known.online.statusOf(name, nowNs) : "",
          reasons: reasons.slice(0, maxReasonsShown).flatMap(viewOf),
          total: reasons.length,
        };
      });
    },
    details: async () => (await import("./details.ts")).createDetails(parts),
    memory: (mode) => ({
      mode,
      capacity: ledger.capacity,
      held: ledger.count(),
      hearsay: ledger.vouchedCount(),
      kinds: kindsIn(ledger),
    }),
  };
}

/** The icon and the words of an event in the timeline. */
export const descriptionOf = (event: SyncEvent, texts: Texts): EventDescription =>
  event.kind === "social" && isEvidence(event.payload)
    ? { icon: "🕯️", ...texts.events.stillHere(event.payload.actor) }
    : describeEvent(event, texts);

/** A timeline entry without its icon and words. */
export function lineOf(
  event: SyncEvent,
  myName: string,
): Omit<TimelineEntry, "id" | "atMs" | "signed" | keyof EventDescription> {
  const [actor, target] = [actorOf(event), targetOf(event)];
  const about = isReport(event) ? target : actor || target;
  return {
    kind: event.kind,
    about,
    actor,
    target,
    action: actionOf(event),
    ...(event.kind === "checkpoint" && { uptimeS: Number(event.payload.observation.total_uptime) }),
    isEvent: true,
    // What my nara noticed about another one is not about my nara.
    isMine: about === myName || target === myName,
  };
}

/** What happened exactly, for kinds that tell different things. */
function actionOf({ kind, payload }: SyncEvent): string {
  if (kind === "social") return socialAction(payload);
  if (kind !== "observation") return "";
  return payload.type === "status-change" ? payload.online_state : payload.type;
}

/** Whether the event tells what its author noticed about another nara. */
export const isReport = (event: SyncEvent): boolean =>
  event.kind === "observation" || (event.kind === "social" && isNotice(event.payload));

const everyBelief: readonly Belief[] = [
  "online",
  "start-time",
  "restarts",
  "last-restart",
  "uptime",
  "clout",
];

/** The beliefs about the actor and the target that are based on an event. */
const effectsOf = (event: SyncEvent, projections: Projections): readonly EventEffect[] =>
  [...new Set([actorOf(event), targetOf(event)])]
    .filter((name) => name !== "")
    .flatMap((about) =>
      everyBelief.flatMap((belief) =>
        projections
          .why(about, belief)
          .filter(({ id }) => id === event.id)
          .slice(0, 1)
          .map(({ status, value }) => ({ about, belief, status, value })),
      ),
    );

/** The ids of the events whose text contains these words. */
function idsWith(words: string, ledger: Remembered, texts: Texts): ReadonlySet<string> {
  const wanted = words.toLowerCase();
  return new Set(
    ledger
      .newest(maxSearched)
      .filter((event) => {
        const { text, detail } = descriptionOf(event, texts);
        return `${text} ${detail}`.toLowerCase().includes(wanted);
      })
      .map(({ id }) => id),
  );
}

/**
 * The end of a page: the time of its last event, and how many matching events with this time were
 * sent already.
 */
interface Cursor {
  readonly tsNs: bigint;
  readonly sent: number;
}

function readCursor(text: string): Cursor | undefined {
  const parts = /^(-?\d{1,19})\+(\d{1,9})$/.exec(text);
  if (parts === null) return undefined;
  return { tsNs: BigInt(parts[1] ?? 0), sent: Number(parts[2]) };
}

function cursorAfter(sent: readonly SyncEvent[], start: Cursor | undefined): string {
  const tsNs = sent.at(-1)?.tsNs ?? 0n;
  const withSameTime = sent.filter((event) => event.tsNs === tsNs).length;
  const before = start?.tsNs === tsNs ? start.sent : 0;
  return `${tsNs}+${before + withSameTime}`;
}

function ofKinds(kinds: readonly string[]): (event: SyncEvent) => boolean {
  const wanted = new Set(kinds);
  return wanted.size === 0 ? () => true : ({ kind }) => wanted.has(kind);
}

function countOf(ledger: Remembered, kinds: readonly string[]): number {
  if (kinds.length === 0) return ledger.count();
  const held: ReadonlyMap<string, number> = ledger.countsByKind();
  return [...new Set(kinds)].reduce((sum, kind) => sum + (held.get(kind) ?? 0), 0);
}

/** Nothing is lost if a newer or better proven event says the same. */
const isReplaced = (reason: string): boolean =>
  reason === "ping_retention" || reason === "replaced";

function kindsIn(ledger: Remembered): readonly MemoryOfKind[] {
  const held = ledger.countsByKind();
  return Object.entries(ledger.forgotten())
    .map(([kind, reasons]) => ({
      kind: kind as EventKindName,
      held: held.get(kind as EventKindName) ?? 0,
      forgotten: Object.fromEntries(
        Object.entries(reasons).filter(([reason, count]) => count > 0 && !isReplaced(reason)),
      ) as MemoryOfKind["forgotten"],
    }))
    .filter((of) => of.held > 0 || Object.keys(of.forgotten).length > 0)
    .sort((one, other) => (one.kind < other.kind ? -1 : 1));
}
