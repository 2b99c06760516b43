/**
 * Teases neighbours. When a neighbour is seen and there is a reason, this nara waits, and teases it
 * unless another one has done so. The owner can also ask for a tease. The nara and its owner
 * each wait five minutes before they tease the same neighbour again. The owner does not wait for the nara.
 * A browser nara is never teased about restarts or absence.
 * (docs/reference/protocol/presence-and-life.md §7; reasons: teases.ts; texts:
 * events/quips.ts)
 */

import * as v from "valibot";
import { BoundedMap } from "../../base/bounded-map.ts";
import { teaseCooldownS } from "../../base/limits.ts";
import { createListeners } from "../../base/listeners.ts";
import { msOf, secondsOf } from "../../base/nanoseconds.ts";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import { createRateLimit, perMinute, TokenBucket } from "../../base/token-bucket.ts";
import { jokeKeyOfReason } from "../../events/gestures.ts";
import { hasQuips, quip, type TeaseReason } from "../../events/quips.ts";
import {
  ownersTeasePayload,
  type SocialPayload,
  type TeaseTopic,
  teaseTopics,
  type Wave,
  type WaveOrStamp,
  waveOrStampPayload,
  waves,
} from "../../events/social.ts";
import {
  hasToldStatus,
  isExpectedToStayOnline,
  isOnline,
  type Neighbour,
} from "../../neighbours/neighbour.ts";
import { builtInService } from "../../runtime/service.ts";
import { command, shortText } from "../../runtime/service-api.ts";
import { type Delivery, directService, type TeaseDelivery } from "../gossip/direct.ts";
import type { NeighbourChange } from "../presence/neighbourhood.ts";
import { presenceService } from "../presence/presence.ts";
import {
  createTeaseCooldown,
  isAboutUptime,
  randomTeaseReason,
  saidByAnother,
  teaseReason,
  waitsForOthers,
} from "./teases.ts";

const teaseReasons = v.union([
  v.picklist(teaseTopics),
  v.custom<TeaseReason>((reason) => typeof reason === "string" && hasQuips(reason)),
]);

/** Longest wait for a tease of another nara (§7). */
const maxDelayMs = 5_000;
/** How much a tease adds to the buzz (§4). */
const buzzOfTease = 3;
/** Teases of this nara in a minute. The limit also applies to programs that use its API. */
const teasesPerMinute = 10;
/** Waves and stamps of this nara to one neighbour, and to all of them, in a minute. */
const wavesAndStampsPerMinute = { one: 2, all: 10 };
/** Neighbours whose last waves, stamps and teases from the owner are remembered. */
const maxReceivers = 100;
/**
 * Pause between two automatic teases, so that there are not too many in a large network. The
 * reference has no such limit.
 */
const autoTeasePauseMs = 120_000;
/** Neighbours whose last noticed number is remembered. */
const maxRemarks = 2_000;

/** A nara that has restarted publishes its first newspaper within this time. */
const justRestartedS = 20;

