/**
 * Sends teases, waves and postcard stamps to neighbours
 * (docs/reference/protocol/presence-and-life.md §7). The reasons for teasing are in teases.ts, and
 * the texts in events/quips.ts.
 *
 * When this nara has a reason to tease a neighbour, and its budget allows, it waits briefly, and then
 * teases unless another nara already has. The user can also send a tease, which needs no budget.
 * Automatic teases and the user's teases have separate five-minute cooldowns per neighbour. A nara
 * that runs in a browser is never teased about restarts or absence.
 */

import * as v from "valibot";
import { BoundedMap } from "../../base/bounded-map.ts";
import { teaseCooldownS } from "../../base/limits.ts";
import { createListeners, detach } from "../../base/listeners.ts";
import { msOf, secondsOf } from "../../base/nanoseconds.ts";
import { err, ok, type Result } from "../../base/result.ts";
import { createRateLimit, perMinute, type Rate, TokenBucket } from "../../base/token-bucket.ts";
import type { TeaseReason } from "../../events/quips.ts";
import {
  type ScriptedGesture,
  type SocialPayload,
  scriptedPayload,
  userTeasePayload,
  type Wave,
  type WaveOrStamp,
  waveOrStampPayload,
  waves,
} from "../../events/social.ts";
import {
  hasSentStatus,
  isExpectedToStayOnline,
  isOnline,
  type Neighbour,
} from "../../neighbours/neighbour.ts";
import { builtInService } from "../../runtime/service.ts";
import { command, shortText } from "../../runtime/service-api.ts";
import { directService, type TeaseDelivery } from "../gossip/direct-delivery.ts";
import type { NeighbourChange } from "../presence/neighbourhood.ts";
import { presenceService } from "../presence/presence.ts";
import {
  createTeaseCooldown,
  isAboutUptime,
  isCommonplace,
  randomTeaseReason,
  teaseReason,
  waitsForOthers,
  wasTeasedByAnother,
} from "./teases.ts";

/** A reason of the protocol, or another topic. Naras that do not know it display the bare word. */
const teaseReasons = v.pipe(
  v.string(),
  v.regex(/^[a-z-]{1,32}$/, "a reason must be one lowercase word"),
);

/**
 * The maximum random delay before an automatic tease, during which another nara may tease first
 * (§7).
 */
const maxDelayMs = 5_000;
/** The buzz gained by teasing (§4). */
const buzzOfTease = 3;
/** The rate limit for all outgoing teases, including those requested through the API. */
export const teasesPerMinute = 10;
/** The rate limits for outgoing waves and stamps: per neighbour, and in total. */
export const wavesAndStampsPerMinute = { perNeighbour: 2, total: 10 };
/** The maximum number of neighbours tracked for the user's rate limits and cooldowns. */
const maxReceivers = 100;
/**
 * The budget for automatic teases: three, and one more every two hours. Without it, naras that never
 * sleep would earn all the clout (docs/reference/differences.md, Social life).
 */
const autoTeaseRate: Rate = { burst: 3, perSecond: 1 / 7200 };
/** The maximum number of entries in `remarks`. */
const maxRemarks = 2_000;

/** A nara publishes its first newspaper within this time after a restart. */
const justRestartedS = 20;

/** Persists when the user may tease each neighbour again, in Unix milliseconds. 0 means at once. */
export interface CooldownStore {
  get(name: string): number | undefined;
  set(name: string, endsAtMs: number): void;
}

/** Returns an error if the user has blocked a nara, or the server has removed it. */
export type TargetValidator = (
  name: string,
  key?: string,
) =>
  | Result<
      never,
      { code: "erased-recipient" | "blocked-recipient"; name: string } | { code: "blocked" }
    >
  | undefined;

