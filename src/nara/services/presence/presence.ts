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
 * Sources: docs/reference/protocol/presence-and-life.md §2, §3, §5; docs/reference/differences.md, Presence.
 */
import { msOf, nsOfMs, secondsOf } from "../../base/nanoseconds.ts";
import { accept } from "../../base/outcome.ts";
import { chau } from "../../events/presence.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import type { OnlineState } from "../../identity/looks.ts";
import { isForgettable } from "../../life/lives.ts";
import { buzzOf } from "../../neighbours/buzz.ts";
import { isOnline, type Neighbour } from "../../neighbours/neighbour.ts";
import { forward, type Service, service } from "../../runtime/service.ts";
import { averageRtt } from "../coordinates.ts";
import { createAnnouncer } from "./announcer.ts";
import { createHowdyCoordinator } from "./howdy-coordinator.ts";
import { createHowdySender } from "./howdy-sender.ts";
import { listenToMessages, updateAsSeen } from "./message-handlers.ts";
import { howdy, newspaper } from "./messages.ts";
import { createNeighbourhood } from "./neighbourhood.ts";
import { createNewspaperMemory } from "./newspaper.ts";
import { createOwnState, type OwnFacts, type OwnState } from "./own-state.ts";
import { createReporter } from "./reporter.ts";
import { checkOwnListening, createSilenceCheck, patienceMsFor } from "./silence.ts";
import type { PresenceListener, PresenceState } from "./state.ts";

export interface PresenceParts extends OwnFacts {
  readonly listener: PresenceListener;
  /** Asks neighbours for the latest hey_theres and chaus of a nara. */
  askWhetherLeft(subject: string): Promise<void>;
  /** Whether this nara keeps a note in its stash for the nara with this name. */
  keepsNoteOf(name: string): boolean;
}

/** What other parts of the nara use, after the runtime has set up the service. */
export interface Presence {
  readonly service: Service;
  /** @throws Error if the service has not been set up */
  readonly own: OwnState;
  neighbour(name: string): Neighbour | undefined;
  neighbours(): readonly Neighbour[];
  /** A nara has sent something of its own over the mesh. @param atS Unix seconds */
  signOfLife(name: string, atS: number): void;
  /** See `LivesParts`. */
  patienceMsFor(name: string): number;
  /**
   * What this nara knows for certain about the presence of another one at this moment; "" if it may
   * be wrong. After its own chau it knows nothing, because others may stop together with it. After a
   * gap in its listening it knows nothing about a nara until it hears from it again.
   */
  certainPresenceOf(name: string): OnlineState;
  /** See `Reporter.recent`. */
  recentReports(): readonly SyncEvent[];
  /** This nara has missed messages until a moment ago, and asks others for them now. */
  hasJustReturned(): boolean;
  /** This nara has said chau, and is stopping. */
  hasLeft(): boolean;
  /** Remembers how long a request to a neighbour and its answer took. */
  noteRoundTrip(name: string, rttMs: number): void;
  /** See `Announcer`. */
  publishKeyFor(name: string): void;
  /** Says chau, but goes on receiving messages. To be called before read-only mode begins. */
  beginReadOnly(): void;
  /** Sends a hey_there when read-only mode has ended. */
  endReadOnly(): void;
  /** To be called before `stop` if the nara goes on elsewhere. Nobody says chau for it then. */
  omitChau(): void;
}

const periodsMs = { ownState: 1000, lives: 5000, forgetting: 300_000 };
/** After this time, a nara that missed messages knows again what the others know. */
const catchingUpMs = 60_000;
/** Time for the machine to restore its connections after a gap, or to notice that they are lost. */
const connectingMs = 5_000;
/** Browsers may run timers only once a minute, which looks like a sleep. Zines bring the events of such a short one. */
const minSleepToCatchUpMs = 120_000;

