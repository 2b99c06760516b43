/**
 * Presence: tells others that this nara is online, and remembers who else is.
 *
 * | received message | what this nara does |
 * |---|---|
 * | hey_there | marks its author as online, and perhaps answers with a howdy |
 * | howdy | marks its sender as online. If it was sent to this nara, it also uses what the howdy says about others |
 * | newspaper | takes over the Status of its author, and marks it as online |
 * | chau | marks its author as offline |
 * | social event | marks its actor as online |
 *
 * | sent message | when |
 * |---|---|
 * | hey_there | up to 5 s after the plaza opened, and when the mesh address changed |
 * | howdy | up to 6 s after a hey_there of another nara, or up to 26 s if messages arrive late, unless enough others answer |
 * | newspaper | every 30 to 300 s, depending on chattiness; within seconds if others lack its nickname |
 * | social event as evidence | about every 125 s |
 * | chau | when the nara stops |
 *
 * Sources: docs/reference/protocol/presence-and-life.md §2, §3, §5; docs/reference/differences.md, Presence.
 */

import { accept } from "../../base/outcome.ts";
import { chau } from "../../events/chau.ts";
import { observation } from "../../events/observation.ts";
import type { OnlineState } from "../../identity/looks.ts";
import {
  createNeighbourhood,
  type Neighbour,
  type Neighbourhood,
} from "../../neighbours/neighbourhood.ts";
import { forward, type Service, type ServiceContext, service } from "../../runtime/service.ts";
import { averageRtt } from "../coordinates/vivaldi.ts";
import { adoptOpinions, adoptOpinionsPeriodMs } from "./adopt-opinions.ts";
import { createAnnouncer } from "./announcer.ts";
import { findForgettable, forgettingPeriodMs } from "./forgetting.ts";
import { createHowdyCoordinator } from "./howdy-coordinator.ts";
import { createHowdySender } from "./howdy-sender.ts";
import { createKeptKeys } from "./kept-keys.ts";
import { adoptLateChaus, adoptLateReturns, adoptMissingReports } from "./late-news.ts";
import { catchingUpMs, createListening } from "./listening.ts";
import { createMeetFromEvents } from "./meet-from-events.ts";
import { createMessageHandlers } from "./message-handlers.ts";
import { howdy, newspaper } from "./messages.ts";
import { countMissedRestarts } from "./missed-restarts.ts";
import { createMissingDetector } from "./missing-detector.ts";
import { createOwnRecord, type OwnRecord } from "./own-record.ts";
import { createOwnState, type OwnFacts, type OwnState } from "./own-state.ts";
import { createReportLimit } from "./report-limit.ts";
import { createReports } from "./reports.ts";
import { createStartTimeVotes } from "./start-time-votes.ts";
import { nowS, type PresenceListener, type PresenceState } from "./state.ts";
import { createVerification } from "./verification.ts";

