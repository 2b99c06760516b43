/**
 * Presence: tells others that this nara is online, and knows who else is. The figures of all lives come from
 * the fold (life/fold.ts); this service feeds it with contacts, and reports what follows from it.
 *
 * | received message | what this nara does |
 * |---|---|
 * | hey_there | takes over the address, and perhaps answers with a howdy |
 * | howdy | meets its sender. If it was sent to this nara, it also notes the addresses of others |
 * | newspaper | takes over the Status, and counts it as a contact if its author sends no evidence |
 * | chau | tells the plaza that its author has left |
 *
 * | sent message | when |
 * |---|---|
 * | hey_there | up to 5 s after the plaza opened, and when the mesh address changed |
 * | howdy | up to 6 s after a hey_there of another nara, or up to 26 s if messages arrive late, unless enough others answer |
 * | newspaper | every 30 to 300 s, depending on chattiness; within seconds if others lack its nickname |
 * | social event as evidence | about every 125 s |
 * | echo, to itself | every 10 s while an online neighbour has been silent for three minutes |
 * | chau | when the nara stops |
 *
 * Presence needs no other service. They subscribe to its events, and contribute their parts of the Status.
 * Its state is in neighbourhood.ts and own-state.ts. message-handlers.ts receives, and announcer.ts,
 * howdy-responder.ts, silence.ts and reporter.ts send.
 *
 * Sources: docs/reference/protocol/presence-and-life.md §2, §3, §5; docs/reference/differences.md, Presence.
 */
import { createListeners } from "../../base/listeners.ts";
import { nsOfMs } from "../../base/nanoseconds.ts";
import type { OnlineState } from "../../identity/looks.ts";
import type { Manners } from "../../identity/manners.ts";
import { isOnline, type Neighbour } from "../../neighbours/neighbour.ts";
import { type ApiOf, builtInService } from "../../runtime/service.ts";
import { createAnnouncer } from "./announcer.ts";
import { howdy } from "./howdy.ts";
import { createHowdyResponder } from "./howdy-responder.ts";
import { handleMessages } from "./message-handlers.ts";
import { createNeighbourhood, forgetPeriodMs, type NeighbourChange } from "./neighbourhood.ts";
import { newspaper } from "./newspaper.ts";
import { createOwnState } from "./own-state.ts";
import { createReporter } from "./reporter.ts";
import { checkOwnListening, createSilenceCheck } from "./silence.ts";

const periodsMs = { ownState: 1000, lives: 5000 };
/** After this time, a nara that missed messages knows again what the others know. */
const catchingUpMs = 60_000;
/** Time for the machine to restore its connections after a gap, or to notice that they are lost. */
const connectingMs = 5_000;
/** Browsers may run timers only once a minute, which looks like a sleep. Zines bring the events of such a short one. */
const minSleepToCatchUpMs = 120_000;

export type Presence = ApiOf<typeof presenceService>;

