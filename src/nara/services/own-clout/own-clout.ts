/**
 * The clout that a nara gives itself, as its person sees it (docs/explanation/layout.md, Clout).
 *
 * The projection counts the events that are in the ledger at this moment. After a start there are none,
 * and the reports about one postcard arrive over minutes. So the number for the person follows the
 * projection only when the nara has asked its neighbours (exchange.ts).
 *
 * | state | the view has | ends when |
 * |---|---|---|
 * | off | nothing | the host calls `follow`. Residents have no person, and stay off |
 * | alone | the last value, marked | a neighbour is online |
 * | fetching | the last value, marked | a neighbour has answered |
 * | following | the present value | never. A newborn begins here |
 */
import { msOf, secondsOf } from "../../base/nanoseconds.ts";
import { waitAtMost } from "../../base/retry.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import { canCall, isOnline, type Neighbour } from "../../neighbours/neighbour.ts";
import { forward, type Service, service } from "../../runtime/service.ts";
import { maxAnswerDelayMs } from "../presence/howdy-coordinator.ts";
import { exchangeNews, fetchPast } from "./exchange.ts";
import {
  type CloutPlace,
  causeOf,
  cloutOrder,
  latestGain,
  type OwnCloutView,
  tenthsOf,
} from "./own-clout-view.ts";

export interface OwnCloutParts {
  readonly isNewborn: boolean;
  neighbours(): readonly Neighbour[];
  /** In read-only mode, a nara asks nobody. */
  isReadOnly(): boolean;
  /** See `PlazaExchange.ask`. */
  askOnPlaza(names: readonly string[], subjects: readonly string[], onAnswer: () => void): number;
  /** The view has changed. */
  onChange(): void;
}

export interface OwnClout {
  readonly service: Service;
  /** Begins to keep the view up to date. @param last the last view of an earlier run, if the host has one */
  follow(last: OwnCloutView | undefined): void;
  /** Null while the nara knows neither the present nor the last value. */
  view(): OwnCloutView | null;
  /** All naras by their clout. This nara has the points of the view. */
  order(): readonly CloutPlace[];
  /** A neighbour may have come or left. */
  neighbourChanged(): void;
}

/** Neighbours that are asked on the plaza. */
const maxAsked = 12;
/** After this time, the carriers of a postcard have heard that it is home, and have reported it. */
const reportsReadyMs = 1500;
/** The longest wait for the answers about news, and on the plaza for those after the first one. Later ones count when they arrive. */
const answersMs = 3000;
/** Events that arrive within this time change the view once. */
const updatePauseMs = 500;
/** Events that are kept to explain the next change. */
const maxNews = 1000;
/** Until a neighbour answers, the nara asks again after this pause. It doubles each time. */
const pausesMs = { first: 5000, last: 60_000 };
/** Clout fades all the time. Without an event, the view changes only by so many points at once. */
const minFading = 0.5;

export function createOwnClout(parts: OwnCloutParts): OwnClout {
  const ownClout = service("own-clout", [], (nara) => {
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
      cloutOrder({ name: me.name, points }, parts.neighbours(), projections.clout.scores(nowS()));

    /** Guides first, because they are always online. */
    const callableNames = (): readonly string[] => {
      if (parts.isReadOnly() || nara.mesh.address() === "") return [];
      const all = [...nara.mesh.guides(), ...parts.neighbours().filter(isOnline)];
      return [...new Set(all.map(({ name }) => name))].filter(
        (name) => name !== me.name && canCall(nara, name),
      );
    };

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
      const order = orderWith(points);
      const place = order.find(({ name }) => name === me.name)?.place ?? 0;
      const next = { points, countedAtMs, gain, place, naras: order.length, isCurrent: true };
      if (JSON.stringify(next) === JSON.stringify(view)) return;
      view = next;
      parts.onChange();
    };

    const updateSoon = (): void => {
      if (state !== "following" || isUpdatePlanned) return;
      isUpdatePlanned = true;
      nara.after(updatePauseMs, () => {
        isUpdatePlanned = false;
        if (openExchanges === 0) update();
      });
    };

    /** The view waits for the reports about an own event, so that it changes only once. */
    const exchangeSoon = (ownEvent: SyncEvent): void => {
      openExchanges += 1;
      nara.after(reportsReadyMs, async () => {
        await waitAtMost(nara, answersMs, exchangeNews(nara, callableNames(), ownEvent));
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

    /** For a nara without a mesh. @returns whether any neighbour has answered */
    const askOnPlaza = async (): Promise<boolean> => {
      if (parts.isReadOnly()) return false;
      const online = parts.neighbours().filter(isOnline).slice(0, maxAsked);
      const answers = online.map(
        ({ name }) =>
          new Promise<void>((resolve) => parts.askOnPlaza([name], [me.name, name], resolve)),
      );
      let isAnswered = false;
      const first = Promise.race(answers).then(() => (isAnswered = true));
      await waitAtMost(nara, pausesMs.last, first);
      await waitAtMost(nara, answersMs, Promise.all(answers));
      return isAnswered;
    };

    const fetchUntilAnswered = async (pauseMs: number): Promise<void> => {
      const names = callableNames();
      // A nara with guides has a relay, and waits for its tunnel.
      const hasMesh = names.length > 0 || nara.mesh.guides().length > 0;
      const isAnswered = await (hasMesh ? fetchPast(nara, names) : askOnPlaza());
      if (state !== "fetching") return;
      if (isAnswered) beginFollowing();
      else nara.after(pauseMs, () => void fetchUntilAnswered(Math.min(2 * pauseMs, pausesMs.last)));
    };

    const neighbourChanged = (): void => {
      updateSoon();
      if (state !== "alone" || !parts.neighbours().some(isOnline)) return;
      state = "fetching";
      // By then the other neighbours have said howdy too.
      nara.after(maxAnswerDelayMs, () => void fetchUntilAnswered(pausesMs.first));
    };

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
      follow(last: OwnCloutView | undefined): void {
        state = "alone";
        view = last === undefined ? null : { ...last, isCurrent: false };
        if (view === null && parts.isNewborn) beginFollowing();
        parts.onChange();
        neighbourChanged();
      },
      view: () => view,
      order: () => orderWith(view?.points ?? pointsNow()),
      neighbourChanged,
      stop() {
        state = "off";
        stopReading();
      },
    };
  });

  return { service: ownClout, ...forward(ownClout, "follow", "view", "order", "neighbourChanged") };
}