export function createPresence(parts: PresenceParts): Presence {
  const { memory, listener } = parts;

  const presence = service("presence", [howdy, newspaper], (nara) => {
    const { me, clock, keyring, ledger, listening, lives, mesh } = nara;
    const newspaperMemory = createNewspaperMemory();
    const reporter = createReporter(nara);
    let hasLeft = false;
    let lastGapEndMs = Number.NaN;
    /** The beginning of the gaps whose events have not been fetched yet, Unix ms. */
    let missedFromMs: number | undefined;

    const onNeighbourChange = (name: string, before?: Neighbour, after?: Neighbour): void => {
      if (after === undefined) {
        newspaperMemory.forget(name);
        listener.onForgotten(name);
        return;
      }
      reporter.note(name);
      listener.onNeighbour(name);
      const [was, is] = [before?.life.online ?? "", after.life.online];
      if (was === "ONLINE" && is === "MISSING") own.addBuzz(buzzOf.missing);
      if (was === "ONLINE" || is !== "ONLINE") return;
      if (was === "" || after.life.restarts !== before?.life.restarts) own.addBuzz(buzzOf.arrival);
      listener.onSeenAlive(before, after);
      // A nara that goes on from another device or worker has met its neighbours already.
      if (was !== "" || parts.earlierLife !== undefined) return;
      listener.onNote({
        kind: "met",
        about: name,
        icon: "✨",
        words: ({ timeline }) => timeline.met(name),
      });
    };

    const neighbourhood = createNeighbourhood(nara, onNeighbourChange);
    const own = createOwnState({ ...parts, nara, neighbourhood });
    const state: PresenceState = {
      nara,
      own,
      neighbourhood,
      listener,
      coordinator: createHowdyCoordinator(),
      get shortMemory() {
        return memory().mode === "short";
      },
      get gossipsOnly() {
        return parts.transportMode() === "gossip";
      },
    };
    const howdySender = createHowdySender(state);
    const announcer = createAnnouncer(state, howdySender);
    const checkSilence = createSilenceCheck(state, parts.askWhetherLeft);

    const catchUpAfterGap = (): void => {
      const { fromMs, toMs } = listening.lastGap();
      if (fromMs === -Infinity) return;
      if (toMs === Infinity || toMs - fromMs >= minSleepToCatchUpMs) {
        if (toMs !== lastGapEndMs) missedFromMs ??= fromMs;
      }
      if (toMs !== lastGapEndMs && toMs !== Infinity) announcer.woke();
      lastGapEndMs = toMs;
      if (missedFromMs === undefined || listening.listenedForMs() < connectingMs) return;
      listener.onMissedMessages(nsOfMs(Math.round(missedFromMs)));
      missedFromMs = undefined;
    };

    const updateOwnState = (): void => {
      catchUpAfterGap();
      neighbourhood.refresh();
      own.reduceBuzz();
      const { nickname, readOnly } = parts.manners();
      if (!readOnly) announcer.shareNickname(nickname);
      listener.onOwnChange();
    };

    const updateLives = (): void => {
      lives.update();
      neighbourhood.refresh();
      checkOwnListening(state);
      if (parts.manners().readOnly) return;
      reporter.note(me.name);
      reporter.report();
      checkSilence();
    };

    const forgetLongAbsent = (): void => {
      // After a long gap, everybody seems to be long gone.
      if (listening.listenedForMs() < periodsMs.forgetting) return;
      const nowS = secondsOf(clock.nowNs());
      for (const { name, life } of neighbourhood.all())
        if (!isOnline({ life })) neighbourhood.update(name);
      const names = lives.names().filter((name) => {
        const isNeeded = name === me.name || parts.keepsNoteOf(name);
        return !isNeeded && isForgettable(lives.lifeOf(name), nowS);
      });
      names.forEach(keyring.forget);
      ledger.removeNaras(names);
    };

    nara.onPlazaOpen(() => announcer.plazaOpened());
    const stopWatchingMesh = mesh.onChange(() => announcer.meshChanged());
    return {
      own,
      neighbour: neighbourhood.get,
      neighbours: neighbourhood.all,
      signOfLife(name: string, atS: number): void {
        if (name === me.name || keyring.keyOf(name) === undefined) return;
        lives.takeContact(name, atS * 1000);
        updateAsSeen(state, name);
      },
      patienceMsFor: (name: string) => patienceMsFor(state, name),
      certainPresenceOf(name: string): OnlineState {
        const life = neighbourhood.get(name)?.life;
        if (life === undefined || hasLeft) return "";
        return life.lastSeenS >= Math.floor(listening.lastGap().toMs / 1000) ? life.online : "";
      },
      recentReports: reporter.recent,
      hasJustReturned: () => listening.hadGapWithin(catchingUpMs),
      hasLeft: () => hasLeft,
      noteRoundTrip(name: string, lastMs: number): void {
        lives.takeContact(name, msOf(clock.nowNs()));
        neighbourhood.update(name, ({ roundTrip }) => ({
          roundTrip: {
            lastMs,
            averageMs: averageRtt(roundTrip?.averageMs ?? 0, lastMs),
            measuredAtS: secondsOf(clock.nowNs()),
          },
        }));
      },
      beginReadOnly: announcer.sayChau,
      publishKeyFor: announcer.publishKeyFor,
      endReadOnly: announcer.endReadOnly,
      omitChau: announcer.omitChau,
      start() {
        const onArrival = announcer.neighbourArrived;
        listenToMessages(state, { howdySender, newspaperMemory, onArrival });
        nara.refuseFalse(chau, ({ payload, tsNs }) =>
          payload.From === me.name ? announcer.whyChauIsFalse(tsNs) : undefined,
        );
        if (state.gossipsOnly) announcer.plazaOpened();
        neighbourhood.refresh();
        nara.every(() => periodsMs.ownState, updateOwnState);
        nara.every(() => periodsMs.lives, updateLives);
        nara.every(() => periodsMs.forgetting, forgetLongAbsent);
        return accept(undefined);
      },
      stop() {
        hasLeft = true;
        stopWatchingMesh();
        announcer.sayChau();
      },
    };
  });

  return {
    service: presence,
    get own() {
      return presence.running.own;
    },
    ...forward(presence, "neighbour", "neighbours", "signOfLife", "patienceMsFor"),
    ...forward(presence, "certainPresenceOf", "recentReports", "hasJustReturned", "hasLeft"),
    ...forward(presence, "noteRoundTrip", "publishKeyFor"),
    ...forward(presence, "beginReadOnly", "endReadOnly", "omitChau"),
  };
}