export interface PresenceParts extends OwnFacts {
  readonly listener: PresenceListener;
  /** Asks neighbours, one after the other, what they observed of `subject`, until `isEnough`. */
  askAbout(subject: string, isEnough: () => boolean): Promise<void>;
  /** Asks neighbours that were seen since `sinceS`, Unix seconds, whether a nara has left. */
  askWhetherLeft(subject: string, sinceS: number): Promise<void>;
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
  /** See `MessageHandlers`. */
  signOfLife(name: string, atS: number): void;
  /**
   * What this nara knows for certain about the presence of another one at this moment; "" if it may
   * be wrong. After its own chau it knows nothing, because others may stop together with it. After a
   * sleep or without the plaza it knows nothing about a nara until it hears from it again.
   */
  certainPresenceOf(name: string): OnlineState;
  /** See `Listening`. */
  hasJustReturned(): boolean;
  /** See `Listening`. */
  hasMissedMessages(): boolean;
  /** See `OwnRecord`. */
  readonly refusesCheckpoint: OwnRecord["refusesCheckpoint"];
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

/**
 * Time between two updates of the nara's own state and of the online states (presence-and-life §5).
 */
const updatePeriodMs = 1000;
/** Time between two comparisons of the neighbours with the events in the ledger. */
const ledgerCheckPeriodMs = 10_000;
/** After this time, a new nara has heard of all others, and what they report (presence-and-life §3). */
const acquaintedMs = 180_000;

export function createPresence(parts: PresenceParts): Presence {
  const { memory, listener } = parts;

  const createState = (
    nara: ServiceContext,
    own: OwnState,
    neighbourhood: Neighbourhood,
  ): PresenceState => ({
    nara,
    own,
    neighbourhood,
    listener,
    coordinator: createHowdyCoordinator(),
    startTimeVotes: createStartTimeVotes(),
    takeReport: createReportLimit(nara.clock, nara.standing),
    get shortMemory() {
      return memory().mode === "short";
    },
    get gossipsOnly() {
      return parts.transportMode() === "gossip";
    },
  });

  const presence = service("presence", [howdy, newspaper], (nara) => {
    const { clock, ledger, mesh, standing } = nara;
    const neighbourhood = createNeighbourhood({ standing });
    const own = createOwnState({
      ...parts,
      publicKey: nara.me.publicKey,
      clock,
      ledger,
      roundTrips: nara.projections.roundTrips,
      neighbourhood,
      mesh,
    });
    const state = createState(nara, own, neighbourhood);
    const howdySender = createHowdySender(state);
    const announcer = createAnnouncer(state, howdySender);
    const verification = createVerification(state);
    const learnRestarts = (): void => {
      adoptOpinions(state);
      void countMissedRestarts(state, { reports, listening });
    };
    const listening = createListening(state, {
      onWoke: announcer.woke,
      onMissedMessages(sinceNs) {
        listener.onMissedMessages(sinceNs);
        // Some neighbours may have restarted meanwhile. This nara has not counted it.
        nara.after(catchingUpMs, learnRestarts);
      },
    });
    const { hasJustReturned } = listening;
    const ownRecord = createOwnRecord(state, listening);
    const missingDetector = createMissingDetector(state, {
      verification,
      listening,
      askWhetherLeft: parts.askWhetherLeft,
    });
    const reports = createReports(state, {
      askAbout: parts.askAbout,
      hasJustReturned,
      listensSinceS: listening.sinceS,
    });
    const keptKeys = createKeptKeys(state, parts.keepsNoteOf);
    const isContinued = parts.earlierLife !== undefined;
    const handlers = createMessageHandlers(state, {
      howdySender,
      listening,
      reports,
      keptKeys,
      isContinued,
      onArrival: announcer.neighbourArrived,
    });
    const meetFromEvents = createMeetFromEvents(state, { ...handlers, isContinued });
    const noteRoundTrip: Presence["noteRoundTrip"] = (name, rttMs) => {
      const known = neighbourhood.get(name);
      if (known === undefined) return;
      const { life } = known;
      const roundTrip = {
        lastPingRttMs: rttMs,
        avgPingRttMs: averageRtt(life.avgPingRttMs, rttMs),
        lastPingTimeS: nowS(state),
      };
      // The listener is not notified, because pages do not show round trips.
      neighbourhood.put({ ...known, life: { ...life, ...roundTrip } });
    };

    const forgetLongAbsent = (): void => {
      if (listening.isPaused()) return;
      const names = findForgettable(state);
      // Anybody can name neighbours in a howdy. This must not erase what this nara knows about them.
      const met = names.filter((name) => neighbourhood.get(name)?.isMet === true);
      for (const name of names) {
        verification.forget(name);
        handlers.forget(name);
      }
      ledger.removeNaras(met);
    };

    const update = (): void => {
      own.reduceBuzz();
      nara.keyring.makeRoom((name) => neighbourhood.has(name) || keptKeys.has(name));
      listening.check();
      missingDetector.check();
      const { nickname, readOnly } = parts.manners();
      if (!readOnly) announcer.shareNickname(nickname);
      listener.onOwnChange();
    };

    nara.onPlazaOpen(() => {
      listening.plazaOpened();
      announcer.plazaOpened();
    });
    const stopWatchingMesh = mesh.onChange(() => announcer.meshChanged());
    return {
      own,
      neighbour: neighbourhood.get,
      neighbours: neighbourhood.all,
      signOfLife: handlers.signOfLife,
      certainPresenceOf(name: string): OnlineState {
        const known = neighbourhood.get(name);
        if (known?.isMet !== true || own.life().online === "OFFLINE") return "";
        const { online, lastSeenS } = known.life;
        return lastSeenS >= listening.sinceS() ? online : "";
      },
      noteRoundTrip,
      hasJustReturned,
      hasMissedMessages: listening.hasMissedMessages,
      refusesCheckpoint: ownRecord.refusesCheckpoint,
      beginReadOnly: () => announcer.sayChau({ forNow: true }),
      publishKeyFor: announcer.publishKeyFor,
      endReadOnly: announcer.endReadOnly,
      omitChau: announcer.omitChau,
      start() {
        // These naras are no neighbours yet. One old message of them would make this nara forget their
        // keys, and others could take their names.
        for (const name of nara.projections.online.names()) keptKeys.keep(name);
        handlers.listen();
        nara.refuseFalse(chau, ({ payload, tsNs }) =>
          payload.From === nara.me.name ? announcer.whyChauIsFalse(tsNs) : undefined,
        );
        nara.refuseFalse(observation, (report, source) => {
          // This comes first, because the report is refused while the chau is missing.
          void missingDetector.fetchLostChau(report);
          if (ownRecord.refusesReport(report, source)) return "not_as_observed";
          return ownRecord.isOldChangeFromStranger(report, source) ? "stale" : undefined;
        });
        if (state.gossipsOnly) announcer.plazaOpened();
        // Neighbours with a stored life are checked after one minute, because their earlier count is known.
        nara.after(catchingUpMs, () => {
          void countMissedRestarts(
            state,
            { reports, listening },
            (name) => standing.storedLifeOf(name) !== undefined,
          );
        });
        nara.after(acquaintedMs, learnRestarts);
        nara.every(
          () => adoptOpinionsPeriodMs,
          () => adoptOpinions(state),
        );
        nara.every(
          () => ledgerCheckPeriodMs,
          () => {
            adoptLateChaus(state, listening.sinceS());
            if (adoptLateReturns(state)) learnRestarts();
            // Until then, the ledger may lack the return of a nara that was missing.
            if (listening.isPaused() && !hasJustReturned()) adoptMissingReports(state);
            meetFromEvents();
            reports.check();
          },
        );
        nara.after(acquaintedMs, forgetLongAbsent);
        nara.every(() => forgettingPeriodMs, forgetLongAbsent);
        nara.every(() => forgettingPeriodMs, keptKeys.forgetOld);
        nara.every(() => updatePeriodMs, update);
        return accept(undefined);
      },
      stop() {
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
    ...forward(presence, "neighbour", "neighbours", "publishKeyFor"),
    ...forward(presence, "signOfLife", "certainPresenceOf", "noteRoundTrip"),
    // These two do not use `forward`, so that the build can shorten their names.
    hasJustReturned: () => presence.running.hasJustReturned(),
    hasMissedMessages: () => presence.running.hasMissedMessages(),
    ...forward(presence, "refusesCheckpoint"),
    ...forward(presence, "beginReadOnly", "endReadOnly", "omitChau"),
  };
}