export const socialService = builtInService({
  name: "social",
  needs: { presence: presenceService, direct: directService },
  setup(nara, { presence, direct }) {
    const { me, clock, random, ledger } = nara;
    const { own } = presence;
    const userTeases = createListeners<string>(nara.log);
    const mayTeaseNow = (): boolean =>
      nara.settings.preferences.teasesOthers && presence.maySocialise();
    const nowS = (): number => secondsOf(clock.nowNs());
    const cooldown = createTeaseCooldown(nowS);
    const teaseLimit = new TokenBucket(perMinute(teasesPerMinute), clock);
    const mayWaveOrStamp = createRateLimit(clock, maxReceivers);
    const autoTeaseBudget = new TokenBucket(autoTeaseRate, clock);
    /** The names of the neighbours for which a tease is scheduled or in flight. */
    const teasing = new Set<string>();
    /**
     * For each neighbour, the reason and the restart count of the last tease about its restarts.
     * Prevents a second tease about the same count.
     */
    const remarks = new BoundedMap<string, string>(maxRemarks);

    const userCooldownEndsMs = new BoundedMap<string, number>(maxReceivers);
    let validateTarget: TargetValidator | undefined;
    let cooldownStore: CooldownStore | undefined;
    const setUserCooldown = (name: string, endsAtMs: number): void => {
      userCooldownEndsMs.set(name, endsAtMs);
      cooldownStore?.set(name, endsAtMs);
    };
    /**
     * Returns when the user may tease this neighbour again, in Unix milliseconds, or 0 if the user
     * has not teased it.
     */
    const userMayTeaseAtMs = (name: string): number =>
      userCooldownEndsMs.get(name) ?? cooldownStore?.get(name) ?? 0;

    const occasionFor = (before: Neighbour, after: Neighbour) => ({
      target: after.name,
      nowS: nowS(),
      restarts: after.life.restarts,
      startTimeS: after.life.startTimeS,
      online: after.life.online,
      onlineBefore: before.life.online,
      trend: after.status.trend,
      // A restart clears a nara's trend (the fashion that it follows), which must not count as
      // abandoning the trend.
      trendBefore: nowS() - after.life.lastRestartS < justRestartedS ? "" : before.status.trend,
      shareOfTrendBefore:
        before.status.trend === after.status.trend
          ? 0
          : shareOf(before.status.trend, after, presence.neighbours()),
      isInMyBarrio: own.barrioOf(after).name === own.barrio().name,
    });

    const sendTease = async (
      payload: Pick<SocialPayload, "type" | "actor" | "target" | "reason" | "witness">,
    ) => {
      const { target, reason } = payload;
      if (!teaseLimit.take()) {
        nara.drops.count("rate_limited");
        return err({ code: "too-many-teases" });
      }
      teasing.add(target);
      const delivery = await direct.deliver(target, payload);
      teasing.delete(target);
      if (!delivery.ok) return delivery;
      cooldown.forgetOld();
      cooldown.record(me.name, target);
      own.addBuzz(buzzOfTease);
      return ok<TeaseDelivery>({ ...delivery.value, actor: me.name, target, reason });
    };

    const sendAutoTease = (target: string, reason: TeaseReason) => {
      // A resident marks its teases as chatter (events/social.ts).
      const witness = nara.trust.tierOf(me.name) === "bootstrap" ? target : "";
      return sendTease({ type: "tease", actor: me.name, target, reason, witness });
    };

    const mayTease = (target: string): boolean =>
      !teasing.has(target) && !validateTarget?.(target) && cooldown.mayTease(me.name, target);

    const isRepeatedRemark = (reason: TeaseReason, { name, life }: Neighbour): boolean => {
      if (reason !== "high-restarts" && reason !== "nice-number") return false;
      const remark = `${reason} ${life.restarts}`;
      if (remarks.get(name) === remark) return true;
      remarks.set(name, remark);
      return false;
    };

    const teaseUnlessDuplicate = (target: string, reason: TeaseReason): void => {
      teasing.delete(target);
      const isUnfair = isAboutUptime(reason) && !isExpectedToStayOnline(presence.neighbour(target));
      const isDuplicate = wasTeasedByAnother(
        ledger.about(target),
        { me: me.name, target, reason },
        clock.nowNs(),
      );
      // A tease that is called off goes back into the budget.
      if (isUnfair || isDuplicate || !mayTease(target) || !mayTeaseNow())
        autoTeaseBudget.charge(-1);
      else detach(sendAutoTease(target, reason), nara.log);
    };

    const considerTease = ({ before, after }: NeighbourChange): void => {
      const target = after.name;
      if (before === undefined || target === me.name) return;
      if (autoTeaseBudget.available() < 1 || !mayTease(target) || !mayTeaseNow()) return;
      // Browser naras are exempt from teases about uptime, and only the target's newspaper shows
      // whether it runs in a browser. Such a tease therefore waits for the first newspaper.
      const isIdentified = hasSentStatus(after);
      const isBrowserNara = isIdentified && !isExpectedToStayOnline(after);
      if (isBrowserNara && !nara.trust.policy().teasesBrowserNaras) return;
      const chooseReason = isBrowserNara ? randomTeaseReason : teaseReason;
      const reason = chooseReason(nara.identity, occasionFor(before, after));
      if (reason === undefined || isRepeatedRemark(reason, after)) return;
      // Commonplace reasons leave the last tease of the budget, or the others would never get one.
      if (isCommonplace(reason) && autoTeaseBudget.available() < 2) return;
      autoTeaseBudget.charge(1);
      teasing.add(target);
      const delayMs = waitsForOthers(reason) ? random.fraction() * maxDelayMs : 0;
      const waitMs = !isIdentified && isAboutUptime(reason) ? justRestartedS * 1000 : 0;
      nara.after(waitMs + delayMs, () => teaseUnlessDuplicate(target, reason));
    };

    const tease = async (name: string, reason?: string) => {
      nara.contact(name);
      if (name === me.name) return err({ code: "self-tease" });
      const refusal = validateTarget?.(name);
      if (refusal !== undefined) return refusal;
      if (presence.neighbour(name) === undefined) return err({ code: "not-met", name });
      const nowMs = msOf(clock.nowNs());
      const minutesLeft = Math.ceil((userMayTeaseAtMs(name) - nowMs) / 60_000);
      if (minutesLeft > 0) return err({ code: "tease-cooldown", name, remainingMin: minutesLeft });
      // Start the cooldown before sending, so that a double click sends only one tease.
      setUserCooldown(name, nowMs + teaseCooldownS * 1000);
      const sent = await sendTease(userTeasePayload(me.name, name, reason));
      if (!sent.ok) setUserCooldown(name, 0);
      userTeases.notify(name);
      return sent;
    };

    /** Waves at a neighbour, or sends a stamp in reply to its postcard. */
    const waveOrStamp = async (name: string, action: WaveOrStamp) => {
      const refusal = validateTarget?.(name);
      if (refusal !== undefined) return refusal;
      if (name === me.name || presence.neighbour(name) === undefined) {
        return err({ code: "not-met", name });
      }
      const { perNeighbour, total } = wavesAndStampsPerMinute;
      if (!mayWaveOrStamp(`to ${name}`, perNeighbour) || !mayWaveOrStamp("to anybody", total)) {
        return err({ code: "too-many-waves" });
      }
      return direct.deliver(name, waveOrStampPayload(me.name, name, action));
    };

    const wave = (name: string, reason: Wave = "wave") => {
      nara.contact(name);
      return waveOrStamp(name, reason);
    };

    presence.onSighting(considerTease);
    return {
      userMayTeaseAtMs,
      /** For other services whose commands address a nara. */
      validateTarget: (name: string) => validateTarget?.(name),
      /**
       * Subscribes to changes of `userMayTeaseAtMs`. The listener receives the neighbour's name.
       */
      onUserTeased: userTeases.add,
      /**
       * Makes the user's cooldowns outlast this run.
       *
       * @returns a function to call with a neighbour's name when its stored cooldown has changed
       */
      persistCooldowns(store: CooldownStore): (name: string) => void {
        cooldownStore = store;
        return userTeases.notify;
      },
      setTargetValidator(validator: TargetValidator): void {
        validateTarget = validator;
      },
      waveOrStamp,
      /** Sends a resident's scripted gesture. The script must limit its own rate. */
      perform(name: string, gesture: ScriptedGesture) {
        nara.contact(name);
        return direct.deliver(name, scriptedPayload(me.name, name, gesture));
      },
      commands: {
        /** Teases a neighbour on behalf of the user. The reason selects the joke. */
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

/**
 * Returns the fraction of online naras that follow `trend`. `seen` is the latest record of one
 * neighbour, and is used instead of that neighbour's record in `all`.
 */
function shareOf(trend: string, seen: Neighbour, all: readonly Neighbour[]): number {
  if (trend === "") return 0;
  const here = all
    .map((neighbour) => (neighbour.name === seen.name ? seen : neighbour))
    .filter(isOnline);
  if (here.length === 0) return 0;
  return here.filter(({ status }) => status.trend === trend).length / here.length;
}
