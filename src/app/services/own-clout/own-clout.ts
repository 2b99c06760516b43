/**
 * Provides the `clout` view: the clout that this nara gives itself (docs/explanation/events.md,
 * Clout).
 * The clout projection counts only the events currently in the ledger, which is empty after a
 * start. To avoid showing too low a value, the view follows the projection only after the missed
 * events have been fetched from a neighbour (services/history).
 * | state | the view contains | ends when |
 * |---|---|---|
 * | off | nothing | `follow` is called. Residents have no user, and stay in this state |
 * | alone | the value from the previous run, marked as stale | a neighbour is online |
 * | fetching | the value from the previous run, marked as stale | a neighbour has responded |
 * | following | the current value | never. A newly created nara starts here |
 */

import * as v from "valibot";
import type { NaraName } from "../../../nara/base/authorship.ts";
import { detach } from "../../../nara/base/listeners.ts";
import { msOf, secondsOf } from "../../../nara/base/nanoseconds.ts";
import { err, ok } from "../../../nara/base/result.ts";
import { waitAtMost } from "../../../nara/base/retry.ts";
import type { SyncEvent } from "../../../nara/events/sync-event.ts";
import { isOnline } from "../../../nara/neighbours/neighbour.ts";
import { builtInService } from "../../../nara/runtime/service.ts";
import { command, query, shortText } from "../../../nara/runtime/service-api.ts";
import { historyService } from "../../../nara/services/history/history.ts";
import { presenceService } from "../../../nara/services/presence/presence.ts";
import { cloutCauses } from "./clout-reasons.ts";
import { createCloutReports } from "./clout-reports.ts";
import { cloutTrend, findTrend } from "./clout-trend.ts";
import {
  explainOpinion,
  giverOf,
  type OpinionGiver,
  opinionsOfMe,
  pointsFrom,
  summariseOpinion,
} from "./opinions.ts";

/**
 * After emitting an event that affects its clout, this nara sends the event to one neighbour after
 * another until a neighbour stores it. This is the maximum number of attempts.
 */
const maxOffers = 4;
/**
 * After emitting an event that affects its clout, this nara fetches related events from its
 * neighbours. This is how far back it looks: long enough for a postcard's whole journey.
 */
const lookBackNs = 600_000_000_000n;
/**
 * The delay before fetching related events. When a postcard returns, the naras that forwarded it
 * need this long to emit their own events about it.
 */
const cloutReportsReadyMs = 1500;
/** The timeout for fetching related events. Late responses still count when they arrive. */
const exchangeTimeoutMs = 3000;
/** Events that arrive within this time are coalesced into one view update. */
const updateDelayMs = 500;
/**
 * Clout decays continuously. Without a new event, the view changes only once the decay reaches this
 * many points.
 */
const minVisibleDecay = 0.1;
/** After a shorter absence, such as a reload, the visit goes on. */
const minAbsenceMs = 3_600_000;
/** The rows or the columns of one grid of opinions. */
export const gridNames = v.pipe(v.array(shortText), v.maxLength(32));

/** The clout that this nara gives one nara. */
export interface CloutScore {
  readonly name: NaraName;
  readonly points: number;
}

