/**
 * The presence service, which announces that this nara is online and tracks which other naras are.
 * Each nara's life (online state, start time, restarts and uptime) is computed in life/fold.ts.
 * This service feeds in liveness evidence from messages that are not events, and signs reports
 * about the results.
 *
 * | received message | reaction |
 * |---|---|
 * | hey_there | stores the sender's address, and may reply with a howdy |
 * | howdy | adds the sender as a neighbour. If the howdy is for this nara, also stores the recommended addresses |
 * | newspaper | stores the Status. Counts as liveness evidence if the author sends no heartbeats |
 * | chau | emits a social event saying that the author has left |
 *
 * | sent message | when |
 * |---|---|
 * | hey_there | up to 5 s after the plaza connects, and when the mesh address changes |
 * | howdy | up to 6 s after another nara's hey_there (26 s under high latency), unless enough others reply |
 * | newspaper | every 30 to 300 s, depending on chattiness, and within seconds if others lack this nara's nickname |
 * | heartbeat (a social event) | about every 125 s |
 * | echo (to itself, to detect message loss) | every 10 s while an online neighbour has been silent for three minutes |
 * | chau | when this nara stops |
 *
 * Presence depends on no other service. Other services subscribe to its events, and contribute
 * their parts of the Status. The state is in neighbourhood.ts and own-state.ts, messages are
 * received in message-handlers.ts, and they are sent by announcer.ts, howdy-responder.ts,
 * liveness-pings.ts and report-signing.ts.
 *
 * See docs/reference/protocol/presence-and-life.md §2, §3, §5, and docs/reference/differences.md,
 * Presence.
 */

import type { OnlineState } from "../../base/appearance.ts";
import { createListeners } from "../../base/listeners.ts";
import { nsOfMs } from "../../base/nanoseconds.ts";
import type { NaraPreferences } from "../../identity/preferences.ts";
import type { Neighbour } from "../../neighbours/neighbour.ts";
import { type ApiOf, builtInService } from "../../runtime/service.ts";
import { createAnnouncer } from "./announcer.ts";
import { howdy } from "./howdy.ts";
import { createHowdyResponder } from "./howdy-responder.ts";
import { createSilenceCheck, probeOwnConnection } from "./liveness-pings.ts";
import { handleMessages } from "./message-handlers.ts";
import { createNeighbourhood, forgetPeriodMs } from "./neighbourhood.ts";
import { newspaper } from "./newspaper.ts";
import { createOwnState } from "./own-state.ts";
import { createReportSigner } from "./report-signing.ts";

const periodsMs = { ownState: 1000, lives: 5000 };
/** How long a nara is assumed to need to catch up after being offline. */
const catchingUpMs = 60_000;
/**
 * The delay before catching up, in which the machine restores its connections or detects that they
 * are dead.
 */
const connectingMs = 5_000;
/**
 * Shorter suspensions trigger no catch-up, because zines deliver the missed events anyway. Browsers
 * may throttle timers to once a minute, which looks like such a suspension.
 */
const minOfflineForCatchUpMs = 120_000;

export type Presence = ApiOf<typeof presenceService>;

