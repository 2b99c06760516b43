/**
 * The clout that a nara gives itself, as its user sees it, and its place among the others
 * (docs/explanation/layout.md, Clout).
 *
 * The projection counts the events that are in the ledger at this moment. After a start there are none,
 * and the reports about one postcard arrive over minutes. So the number for the person follows the
 * projection only when the nara has asked its neighbours (services/history).
 *
 * | state | the view has | ends when |
 * |---|---|---|
 * | off | nothing | the host calls `follow`. Residents have no person, and stay off |
 * | alone | the last value, marked | a neighbour is online |
 * | fetching | the last value, marked | a neighbour has answered |
 * | following | the present value | never. A newborn begins here |
 */

import * as v from "valibot";
import { msOf, secondsOf } from "../../base/nanoseconds.ts";
import { accept } from "../../base/outcome.ts";
import { waitAtMost } from "../../base/retry.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import { isOnline } from "../../neighbours/neighbour.ts";
import { builtInService } from "../../runtime/service.ts";
import { command } from "../../runtime/service-api.ts";
import { historyService } from "../history/history.ts";
import { maxAnswerDelayMs } from "../presence/howdy-responder.ts";
import { presenceService } from "../presence/presence.ts";
import {
  cloutLadder,
  cloutOrder,
  createGuideOpinions,
  guessOpinion,
  tenthsOf,
} from "./clout-ladder.ts";

/** Neighbours that are offered an own event, until one stores it. Personalities ignore some events. */
const maxOffers = 4;
/** The journey of a postcard takes less time than this. */
const newsSpanNs = 600_000_000_000n;
/** After this time, the carriers of a postcard have heard that it is home, and have reported it. */
const reportsReadyMs = 1500;
/** The longest wait for the responses about news. Later ones count when they arrive. */
const answersMs = 3000;
/** Events that arrive within this time change the view once. */
const updatePauseMs = 500;
/** Events that are kept to explain the next change. */
const maxNews = 1000;
/** Clout fades all the time. Without an event, the view changes only by so many points at once. */
const minFading = 0.5;

export const ownCloutService = builtInService({
  name: "own-clout",
  needs: { presence: presenceService, history: historyService },
  // The service collects changes itself.
  viewIntervalMs: 0,
  setup(nara, { presence, history }) {
    const { me, clock, projections } = nara;
    const nowS = (): number => secondsOf(clock.nowNs());
    const pointsNow = (): number => projections.clout.scoreOf(me.name, nowS());
    let state: "off" | "alone" | "fetching" | "following" = "off";
    let view: OwnCloutView | null = null;
    /** The events about this nara's clout that the view does not count yet. */
    let news: SyncEvent[] = [];
    let isUpdatePlanned = false;
    let openExchanges = 0;
    const startedAtNs = clock.nowNs();

    const orderWith = (points: number) =>
      cloutOrder(
        { name: me.name, points },
        presence.neighbours(),
        projections.clout.scores(nowS()),
      );

    const order = () => orderWith(view?.points ?? pointsNow());
    const askGuidesAmong = createGuideOpinions(nara);

    const countNews = (): Pick<OwnCloutView, "points" | "countedAtMs" | "gain"> => {
      const [points, countedAtMs] = [pointsNow(), msOf(clock.nowNs())];
      const causes = news.splice(0).map((event) => ({
        cause: causeOf(event),
        points: projections.clout.contributionOf(event, nowS())?.points ?? 0,
      }));
      if (view === null) return { points, countedAtMs };
      const isNoticeable = causes.length > 0 || Math.abs(points - view.points) >= minFading;
      if (!isNoticeable) return view;
      const difference = (tenthsOf(points) - tenthsOf(view.points)) / 10;
      const gain = latestGain(view.gain, { points: difference, atMs: countedAtMs }, causes);
      return { points, countedAtMs, gain: tenthsOf(points) > 0 ? gain : undefined };
    };

    const update = (): void => {
      const { points, countedAtMs, gain } = countNews();
      const ladder = orderWith(points);
      const place = ladder.find(({ name }) => name === me.name)?.place ?? 0;
      const next = { points, countedAtMs, gain, place, naras: ladder.length, isCurrent: true };
      if (JSON.stringify(next) === JSON.stringify(view)) return;
      view = next;
      nara.viewChanged();
    };

    const updateSoon = (): void => {
      if (state !== "following" || isUpdatePlanned) return;
      isUpdatePlanned = true;
      nara.after(updatePauseMs, () => {
        isUpdatePlanned = false;
        if (openExchanges === 0) update();
      });
    };

    /**
     * Fetches what neighbours have reported about something that this nara has just done. Then it makes sure
     * that a neighbour has the nara's own event too, because the page may close before the next zine.
     */
    const exchangeNews = async (ownEvent: SyncEvent): Promise<void> => {
      await history.fetchCloutNews(ownEvent.tsNs - newsSpanNs);
      for (const name of history.rankPeers().slice(0, maxOffers)) {
        const sent = await nara.mesh.client.sendEvent(name, ownEvent);
        if (sent.ok && sent.value) return;
      }
    };

    /** The view waits for the reports about an own event, so that it changes only once. */
    const exchangeSoon = (ownEvent: SyncEvent): void => {
      openExchanges += 1;
      nara.after(reportsReadyMs, async () => {
        await waitAtMost(nara, answersMs, exchangeNews(ownEvent));
        openExchanges -= 1;
        updateSoon();
      });
    };

    const beginFollowing = (): void => {
      state = "following";
      // The last value has counted the older events already.
      news = news.filter(({ tsNs }) => msOf(tsNs) > (view?.countedAtMs ?? 0));
      update();
    };

    const neighbourChanged = (): void => {
      updateSoon();
      if (state !== "alone" || !presence.neighbours().some(isOnline)) return;
      state = "fetching";
      // By then the other neighbours have said howdy too.
      nara.after(maxAnswerDelayMs, async () => {
        await history.fetchOwnClout();
        if (state === "fetching") beginFollowing();
      });
    };

    presence.onNeighbourChange(neighbourChanged);
    const stopReading = nara.ledger.onAdd(({ event }) => {
      if (state === "off") return;
      const contribution = projections.clout.contributionOf(event, nowS());
      if (contribution === undefined) return;
      updateSoon();
      if (contribution.name !== me.name) return;
      if (news.length < maxNews) news.push(event);
      if (event.emitter === me.name && event.tsNs >= startedAtNs) exchangeSoon(event);
    });

    return {
      /** Begins to keep the view up to date. @param last the last view of an earlier run, if the host has one */
      follow(last: OwnCloutView | undefined): void {
        state = "alone";
        view = last === undefined ? null : { ...last, isCurrent: false };
        if (view === null && nara.identity.isNewborn) beginFollowing();
        nara.viewChanged();
        neighbourChanged();
      },
      /** The clout that this nara gives itself; null while it is unknown. */
      views: { clout: () => view },
      commands: {
        describeClout: command({
          takes: [],
          sends: false,
          async run() {
            const online = presence.neighbours().filter(isOnline);
            const answers = await askGuidesAmong(online.map(({ name }) => name));
            return accept(cloutLadder(order(), answers, nara));
          },
        }),
      },
      /** All naras by their clout. This nara has the points of the view. */
      order,
      /** The clout that another nara gives this one: its answer, or a guess; 0 if that is unknown. */
      async opinionOf(name: string): Promise<number> {
        const answers = await askGuidesAmong([name]);
        const personality = presence.neighbour(name)?.status.personality;
        return answers.get(name) ?? (personality && guessOpinion(personality, nara)) ?? 0;
      },
      stop() {
        state = "off";
        stopReading();
      },
    };
  },
});