export const ownCloutService = builtInService({
  name: "own-clout",
  needs: { presence: presenceService, history: historyService },
  // No throttling, because the service coalesces changes itself.
  viewIntervalMs: 0,
  setup(nara, { presence, history }) {
    const { me, clock, projections } = nara;
    const nowS = (): number => secondsOf(clock.nowNs());
    let state: "off" | "alone" | "fetching" | "following" = "off";
    let view: OwnCloutView | null = null;
    let lastVisitMs: number | undefined;
    let isUpdateScheduled = false;
    let openExchanges = 0;
    const startedAtNs = clock.nowNs();

    const ownGiver = (selfCountedAtS?: number): OpinionGiver => ({
      name: me.name,
      personality: nara.personality,
      basis: "own",
      selfCountedAtS,
    });
    const pointsAt = (atS: number): number => pointsFrom(ownGiver(atS), me.name, nara) ?? 0;
    const pointsNow = (): number => pointsAt(nowS());

    /** Lists every nara that has any clout, and this nara with the view's points. */
    const listScores = (): readonly CloutScore[] =>
      [...new Map(projections.clout.scores(nowS())).set(me.name, view?.points ?? pointsNow())].map(
        ([name, points]) => ({ name, points }),
      );

    const cloutReports = createCloutReports(nara);
    /**
     * Returns the time of the view's count, in Unix seconds, if it still stands: no event about this
     * nara's clout has come or gone since, and the decay is not visible yet.
     */
    const validCountAtS = (): number | undefined => {
      if (view === null || Math.abs(pointsNow() - view.points) >= minVisibleDecay) return undefined;
      const atS = Math.floor(view.countedAtMs / 1000);
      return pointsAt(atS) === view.points ? atS : undefined;
    };
    /** Every query counts this nara's own clout as of the view's time, so all screens agree. */
    const giverNamed = (name: string): OpinionGiver => {
      if (name !== me.name) return giverOf(name, cloutReports.of(name), nara);
      return state === "alone" || state === "fetching"
        ? { name, personality: nara.personality, basis: "catching-up" }
        : ownGiver(validCountAtS());
    };
    const onlineNames = () =>
      presence
        .neighbours()
        .filter(isOnline)
        .map(({ name }) => name);

    const update = (): void => {
      const { points = 0, cause } = summariseOpinion(giverNamed(me.name), me.name, nara) ?? {};
      const countedAtMs =
        view === null || validCountAtS() === undefined ? msOf(clock.nowNs()) : view.countedAtMs;
      const count = { points, countedAtMs };
      // The trend changes only with the figure.
      const isCounted =
        view?.isCurrent && view.countedAtMs === countedAtMs && view.points === points;
      const trend = isCounted ? view?.trend : findTrend(count, lastVisitMs, nara);
      const next = { ...count, cause, trend, isCurrent: true };
      if (JSON.stringify(next) === JSON.stringify(view)) return;
      view = next;
      nara.viewChanged();
    };

    const updateSoon = (): void => {
      if (state !== "following" || isUpdateScheduled) return;
      isUpdateScheduled = true;
      nara.after(updateDelayMs, () => {
        isUpdateScheduled = false;
        if (openExchanges === 0) update();
      });
    };

    /**
     * Fetches the neighbours' events that relate to `ownEvent`. Then sends `ownEvent` to a
     * neighbour, because the user may close the page before the next zine goes out.
     */
    const exchangeEvents = async (ownEvent: SyncEvent): Promise<void> => {
      await history.fetchOwnNews(ownEvent.tsNs - lookBackNs);
      for (const name of history.rankPeers().slice(0, maxOffers)) {
        const sent = await nara.mesh.client.sendEvent(name, ownEvent);
        if (sent.ok && sent.value) return;
      }
    };

    /**
     * Schedules `exchangeEvents`, and holds back view updates until it ends, so that the value
     * changes only once.
     */
    const exchangeSoon = (ownEvent: SyncEvent): void => {
      openExchanges += 1;
      nara.after(cloutReportsReadyMs, async () => {
        await waitAtMost(nara, exchangeTimeoutMs, exchangeEvents(ownEvent));
        openExchanges -= 1;
        updateSoon();
      });
    };

    const beginFollowing = (): void => {
      state = "following";
      update();
    };

    const neighbourChanged = (): void => {
      updateSoon();
      if (state !== "alone" || !presence.neighbours().some(isOnline)) return;
      state = "fetching";
      const fetched = history.fetchOwnClout().then(() => state === "fetching" && beginFollowing());
      detach(fetched, nara.log);
    };

    presence.onNeighbourChange(neighbourChanged);
    const stopReading = nara.ledger.onAdd(({ event }) => {
      if (state === "off") return;
      const contribution = projections.clout.contributionOf(event, nowS());
      if (contribution === undefined) return;
      updateSoon();
      if (contribution.name !== me.name) return;
      if (event.emitter === me.name && event.tsNs >= startedAtNs) exchangeSoon(event);
    });

    return {
      /**
       * Starts updating the view. Called by the worker that runs a user's nara.
       * @param last The view from the previous run, if the worker stored one.
       */
      follow(last: OwnCloutView | undefined): void {
        state = "alone";
        view = last === undefined ? null : { ...last, isCurrent: false };
        lastVisitMs =
          last && msOf(clock.nowNs()) - last.countedAtMs >= minAbsenceMs
            ? last.countedAtMs
            : last?.trend?.change?.since.countedAtMs;
        if (view === null && nara.identity.isNewborn) beginFollowing();
        nara.viewChanged();
        neighbourChanged();
      },
      /** The clout that this nara gives itself, or null while it is unknown. */
      views: { clout: () => view },
      commands: {
        /** Returns the clout that this nara gives each nara, after fetching all that counts. */
        listClout: command({
          takes: [],
          sends: false,
          run: async () =>
            (await history.fetchAllClout()) ? ok(listScores()) : err({ code: "not-connected" }),
        }),
        /** Returns the clout that the online neighbours give this nara, highest first. */
        listOpinionsOfMe: command({
          takes: [],
          sends: false,
          async run() {
            await cloutReports.refresh(onlineNames());
            return ok(opinionsOfMe(onlineNames().map(giverNamed), nara));
          },
        }),
        /** Returns a row for each giver, with the clout that it gives each subject. */
        compareOpinions: command({
          takes: [gridNames, gridNames],
          sends: false,
          async run(givers: string[], subjects: string[]) {
            await cloutReports.refresh(givers);
            updateSoon();
            const rows = givers.map(giverNamed).map((giver) => ({
              name: giver.name,
              basis: giver.basis,
              points: subjects.map((subject) => pointsFrom(giver, subject, nara)),
            }));
            return ok({ subjects, rows });
          },
        }),
        /** Explains one cell of the latest `compareOpinions`. */
        explainOpinion: query([shortText, shortText], (giver: string, subject: string) =>
          explainOpinion(
            giverNamed(giver),
            subject,
            nara,
            [me, ...nara.mesh.bootstrapPeers()].map(({ name }) => giverNamed(name)),
          ),
        ),
      },
      /**
       * Fetches all that counts, and returns a nara's clout and the scores of all naras. They are
       * undefined if that fails: a page then knows its own clout, but only the latest of others.
       */
      async fetchCloutOf(name: string) {
        const hasAll = await history.fetchAllClout();
        const scores = state === "off" || state === "following" ? listScores() : undefined;
        const points = scores && (scores.find((score) => score.name === name)?.points ?? 0);
        return {
          points: hasAll || name === me.name ? points : undefined,
          scores: hasAll ? scores : undefined,
        };
      },
      /**
       * Returns the clout that the nara `name` gives this nara. Uses the value that `name` reports
       * if there is one, and otherwise an estimate, or 0.
       */
      async opinionOf(name: string): Promise<number> {
        await cloutReports.refresh([name]);
        return opinionsOfMe([giverNamed(name)], nara)[0]?.points ?? 0;
      },
      stop() {
        state = "off";
        stopReading();
      },
    };
  },
});

/**
 * The schema of the view. The worker persists the view, and passes it to `follow` after the next
 * start.
 */
export const ownCloutView = v.object({
  points: v.number(),
  countedAtMs: v.number(),
  /** The main reason for the points, if there is one. */
  cause: v.optional(v.picklist(cloutCauses)),
  trend: v.optional(cloutTrend),
  /** False while the values are from the previous run, because no neighbour has responded yet. */
  isCurrent: v.boolean(),
});
export type OwnCloutView = Readonly<v.InferOutput<typeof ownCloutView>>;