export const presenceService = builtInService({
  name: "presence",
  messages: [howdy, newspaper],
  setup(nara) {
    const { me, keyring, offlineTracker, lives, settings } = nara;
    const ownChanges = createListeners<void>(nara.log);
    const missedMessages = createListeners<bigint>(nara.log);
    const unresponsive = createListeners<string>(nara.log);
    const greetings = createListeners<string>(nara.log);
    const neighbourhood = createNeighbourhood(nara);
    const own = createOwnState(nara, neighbourhood);
    const announcer = createAnnouncer(nara, own, neighbourhood);
    const howdys = createHowdyResponder(nara, own, neighbourhood, announcer);
    const reporter = createReportSigner(nara);
    const checkSilence = createSilenceCheck(nara, neighbourhood, unresponsive.notify);
    let hasLeft = false;
    let lastOwnLife: Neighbour["life"] | undefined;
    let lastOfflineEndMs: number | undefined;
    /**
     * The start of the earliest offline interval whose events have not been fetched yet, in Unix
     * milliseconds.
     */
    let missedFromMs: number | undefined;

    /**
     * Detects the end of an offline interval, and then resumes heartbeats and triggers the
     * catch-up.
     */
    const catchUpAfterOffline = (): void => {
      const { fromMs, toMs } = offlineTracker.lastInterval();
      if (fromMs === undefined) return;
      if (toMs === undefined) missedFromMs ??= fromMs;
      else if (toMs !== lastOfflineEndMs) {
        if (toMs - fromMs >= minOfflineForCatchUpMs) missedFromMs ??= fromMs;
        announcer.resumed();
      }
      lastOfflineEndMs = toMs;
      if (missedFromMs === undefined || offlineTracker.connectedForMs() < connectingMs) return;
      missedMessages.notify(nsOfMs(Math.round(missedFromMs)));
      missedFromMs = undefined;
    };

    const updateOwnState = (): void => {
      catchUpAfterOffline();
      neighbourhood.refresh();
      own.reduceBuzz();
      const { nickname, readOnly } = settings.preferences;
      if (!readOnly) announcer.shareNickname(nickname);
      ownChanges.notify();
    };

    const isPassive = (): boolean =>
      settings.preferences.readOnly || announcer.isFirstHeyThereDelayed();

    const updateLives = (): void => {
      lives.update();
      if (nara.hazyPast.sweep()) neighbourhood.forgetOldRoundTrips();
      neighbourhood.refresh();
      probeOwnConnection(nara, neighbourhood);
      if (isPassive()) return;
      const ownLife = lives.lifeOf(me.name);
      reporter.noteChange(me.name, lastOwnLife, ownLife);
      lastOwnLife = ownLife;
      reporter.report();
      checkSilence();
    };

    const hasJustReturned = (): boolean =>
      offlineTracker.wasOfflineWithin(catchingUpMs) || announcer.isHoldingMessages();

    announcer.onHeyThereSent(howdys.heyThereSent);
    greetings.add(reporter.introduceTo);
    neighbourhood.onChange(({ before, after }) =>
      reporter.noteChange(after.name, before?.life, after.life),
    );
    return {
      own,
      neighbour: neighbourhood.get,
      neighbours: neighbourhood.all,
      /**
       * Returns the neighbours that may be sent requests. The list is empty in read-only mode (§3),
       * and while this nara is delaying its first hey_there.
       */
      neighboursToCall: (): readonly Neighbour[] => (isPassive() ? [] : neighbourhood.all()),
      /** Subscribes to possible changes of this nara's own state. Fires at least once a second. */
      onOwnChange: ownChanges.add,
      onNeighbourChange: neighbourhood.onChange,
      onNeighbourForgotten: neighbourhood.onForgotten,
      /** Subscribes to the howdys for this nara. The listener receives the name of the sender. */
      onGreeted: greetings.add,
      onHeyThereSent: announcer.onHeyThereSent,
      onSighting: neighbourhood.onSighting,
      /**
       * Subscribes to the end of offline intervals. The listener receives the start of the
       * interval, in Unix nanoseconds.
       */
      onMissedMessages: missedMessages.add,
      /**
       * Subscribes to silent neighbours that do not respond to a ping. Such a neighbour may have
       * left, and its chau may have been lost.
       */
      onUnresponsive: unresponsive.add,
      contributeToStatus: own.contributeToStatus,
      retain: neighbourhood.retain,
      /**
       * Records a nara's own message over the mesh as liveness evidence.
       *
       * @param atS The time of the message, in Unix seconds.
       */
      recordMeshContact(name: string, atS: number): void {
        if (name === me.name || keyring.keyOf(name) === undefined) return;
        lives.recordContact(name, atS * 1000);
        neighbourhood.updateAsSeen(name);
      },
      /**
       * Returns another nara's current online state, or undefined if that is uncertain. There are
       * two uncertain cases:
       * - This nara has said chau, and other naras may be stopping at the same time.
       * - This nara was offline, and has not seen the other nara since.
       */
      certainPresenceOf(name: string): OnlineState | undefined {
        const life = neighbourhood.get(name)?.life;
        if (life === undefined || hasLeft) return undefined;
        const { toMs } = offlineTracker.lastInterval();
        const isSeenSince = toMs !== undefined && life.lastSeenS >= Math.floor(toMs / 1000);
        return isSeenSince ? life.online : undefined;
      },
      recentReports: reporter.recent,
      canGossipHeartbeat: announcer.canGossipHeartbeat,
      noteCaller: announcer.noteCaller,
      flushNickname: announcer.flushNickname,
      mayReportToGo: reporter.mayReportToGo,
      hasReportsForGo: reporter.hasReportsForGo,
      releaseReportsForGo: reporter.releaseReportsForGo,
      /**
       * Returns whether this nara was offline until recently, and is still catching up or delaying
       * its outgoing messages.
       */
      hasJustReturned,
      /**
       * Returns whether this nara may start social activities. False while booting or catching up,
       * during quiet hours, and in read-only mode.
       */
      maySocialise: (): boolean =>
        !settings.preferences.readOnly && !own.booting() && !own.isQuiet() && !hasJustReturned(),
      /** Returns whether this nara has said chau and is stopping. */
      hasLeft: () => hasLeft,
      noteRoundTrip: neighbourhood.noteRoundTrip,
      /**
       * Applies new preferences. Says chau before entering read-only mode, and hey_there after
       * leaving it.
       */
      setPreferences(preferences: NaraPreferences): void {
        const wasReadOnly = settings.preferences.readOnly;
        if (preferences.readOnly && !wasReadOnly) announcer.sayChau();
        settings.preferences = preferences;
        if (wasReadOnly && !preferences.readOnly) announcer.endReadOnly();
        ownChanges.notify();
      },
      /**
       * Suppresses the chau. Call this before `stop` if this nara continues on another device or
       * worker.
       */
      omitChau: announcer.omitChau,
      start() {
        handleMessages(nara, own, neighbourhood, howdys, announcer, greetings.notify);
        announcer.start();
        neighbourhood.refresh();
        nara.every(() => periodsMs.ownState, updateOwnState);
        nara.every(() => periodsMs.lives, updateLives);
        nara.every(() => forgetPeriodMs, neighbourhood.forgetLongAbsent);
      },
      stop() {
        hasLeft = true;
        announcer.stop();
      },
    };
  },
});