export const socialService = builtInService({
  name: "social",
  needs: { presence: presenceService, direct: directService },
  setup(nara, { presence, direct }) {
    const { me, clock, random, ledger } = nara;
    const { own } = presence;
    const ownerTeases = createListeners<string>(nara.log);
    const mayTeaseNow = (): boolean =>
      nara.settings.manners.teasesOthers && presence.maySocialise();
    const nowS = (): number => secondsOf(clock.nowNs());
    const cooldown = createTeaseCooldown(nowS);
    const teaseBudget = new TokenBucket(perMinute(teasesPerMinute), clock);
    const mayWaveOrStamp = createRateLimit(clock, maxReceivers);
    let lastTeaseMs = Number.NEGATIVE_INFINITY;
    /** Names of the neighbours that are being teased, or will be soon. */
    const teasing = new Set<string>();
    /**
     * The last number of restarts that was noticed for each neighbour, so that each number is
     * noticed only once.
     */
    const remarks = new BoundedMap<string, string>(maxRemarks);

    const ownerDeadlinesMs = new BoundedMap<string, number>(maxReceivers);
    /** When the owner may tease this neighbour again, Unix milliseconds; 0 if the owner has not teased it. */
    const ownerMayTeaseAtMs = (name: string): number => ownerDeadlinesMs.get(name) ?? 0;

    const occasionFor = (before: Neighbour, after: Neighbour) => ({
      target: after.name,
      nowS: nowS(),
      restarts: after.life.restarts,
      startTimeS: after.life.startTimeS,
      online: after.life.online,
      onlineBefore: before.life.online,
      trend: after.status.trend,
      // A nara forgets its trend when it stops, so it has not abandoned it.
      trendBefore: nowS() - after.life.lastRestartS < justRestartedS ? "" : before.status.trend,
      shareOfTrendBefore:
        before.status.trend === after.status.trend
          ? 0
          : shareOf(before.status.trend, after, presence.neighbours()),
      isInMyBarrio: own.barrioOf(after).name === own.barrio().name,
    });

    const sendTease = async (
      payload: Pick<SocialPayload, "type" | "actor" | "target" | "reason">,
    ): Promise<Outcome<TeaseDelivery>> => {
      const { target, reason } = payload;
      if (!teaseBudget.take()) {
        nara.drops.count("rate_limited");
        return refuse(nara.texts().refusals.tooManyTeases);
      }
      teasing.add(target);
      const delivery = await direct.deliver(target, payload);
      teasing.delete(target);
      if (!delivery.ok) return delivery;
      cooldown.forgetOld();
      cooldown.record(me.name, target);
      own.addBuzz(buzzOfTease);
      return accept({
        ...delivery.value,
        words:
          jokeKeyOfReason(reason, delivery.value.id) ?? quip(reason, target, nara.texts(), me.name),
      });
    };

    const teaseByItself = (target: string, reason: TeaseReason | TeaseTopic) =>
      sendTease({ type: "tease", actor: me.name, target, reason });

    const mayTease = (target: string): boolean =>
      !teasing.has(target) && cooldown.mayTease(me.name, target);

    const isRepeatedRemark = (reason: TeaseReason, { name, life }: Neighbour): boolean => {
      if (reason !== "high-restarts" && reason !== "nice-number") return false;
      const remark = `${reason} ${life.restarts}`;
      if (remarks.get(name) === remark) return true;
      remarks.set(name, remark);
      return false;
    };

    const isUnfair = (target: string, reason: string): boolean =>
      isAboutUptime(reason) && !isExpectedToStayOnline(presence.neighbour(target));

    const teaseUnlessSaid = (target: string, reason: TeaseReason): void => {
      teasing.delete(target);
      if (isUnfair(target, reason)) return;
      const isSaid = saidByAnother(
        ledger.about(target),
        { me: me.name, target, reason },
        clock.nowNs(),
      );
      if (!isSaid && mayTease(target) && mayTeaseNow()) void teaseByItself(target, reason);
    };

    const considerTease = ({ before, after }: NeighbourChange): void => {
      const target = after.name;
      if (before === undefined || target === me.name) return;
      const nowMs = clock.monotonicMs();
      if (nowMs - lastTeaseMs < autoTeasePauseMs || !mayTease(target) || !mayTeaseNow()) return;
      // Without a Status, the target may be a browser nara. The tease then waits for its first newspaper.
      const isIdentified = hasToldStatus(after);
      const isBrowserNara = isIdentified && !isExpectedToStayOnline(after);
      if (isBrowserNara && !nara.trust.policy().teasesBrowserNaras) return;
      const chooseReason = isBrowserNara ? randomTeaseReason : teaseReason;
      const reason = chooseReason(nara.identity, occasionFor(before, after));
      if (reason === undefined || isRepeatedRemark(reason, after)) return;
      lastTeaseMs = nowMs;
      teasing.add(target);
      const delayMs = waitsForOthers(reason) ? random.fraction() * maxDelayMs : 0;
      const waitMs = !isIdentified && isAboutUptime(reason) ? justRestartedS * 1000 : 0;
      nara.after(waitMs + delayMs, () => teaseUnlessSaid(target, reason));
    };

    const teaseForOwner = async (name: string): Promise<Outcome<TeaseDelivery>> => {
      const nowMs = msOf(clock.nowNs());
      const minutesLeft = Math.ceil((ownerMayTeaseAtMs(name) - nowMs) / 60_000);
      if (minutesLeft > 0) return refuse(nara.texts().refusals.justTeased(name, minutesLeft));
      // The deadline is set first, so that a double click sends one tease.
      ownerDeadlinesMs.set(name, nowMs + teaseCooldownS * 1000);
      const sent = await sendTease(ownersTeasePayload(me.name, name));
      if (!sent.ok) ownerDeadlinesMs.delete(name);
      ownerTeases.notify(name);
      return sent;
    };

    const tease = async (
      name: string,
      reason?: TeaseReason | TeaseTopic,
    ): Promise<Outcome<TeaseDelivery>> => {
      nara.contact(name);
      if (name === me.name) return refuse(nara.texts().refusals.teasesItself);
      if (presence.neighbour(name) === undefined) return refuse(nara.texts().refusals.notMet(name));
      if (reason === undefined) return teaseForOwner(name);
      if (mayTease(name)) return teaseByItself(name, isUnfair(name, reason) ? "random" : reason);
      return refuse(nara.texts().refusals.justTeased(name, cooldown.minutesLeft(me.name, name)));
    };

    /** Waves at a neighbour, or stamps its postcard. */
    const waveOrStamp = async (name: string, action: WaveOrStamp): Promise<Outcome<Delivery>> => {
      if (name === me.name || presence.neighbour(name) === undefined) {
        return refuse(nara.texts().refusals.notMet(name));
      }
      const { one, all } = wavesAndStampsPerMinute;
      if (!mayWaveOrStamp(`to ${name}`, one) || !mayWaveOrStamp("to anybody", all)) {
        return refuse(nara.texts().refusals.tooManyWaves);
      }
      return direct.deliver(name, waveOrStampPayload(me.name, name, action));
    };

    const wave = (name: string, reason: Wave = "wave"): Promise<Outcome<Delivery>> => {
      nara.contact(name);
      return waveOrStamp(name, reason);
    };

    presence.onSighting(considerTease);
    return {
      ownerMayTeaseAtMs,
      /** `ownerMayTeaseAtMs` has changed for this neighbour. */
      onOwnerTeased: ownerTeases.add,
      waveOrStamp,
      commands: {
        /** Teases a neighbour. Without a reason it is a tease of the owner, and the nara chooses the words. */
        tease: command({ takes: [shortText, v.optional(teaseReasons)], sends: true, run: tease }),
        wave: command({
          takes: [shortText, v.optional(v.picklist(waves))],
          sends: true,
          run: wave,
        }),
      },
    };
  },
});

/** The share of online naras that follow `trend`, 0–1. `seen` replaces its old record. */
function shareOf(trend: string, seen: Neighbour, all: readonly Neighbour[]): number {
  if (trend === "") return 0;
  const here = all
    .map((neighbour) => (neighbour.name === seen.name ? seen : neighbour))
    .filter(isOnline);
  if (here.length === 0) return 0;
  return here.filter(({ status }) => status.trend === trend).length / here.length;
}
