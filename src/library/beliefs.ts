/** What a nara believes about each nara. The figures come from the functions of the Network page. */

import { admitLedgerEvent } from "../app/activity/shown-activity.ts";
import type { Judge } from "../app/gate/gate.ts";
import type { Admitted } from "../app/gate/shown.ts";
import { admitScores } from "../app/outputs/beliefs.ts";
import { admitNamed } from "../app/outputs/naras.ts";
import { resultRules } from "../app/outputs/results.ts";
import { listCloutMoments } from "../app/services/own-clout/clout-history.ts";
import { createCloutReports } from "../app/services/own-clout/clout-reports.ts";
import { listScoresAt } from "../app/services/own-clout/clout-series.ts";
import { giverOf, pointsFrom } from "../app/services/own-clout/opinions.ts";
import { distances } from "../app/services/recall/details.ts";
import { weighEvents } from "../app/services/recall/explanations.ts";
import type { Aura, OnlineState } from "../nara/base/appearance.ts";
import type { NaraName, TextBy } from "../nara/base/authorship.ts";
import { detach } from "../nara/base/listeners.ts";
import { secondsOf } from "../nara/base/nanoseconds.ts";
import { err, ok } from "../nara/base/result.ts";
import { retry } from "../nara/base/retry.ts";
import type { Coordinate } from "../nara/identity/barrio.ts";
import { foldInput } from "../nara/life/lives.ts";
import { hasSentStatus } from "../nara/neighbours/neighbour.ts";
import { sumPoints } from "../nara/projections/clout-limits.ts";
import { type LedgerEvent, toLedgerEvent } from "../nara/runtime/event-queries.ts";
import { builtInService } from "../nara/runtime/service.ts";
import { command, shortText } from "../nara/runtime/service-api.ts";
import { coordinatesService } from "../nara/services/coordinates/coordinates.ts";
import { historyService } from "../nara/services/history/history.ts";
import { presenceService } from "../nara/services/presence/presence.ts";

/**
 * What this nara believes about one nara. Other naras may believe otherwise. An unknown value is
 * undefined. While no event arrives, uptime and clout are updated every ten seconds.
 *
 * @category View
 */
export interface NaraBeliefs {
  readonly name: NaraName;
  /** The name that its owner has chosen, or "". */
  readonly nickname: TextBy<"subject">;
  /** `OFFLINE` after a chau, and `MISSING` after a long silence. */
  readonly online: OnlineState | undefined;
  readonly firstSeenAtMs: number | undefined;
  readonly lastSeenAtMs: number | undefined;
  readonly restarts: number;
  /** When its latest run began. */
  readonly lastRestartAtMs: number | undefined;
  /** The total of all its runs. */
  readonly uptimeMs: number;
  /** The part of the uptime that nobody has witnessed, such as the minutes after a crash. */
  readonly presumedUptimeMs: number;
  /** Its reputation with this nara, which can be negative. `nara.explainClout` has the reasons. */
  readonly clout: number;
  readonly aura: Aura | undefined;
  /** Its position in the network, as it has published it. */
  readonly coordinate: Coordinate | undefined;
  /** The round-trip time from this nara: measured, or else estimated from the coordinates. */
  readonly distance: { readonly rttMs: number; readonly isEstimated: boolean } | undefined;
}

/**
 * The clout that this nara gives another, with its reasons.
 *
 * @category View
 */
export interface CloutExplanation {
  /** The sum of the reasons' points. */
  readonly points: number;
  /** The age at which an event counts half. It depends on this nara's personality. */
  readonly halfLifeS: number;
  /** Newest first. A tease that is not to this nara's taste costs points. */
  readonly reasons: readonly {
    readonly event: LedgerEvent;
    readonly points: number;
    /** Differs from `points` if the event comes from an untrusted nara, and a limit applies. */
    readonly formulaPoints: number;
  }[];
}

/**
 * The clout that one nara gives another, as far as this nara can know it.
 *
 * @category View
 */
export interface Opinion {
  /**
   * The points are exact if the opinion is this nara's `own`, or if a resident has `reported` it.
   * Others are `estimated` from the giver's personality. There are no points if the giver is
   * `away`, stays `silent`, or has an `unknown` personality.
   */
  readonly basis: "own" | "reported" | "estimated" | "silent" | "away" | "unknown";
  readonly points: number | undefined;
}

export function admitBeliefs(beliefs: NaraBeliefs, judge: Judge) {
  const { appearance, nickname } = judge.authorOf(beliefs);
  return admitNamed(beliefs, judge, { aura: appearance.aura, nickname });
}

