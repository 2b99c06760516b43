/**
 * The trends service. A trend is a fashion that naras follow together. Every 30 s, a nara decides
 * whether to join an existing trend, leave its current one, or start a new one. The trend appears
 * in the nara's published status, and causes no event (docs/reference/protocol/presence-and-life.md
 * §7, Trends).
 */

import { founderOf, type Personality, trendNameOf } from "../base/appearance.ts";
import type { NaraName } from "../base/authorship.ts";
import { createListeners } from "../base/listeners.ts";
import { shuffled } from "../base/random.ts";
import { monthAt, vibeOf } from "../identity/barrio.ts";
import { isOnline, type Neighbour } from "../neighbours/neighbour.ts";
import {
  isValidTrend,
  noTrend,
  type Trend,
  trendEmojis,
  validEmoji,
} from "../neighbours/status.ts";
import { builtInService } from "../runtime/service.ts";
import { presenceService } from "./presence/presence.ts";

/**
 * A nara's decision about a trend.
 *
 * @category Events
 */
export interface TrendChange {
  readonly step: "join" | "start" | "leave";
  /** The nara that started the trend, if that was another nara. */
  readonly founder?: NaraName | undefined;
}

/** The interval between decisions (§7). */
const decidePeriodMs = 30_000;

export const trendsService = builtInService({
  name: "trends",
  needs: { presence: presenceService },
  setup(nara, { presence }) {
    const { clock, random, personality, settings } = nara;
    const me = nara.me.name;
    const changes = createListeners<TrendChange>(nara.log);
    let ownTrend = noTrend;
    const roll = (sides: number): number => Math.floor(random.fraction() * sides);

    const step = (kind: TrendChange["step"], trend: Trend): void => {
      ownTrend = kind === "leave" ? noTrend : trend;
      presence.own.addBuzz(trendBuzz[kind]);
      const founder = trend.name === trendNameOf(me) ? undefined : founderOf(trend.name);
      changes.notify({ step: kind, founder });
    };

    const online = (): readonly Neighbour[] => presence.neighbours().filter(isOnline);

    const join = (followers: ReadonlyMap<string, readonly Neighbour[]>): boolean => {
      const month = monthAt(clock.nowNs(), 0);
      const myVibe = vibeOf(me, month);
      for (const [name, trendFollowers] of shuffled([...followers], random)) {
        const sameVibe = trendFollowers.filter(
          (follower) => vibeOf(follower.name, month) === myVibe,
        ).length;
        if (roll(trendSides.join) >= joinsBelow(personality, sameVibe)) continue;
        step("join", { name, emoji: validEmoji(trendFollowers[0]?.status.trendEmoji ?? "") });
        return true;
      }
      return false;
    };

    const decide = (): void => {
      // Even with trends turned off, a nara must be able to leave its current trend.
      const mayChange = settings.preferences.followsTrends || ownTrend.name !== "";
      if (!mayChange || !presence.maySocialise()) return;
      const onlineNaras = online();
      const followers = followersOf(onlineNaras);
      if (ownTrend.name !== "") {
        const others = followers.get(ownTrend.name)?.length ?? 0;
        if (roll(trendSides.leave) < leavesBelow(personality, others)) step("leave", ownTrend);
        return;
      }
      if (join(followers)) return;
      const sizes = [...followers.values()].map(({ length }) => length);
      // Add one to count this nara as well.
      if (roll(trendSides.start) >= startsBelow(personality, sizes, onlineNaras.length + 1)) return;
      const emoji = trendEmojis[roll(trendEmojis.length)] ?? "";
      step("start", { name: trendNameOf(me), emoji });
    };

    presence.contributeToStatus({ trend: () => ownTrend });
    return {
      onChange: changes.add,
      start() {
        nara.every(() => decidePeriodMs, decide);
      },
    };
  },
});

function followersOf(onlineNaras: readonly Neighbour[]): ReadonlyMap<string, readonly Neighbour[]> {
  const followers = new Map<string, Neighbour[]>();
  for (const neighbour of onlineNaras) {
    const { trend } = neighbour.status;
    if (!isValidTrend(trend)) continue;
    const trendFollowers = followers.get(trend);
    if (trendFollowers === undefined) followers.set(trend, [neighbour]);
    else trendFollowers.push(neighbour);
  }
  return followers;
}

/**
 * The size of the die for each decision. A decision is positive if the roll is below the threshold
 * from `joinsBelow`, `leavesBelow` or `startsBelow`.
 */
export const trendSides = { join: 150, leave: 500, start: 100 } as const;
/** The buzz gained by each decision (presence-and-life.md §4). */
export const trendBuzz = { join: 3, leave: 2, start: 5 } as const;

/**
 * Returns the threshold for joining a trend.
 *
 * @param sameVibe The number of followers that share this nara's vibe, a hash of its name and the
 *   month.
 */
export const joinsBelow = (
  { agreeableness }: Pick<Personality, "agreeableness">,
  sameVibe: number,
): number => agreeableness + 20 * sameVibe;

/**
 * Returns the threshold for leaving a trend.
 *
 * @param others The number of other online naras that follow the trend.
 */
export const leavesBelow = ({ chill }: Pick<Personality, "chill">, others: number): number =>
  100 - chill + (others === 0 ? 30 : 0);

/**
 * Returns the threshold for starting a trend.
 *
 * @param followers The number of online followers of each trend.
 * @param online The number of online naras.
 */
export function startsBelow(
  { agreeableness, sociability }: Pick<Personality, "agreeableness" | "sociability">,
  followers: readonly number[],
  online: number,
): number {
  const trendCount = 1 + followers.length;
  const chance = sociability / 10 / trendCount;
  const topPercent = online === 0 ? 0 : Math.trunc((Math.max(0, ...followers) * 100) / online);
  if (followers.length === 0 || topPercent <= 50) return Math.trunc(chance);
  const rebellion = ((100 - agreeableness) * (topPercent - 50)) / 100;
  return Math.max(0, Math.trunc(chance + rebellion / trendCount));
}
