/**
 * Remembers on this device what the nara knew at the end of the last visit, so that the page can show
 * it without a connection and tell what happened since. Only one visit is stored, with limited size.
 */
import * as v from "valibot";
import { minAbsenceMs } from "../nara/base/limits.ts";
import { msOf, nsOfMs } from "../nara/base/nanoseconds.ts";
import type { Cancel, Clock } from "../nara/base/ports.ts";
import type { Identity } from "../nara/identity/identity.ts";
import type { Nara } from "../nara/nara.ts";
import type { AwayLine, AwayQuery } from "../nara/view/view.ts";
import { isConnected } from "./is-connected.ts";
import type { KeyValues } from "./key-values.ts";

export interface Visits {
  /**
   * Reads the last visit, and stores the present one after ten seconds. Then it stores it once a minute
   * and with each tease or piece of news about my nara, because a browser that closes leaves no time for that.
   */
  start(): void;
  stop(): void;
  /** Null if there was none. */
  last(): Promise<LastVisit | null>;
  /**
   * What happened while the pages were hidden, or between the last visit and this one. Null if there
   * was no visit, or if the person was only gone briefly.
   */
  whileAway(hidden: HiddenTime | null): Promise<readonly AwayLine[] | null>;
  /** The person has read what happened since the last visit. It is not told again. */
  markRead(): void;
}

export interface VisitsParts {
  readonly nara: Pick<Nara, "view" | "watch" | "recall" | "catchUp">;
  readonly identity: Pick<Identity, "id" | "name">;
  readonly values: KeyValues;
  readonly clock: Pick<Clock, "nowNs" | "after">;
}

const visitKey = "last visit";
/** Early, because many visits on a phone are short. */
const firstSaveMs = 10_000;
const saveIntervalMs = 60_000;
/** Neighbours say howdy within three seconds. Then they can be asked what happened. */
const catchUpAfterMs = 4000;
const maxNeighbours = 60;
const maxNews = 10;
const maxSeenIds = 20;

const text = v.string();
const neighbour = v.object({
  name: text,
  id: text,
  aura: v.object({ primary: text, secondary: text }),
  personality: v.object({ agreeableness: v.number(), sociability: v.number(), chill: v.number() }),
  isOnline: v.boolean(),
  /** Earlier versions did not store it. */
  trend: v.optional(text),
});
const lastVisit = v.object({
  /** Id of the nara that the person visited. */
  naraId: text,
  endedAtMs: v.number(),
  /** Those that were online come first. */
  neighbours: v.array(neighbour),
  /** The latest lines of the timeline, newest first. */
  news: v.array(v.object({ icon: text, text, atMs: v.number() })),
  /** The latest events of the timeline. Earlier versions did not store them. */
  seenIds: v.optional(v.array(text)),
});
export type LastVisit = v.InferOutput<typeof lastVisit>;

/** A time in which the person did not see the page, although it was open. */
export const hiddenTime = v.object({
  fromMs: v.number(),
  toMs: v.number(),
  /** The neighbours that the page showed before. */
  before: v.array(v.object({ name: text, isOnline: v.boolean() })),
});
export type HiddenTime = v.InferOutput<typeof hiddenTime>;

export function createVisits({ nara, identity, values, clock }: VisitsParts): Visits {
  let last: Promise<LastVisit | null> = Promise.resolve(null);
  let startedAtMs = 0;
  let isRead = false;
  let cancelSaving: Cancel = () => {};
  let cancelCatchUp: Cancel = () => {};
  let cancelWatching: Cancel = () => {};

  const read = async (): Promise<LastVisit | null> => {
    const stored = await values.get(visitKey).catch(() => undefined);
    const parsed = v.safeParse(lastVisit, stored);
    return parsed.success && parsed.output.naraId === identity.id ? parsed.output : null;
  };

  /** A nara without a connection knows less than at its last visit, which therefore stays stored. */
  const save = (): void => {
    const { neighbours, timeline } = nara.view();
    if (!isConnected(nara) || neighbours.length === 0) return;
    const known = neighbours.map(({ name, id, aura, personality, online, trend }) => ({
      name,
      id,
      aura,
      personality,
      isOnline: online === "ONLINE",
      trend,
    }));
    const visit: LastVisit = {
      naraId: identity.id,
      endedAtMs: msOf(clock.nowNs()),
      neighbours: known
        .sort((one, other) => Number(other.isOnline) - Number(one.isOnline))
        .slice(0, maxNeighbours),
      news: timeline
        .slice(-maxNews)
        .reverse()
        .map(({ icon, text, atMs }) => ({ icon, text, atMs })),
      seenIds: timeline.flatMap(({ id, isEvent }) => (isEvent ? id : [])).slice(-maxSeenIds),
    };
    // Without storage there is no summary at the next visit. Everything else works.
    values.set(visitKey, visit).catch(() => {});
  };

  const saveRegularly = (): void => {
    save();
    cancelSaving = clock.after(saveIntervalMs, saveRegularly);
  };

  const saveOnNews = (): Cancel =>
    nara.watch(({ timeline }) => {
      if (!timeline?.some(({ isMine, action }) => isMine || action === "tease")) return;
      // News that arrives together is stored once.
      cancelSaving();
      cancelSaving = clock.after(0, saveRegularly);
    });

  const sinceLastVisit = async (): Promise<Omit<AwayQuery, "myName"> | null> => {
    const visit = await last;
    if (visit === null || startedAtMs - visit.endedAtMs < minAbsenceMs) return null;
    const { endedAtMs, neighbours, seenIds = [] } = visit;
    return { fromMs: endedAtMs, toMs: startedAtMs, before: neighbours, seenIds };
  };

  const catchUp = async (): Promise<void> => {
    const absence = await sinceLastVisit();
    if (absence !== null) nara.catchUp(nsOfMs(absence.fromMs));
  };

  return {
    start() {
      startedAtMs = msOf(clock.nowNs());
      last = read();
      cancelSaving = clock.after(firstSaveMs, () => {
        saveRegularly();
        cancelWatching = saveOnNews();
      });
      cancelCatchUp = clock.after(catchUpAfterMs, () => void catchUp());
    },
    stop() {
      cancelSaving();
      cancelCatchUp();
      cancelWatching();
    },
    last: () => last,
    markRead() {
      isRead = true;
      // The page may be loaded again before the next regular time.
      save();
    },
    async whileAway(hidden) {
      const absence = hidden ?? (isRead ? null : await sinceLastVisit());
      return absence && nara.recall.whileAway({ myName: identity.name, ...absence });
    },
  };
}