/** Uptime grows and clout decays without any event. */
const refreshIntervalMs = 10_000;
const backoff = { firstMs: 500, maxMs: 60_000 };

export const beliefsService = builtInService({
  name: "beliefs",
  needs: { coordinates: coordinatesService, history: historyService, presence: presenceService },
  viewIntervalMs: 1000,
  setup(nara, { coordinates, history, presence }) {
    const { clock, ledger, lives, projections } = nara;
    const cloutReports = createCloutReports(nara);

    const nicknameOf = (name: string): string =>
      name === nara.me.name
        ? nara.settings.preferences.nickname
        : (nara.directory.appearanceOf(name)?.nickname ?? "");

    const derivedBeliefs = (name: string) => {
      const { summary, uptimeMs, uncertainty } = foldInput(lives.inputOf(name));
      return {
        name,
        nickname: nicknameOf(name),
        online: summary.online,
        firstSeenAtMs: summary.startMs || undefined,
        lastSeenAtMs: summary.lastSeenMs || undefined,
        restarts: summary.restarts,
        lastRestartAtMs: summary.lastRestartMs || undefined,
        uptimeMs,
        presumedUptimeMs: uncertainty.presumedMs,
        clout: projections.clout.scoreOf(name, secondsOf(clock.nowNs())),
      };
    };

    const beliefs = (): readonly NaraBeliefs[] => {
      const coordinate = coordinates.place();
      const others = nara.neighbours().map((neighbour): NaraBeliefs => {
        const [distance] = distances(coordinate, [neighbour]);
        return {
          ...derivedBeliefs(neighbour.name),
          aura: hasSentStatus(neighbour) ? neighbour.status.aura : undefined,
          coordinate: neighbour.status.coordinates,
          distance: distance && { rttMs: distance.rttMs, isEstimated: distance.isEstimated },
        };
      });
      const aura = presence.own.appearance().aura;
      return [
        { ...derivedBeliefs(nara.me.name), aura, coordinate, distance: undefined },
        ...others,
      ];
    };

    /** Without this cache, the uptimes would make each reading differ from the previous one. */
    let cache: readonly NaraBeliefs[] | undefined;
    const refresh = (): void => {
      cache = undefined;
      nara.viewChanged();
    };

    /** The beliefs include everybody's clout, for which the latest interactions are not enough. */
    const fetchAllClout = () => retry(history.fetchAllClout, { ...backoff, clock: nara });

    presence.onOwnChange(refresh);
    presence.onNeighbourChange(refresh);
    presence.onNeighbourForgotten(refresh);
    ledger.onAdd(refresh);
    ledger.onRemove(refresh);
    return {
      explainClout(name: string, judge: Judge): Admitted<CloutExplanation> {
        if (typeof name !== "string") throw new TypeError("The name must be a string.");
        const terms = weighEvents(name, nara);
        return {
          points: sumPoints(terms),
          halfLifeS: projections.clout.halfLifeS,
          reasons: terms.flatMap(({ event, points, formulaPoints }) => {
            const shown = admitLedgerEvent(toLedgerEvent(ledger, event), judge);
            return shown ? { event: shown, points, formulaPoints } : [];
          }),
        };
      },
      cloutHistory(name: string, judge: Judge) {
        if (typeof name !== "string") throw new TypeError("The name must be a string.");
        return resultRules.listCloutMoments(listCloutMoments(name, judge, nara), judge);
      },
      cloutAt(atMs: number, judge: Judge) {
        if (!Number.isFinite(atMs)) throw new TypeError("The time must be in Unix milliseconds.");
        return admitScores(listScoresAt(atMs, nara), judge)
          .map((it) => ({ ...it, nickname: judge.authorOf(it).nickname(nicknameOf(it.name)) }))
          .sort((a, b) => b.points - a.points);
      },
      start() {
        nara.every(() => refreshIntervalMs, refresh);
        detach(fetchAllClout(), nara.log);
      },
      views: {
        beliefs() {
          cache ??= beliefs();
          return cache;
        },
      },
      commands: {
        opinionOf: command({
          takes: [shortText, shortText],
          sends: false,
          async run(giverName: string, subject: string) {
            const name = [giverName, subject].find(
              (given) => given !== nara.me.name && !presence.neighbour(given),
            );
            if (name !== undefined) return err({ code: "not-met", name });
            await cloutReports.refresh([giverName]);
            const giver = giverOf(giverName, cloutReports.of(giverName), nara);
            return ok<Opinion>({ basis: giver.basis, points: pointsFrom(giver, subject, nara) });
          },
        }),
      },
    };
  },
});