export const presenceService = builtInService({
  name: "presence",
  messages: [howdy, newspaper],
  setup(nara) {
    const { me, keyring, listening, lives, settings } = nara;
    const ownChanges = createListeners<void>(nara.log);
    const missedMessages = createListeners<bigint>(nara.log);
    const unanswered = createListeners<string>(nara.log);
    const neighbourhood = createNeighbourhood(nara);
    const own = createOwnState(nara, neighbourhood);
    const announcer = createAnnouncer(nara, own, neighbourhood);
    const howdys = createHowdyResponder(nara, own, neighbourhood, announcer);
    const reporter = createReporter(nara);
    const checkSilence = createSilenceCheck(nara, neighbourhood, unanswered.notify);
    let hasLeft = false;
    let lastGapEndMs = Number.NaN;
    /** The beginning of the gaps whose events have not been fetched yet, Unix ms. */
    let missedFromMs: number | undefined;

    const noteFirstMeeting = ({ before, after }: NeighbourChange): void => {
      // A nara that goes on from another device or worker has met its neighbours already.
      if (settings.earlierLife !== undefined || before?.life.online || !isOnline(after)) return;
      nara.addNote({
        kind: "met",
        about: after.name,
        icon: "✨",
        words: ({ timeline }) => timeline.met(after.name),
      });
    };

    const catchUpAfterGap = (): void => {
      const { fromMs, toMs } = listening.lastGap();
      if (fromMs === -Infinity) return;
      if (toMs === Infinity || toMs - fromMs >= minSleepToCatchUpMs) {
        if (toMs !== lastGapEndMs) missedFromMs ??= fromMs;
      }
      if (toMs !== lastGapEndMs && toMs !== Infinity) announcer.woke();
      lastGapEndMs = toMs;
      if (missedFromMs === undefined || listening.listenedForMs() < connectingMs) return;
      missedMessages.notify(nsOfMs(Math.round(missedFromMs)));
      missedFromMs = undefined;
    };

    const updateOwnState = (): void => {
      catchUpAfterGap();
      neighbourhood.refresh();
      own.reduceBuzz();
      const { nickname, readOnly } = settings.manners;
      if (!readOnly) announcer.shareNickname(nickname);
      ownChanges.notify();
    };

    const isPassive = (): boolean =>
      settings.manners.readOnly || announcer.isFirstHeyThereDelayed();

    const updateLives = (): void => {
      lives.update();
      neighbourhood.refresh();
      checkOwnListening(nara, neighbourhood);
      if (isPassive()) return;
      reporter.note(me.name);
      reporter.report();
      checkSilence();
    };

    const hasJustReturned = (): boolean =>
      listening.hadGapWithin(catchingUpMs) || announcer.isHoldingMessages();

    announcer.onHeyThereSent(howdys.heyThereSent);
    neighbourhood.onChange(({ after }) => reporter.note(after.name));
    neighbourhood.onChange(noteFirstMeeting);
    return {
      own,
      neighbour: neighbourhood.get,
      neighbours: neighbourhood.all,
      /** In read-only mode, a nara calls nobody (§3). */
      neighboursToCall: (): readonly Neighbour[] => (isPassive() ? [] : neighbourhood.all()),
      /** The state of this nara may have changed. It is emitted each second. */
      onOwnChange: ownChanges.add,
      onNeighbourChange: neighbourhood.onChange,
      onNeighbourForgotten: neighbourhood.onForgotten,
      onSighting: neighbourhood.onSighting,
      /** This nara can receive messages again. The listener gets since when it could not, in Unix nanoseconds. */
      onMissedMessages: missedMessages.add,
      /** A silent neighbour does not answer a ping. The plaza may have lost its chau. */
      onUnanswered: unanswered.add,
      contributeToStatus: own.contributeToStatus,
      retain: neighbourhood.retain,
      /** A nara has sent something of its own over the mesh. @param atS Unix seconds */
      signOfLife(name: string, atS: number): void {
        if (name === me.name || keyring.keyOf(name) === undefined) return;
        lives.takeContact(name, atS * 1000);
        neighbourhood.updateAsSeen(name);
      },
      /**
       * What this nara knows for certain about the presence of another one at this moment; "" if it may
       * be wrong. After its own chau it knows nothing, because others may stop together with it. After a
       * gap in its listening it knows nothing about a nara until it hears from it again.
       */
      certainPresenceOf(name: string): OnlineState {
        const life = neighbourhood.get(name)?.life;
        if (life === undefined || hasLeft) return "";
        return life.lastSeenS >= Math.floor(listening.lastGap().toMs / 1000) ? life.online : "";
      },
      recentReports: reporter.recent,
      canGossipHeartbeat: announcer.canGossipHeartbeat,
      sendHeartbeat: announcer.sendHeartbeat,
      /** This nara has missed messages until a moment ago, and asks others for them now. */
      hasJustReturned,
      /** False while booting, after waking, during quiet hours, and in read-only mode. */
      maySocialise: (): boolean =>
        !settings.manners.readOnly && !own.booting() && !own.isQuiet() && !hasJustReturned(),
      /** This nara has said chau, and is stopping. */
      hasLeft: () => hasLeft,
      noteRoundTrip: neighbourhood.noteRoundTrip,
      /** The nara says chau before it enters read-only mode, and hey_there after it leaves it. */
      setManners(manners: Manners): void {
        const wasReadOnly = settings.manners.readOnly;
        if (manners.readOnly && !wasReadOnly) announcer.sayChau();
        settings.manners = manners;
        if (wasReadOnly && !manners.readOnly) announcer.endReadOnly();
        ownChanges.notify();
      },
      /** To be called before `stop` if the nara goes on elsewhere. Nobody says chau for it then. */
      omitChau: announcer.omitChau,
      start() {
        handleMessages(nara, own, neighbourhood, howdys, announcer);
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
