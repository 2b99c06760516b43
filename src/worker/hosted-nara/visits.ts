/**
 * Remembers on this device what the nara knew at the end of the last visit, so that the page can show
 * it without a connection, and the nara can fetch what happened since. Only one visit is stored, with limited size.
 */

import * as v from "valibot";
import { minAbsenceMs } from "../../nara/base/limits.ts";
import { msOf, nsOfMs } from "../../nara/base/nanoseconds.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import type { Nara } from "../../nara/nara.ts";
import { ownCloutView } from "../../nara/services/own-clout/own-clout-view.ts";
import { isPersonal } from "../../nara/view/view-parts.ts";
import type { KeyValues } from "../storage/database.ts";

export interface VisitsParts {
  readonly nara: Pick<Nara, "view" | "watch" | "catchUp">;
  readonly identity: Pick<Identity, "id">;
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

const text = v.string();
const neighbour = v.object({
  name: text,
  id: text,
  aura: v.object({ primary: text, secondary: text }),
  personality: v.object({ agreeableness: v.number(), sociability: v.number(), chill: v.number() }),
  isOnline: v.boolean(),
});
/** A tease, a wave or a stamp, as a line of the timeline. */
const line = v.object({
  id: text,
  kind: v.literal("social"),
  atMs: v.number(),
  icon: text,
  text,
  detail: text,
  about: text,
  signed: v.boolean(),
  isEvent: v.boolean(),
  isMine: v.boolean(),
  action: text,
  actor: text,
  target: text,
  isOwnIdea: v.exactOptional(v.boolean()),
});
const lastVisit = v.object({
  /** Id of the nara that the person visited. */
  naraId: text,
  endedAtMs: v.number(),
  /** Those that were online come first. */
  neighbours: v.array(neighbour),
  /** The latest ones in which my nara took part, oldest first. Earlier versions stored other lines. */
  news: v.fallback(v.array(line), []),
});
export type LastVisit = v.InferOutput<typeof lastVisit>;

export type Visits = ReturnType<typeof createVisits>;

export function createVisits({ nara, identity, values, clock }: VisitsParts) {
  let last: Promise<LastVisit | null> = Promise.resolve(null);
  let startedAtMs = 0;
  let earlierNews: LastVisit["news"] = [];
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
    // The guides also tell of absent strangers, which have no looks.
    const met = neighbours.filter(({ online, aura }) => online === "ONLINE" || aura.primary !== "");
    const known = met.map(({ name, id, aura, personality, online }) => ({
      name,
      id,
      aura,
      personality,
      isOnline: online === "ONLINE",
    }));
    const lines = [...earlierNews, ...timeline.filter(isPersonal).filter((one) => v.is(line, one))];
    const visit: LastVisit = {
      naraId: identity.id,
      endedAtMs: msOf(clock.nowNs()),
      neighbours: known
        .sort((one, other) => Number(other.isOnline) - Number(one.isOnline))
        .slice(0, maxNeighbours),
      news: [...new Map(lines.map((one) => [one.id, one])).values()]
        .sort((one, other) => one.atMs - other.atMs)
        .slice(-maxNews),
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
      if (!timeline?.some(({ isMine }) => isMine)) return;
      // News that arrives together is stored once.
      cancelSaving();
      cancelSaving = clock.after(0, saveRegularly);
    });

  const catchUp = async (): Promise<void> => {
    const visit = await last;
    if (visit === null || startedAtMs - visit.endedAtMs < minAbsenceMs) return;
    nara.catchUp(nsOfMs(visit.endedAtMs));
  };

  return {
    /**
     * Reads the last visit, and stores the present one after ten seconds. Then it stores it once a minute
     * and with each piece of news about my nara, because a browser that closes leaves no time for that.
     */
    start(): void {
      startedAtMs = msOf(clock.nowNs());
      last = read();
      void last.then((visit) => {
        earlierNews = visit?.news ?? [];
      });
      cancelSaving = clock.after(firstSaveMs, () => {
        saveRegularly();
        cancelWatching = saveOnNews();
      });
      cancelCatchUp = clock.after(catchUpAfterMs, () => void catchUp());
    },
    stop(): void {
      cancelSaving();
      cancelCatchUp();
      cancelWatching();
    },
    /** Null if there was none. */
    last: (): Promise<LastVisit | null> => last,
  };
}

/** Whether the nara can reach others, over the plaza or the mesh. */
export const isConnected = (nara: Pick<Nara, "view">): boolean => {
  const { plaza, mesh } = nara.view();
  return plaza.state === "open" || (mesh.address !== "" && mesh.trouble === "");
};

export interface LastCloutParts {
  readonly nara: Pick<Nara, "followClout" | "watch">;
  readonly identity: Pick<Identity, "id">;
  readonly values: KeyValues;
}

/**
 * Gives the stored clout to a nara that has started, so that the page can show it until neighbours have
 * answered, and stores each change. Works without storage too.
 */
export async function keepClout({ nara, identity, values }: LastCloutParts): Promise<void> {
  const key = `clout of ${identity.id}`;
  const stored = v.safeParse(ownCloutView, await values.get(key).catch(() => undefined));
  nara.watch(({ clout }) => {
    if (clout?.isCurrent) values.set(key, clout).catch(() => {});
  });
  nara.followClout(stored.success ? stored.output : undefined);
}