/** `news` stands for events of other kinds, and for old ones that the nara has only just received. */
const cloutCauses = ["postcard", "tease", "kept-note", "news"] as const;
type CloutCause = (typeof cloutCauses)[number];

const cloutGain = v.object({
  /** Always positive. */
  points: v.number(),
  cause: v.picklist(cloutCauses),
  atMs: v.number(),
});
type CloutGain = v.InferOutput<typeof cloutGain>;

/** A host stores it until the next start. */
export const ownCloutView = v.object({
  points: v.number(),
  countedAtMs: v.number(),
  /** From 1; 0 without clout. */
  place: v.number(),
  /** The number of naras on the ladder. */
  naras: v.number(),
  /** The latest gain. Undefined before the first one, and when no clout is left. */
  gain: v.optional(cloutGain),
  /** False if all this is from the last visit, because no neighbour has answered yet. */
  isCurrent: v.boolean(),
});
export type OwnCloutView = Readonly<v.InferOutput<typeof ownCloutView>>;

const causesByReason: ReadonlyMap<string, CloutCause> = new Map([
  ["journey-pass", "postcard"],
  ["journey-complete", "postcard"],
  ["stash-stored", "kept-note"],
]);

const causeOf = ({ kind, payload }: SyncEvent): CloutCause => {
  if (kind !== "social") return "news";
  return payload.type === "tease" ? "tease" : (causesByReason.get(payload.reason) ?? "news");
};

/** Gains with the same cause within this time are added up. */
const sameGainMs = 60_000;

/**
 * The latest gain after a change of clout, with the cause that explains most of it. A loss leaves it as it is.
 *
 * @param events what each new event has added
 */
function latestGain(
  before: CloutGain | undefined,
  { points, atMs }: Omit<CloutGain, "cause">,
  events: readonly Omit<CloutGain, "atMs">[],
): CloutGain | undefined {
  if (points <= 0) return before;
  const unexplained = events.reduce((rest, event) => rest - event.points, points);
  const isRounding = events.length > 0 && Math.abs(unexplained) <= 0.1;
  const sums = new Map<CloutCause, number>([["news", isRounding ? 0 : unexplained]]);
  for (const event of events) sums.set(event.cause, (sums.get(event.cause) ?? 0) + event.points);
  const [cause] = [...sums].reduce((largest, sum) => (sum[1] > largest[1] ? sum : largest));
  const isContinued = before?.cause === cause && atMs - before.atMs < sameGainMs;
  return { points: points + (isContinued ? before.points : 0), cause, atMs };
}
