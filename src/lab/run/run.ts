/**
 * A run of the lab: real naras on a simulated network, the actions on them, and the observation of
 * all of them. Only the setup, the actions and their times determine what happens.
 *
 * Code that observes the naras must therefore draw no random numbers, set no virtual timers and
 * change no state.
 */

import { toActivity } from "../../app/activity/event-activity.ts";
import type { Failure } from "../../nara/base/failure.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import { err, errorMessage, ok, type Result } from "../../nara/base/result.ts";
import { hashId } from "../../nara/codec/hash-id.ts";
import type { SyncEvent } from "../../nara/events/sync-event.ts";
import type { EventEntry, TracedMessage } from "../../nara/runtime/trace.ts";
import { findObjectingTrait } from "../../nara/trust/personality-filter.ts";
import { createSeededRandom } from "../../simulation/seeded-random.ts";
import { createSimulatedCrypto } from "../../simulation/simulated-crypto.ts";
import { createSimulation } from "../../simulation/simulation.ts";
import {
  type CastName,
  cast,
  castNamed,
  eventActions,
  type LabAction,
  type LabScript,
} from "../contract/script.ts";
import type {
  EventFate,
  GuideState,
  LabError,
  LabFocus,
  RunSnapshot,
  SentMessage,
} from "../contract/snapshot.ts";
import { createGuide } from "../experiments/guide.ts";
import { type Chaos, createChaos } from "./chaos.ts";
import { type Creation, createHistories } from "./histories.ts";
import { createJournal, dedupKeyOf, isUserInitiated } from "./journal.ts";
import { attacksService, type LabNara, queryNara } from "./lab-nara.ts";
import { type CastMember, createMember } from "./member.ts";
import { createNetwork } from "./network.ts";
import { pickSmallTalk, startingConditionsOf } from "./scenario.ts";

/** Calls must not overlap. Only `advanceTo` and `apply` change the run. */
export interface LabRun {
  nowMs(): number;
  /** Advances to a whole millisecond. Returns early when the guide's state changes. */
  advanceTo(ms: number): Promise<void>;
  /** Returns the first whole millisecond by which the next timer is due. */
  nextDueMs(): number | undefined;
  /** Starts an action without advancing time. If it fails later, the journal says so. */
  apply(action: LabAction): Promise<Result<void, "notApplicable">>;
  snapshot(focus: LabFocus): RunSnapshot;
  guide(): GuideState | undefined;
  onMessage(listener: (sent: SentMessage) => void): Cancel;
  /** Returns the instance that is running or ran last, or undefined if the nara has not joined. */
  instance(name: CastName): LabNara | undefined;
  /** Runs a command that changes nothing. A nara that is down responds with what it knew. */
  query(
    name: CastName,
    command: string,
    input: readonly unknown[],
  ): Promise<Result<unknown, Failure>>;
  /** Returns a hash of all ledgers. */
  checksum(): string;
}

/** The text is part of the run, so it must not depend on the language. */
const postcardText = "👋";
/** For this long, no rumour displaces an event that the user has asked for. */
const userEventHoldMs = 10 * 60_000;

export function createRun(setup: Omit<LabScript, "actions">): LabRun {
  const simulation = createSimulation({ seed: setup.seed, crypto: createSimulatedCrypto() });
  const { clock, conditions } = simulation;
  const nowMs = clock.monotonicMs;
  const epochMs = msOf(clock.nowNs());
  const network = createNetwork(simulation);
  const journal = createJournal(nowMs);
  const histories = createHistories(nowMs);
  const messages = createListeners<SentMessage>();
  const members = new Map<CastName, CastMember>();
  const { scenario } = setup;
  const { joinIntervalMs, maxEvents } = startingConditionsOf(setup);
  const random = createSeededRandom(setup.seed).fork("lab");
  const guide = scenario && scenario !== "freePlay" ? createGuide(scenario) : undefined;
  let chaos: Chaos | undefined;
  /** The nara whose tease, postcard or checkpoint is followed by default. */
  let featured: { readonly nara: CastName; readonly heldUntilMs: number } | undefined;
  let lastSubject: CastName = cast[0];

  // ── Observation ────────────────────────────────────────────────────────────────────────────

  const toTraced = ({ event, isProven }: Creation) => toActivity(event, "", !isProven);

  const recordFailure = (nara: CastName, error: LabError): void =>
    journal.add({ type: "failure", nara, error }, JSON.stringify(error));

  const recordCreation = (
    creation: Creation,
    isFromAction = creation.creator === featured?.nara && isUserInitiated(creation.event),
  ): void => {
    const dedupKey = dedupKeyOf(creation.event);
    histories.begin(creation, isFromAction ? "requested" : dedupKey ? "notable" : "routine");
    if (dedupKey)
      journal.add({ type: "event", nara: creation.creator, event: toTraced(creation) }, dedupKey);
  };

  const recordEvent = (nara: CastName, entry: EventEntry<SyncEvent>): void => {
    const { event } = entry;
    // A proposer ingests its new checkpoint as if it came from the plaza.
    const isOwn =
      ("origin" in entry && entry.origin.path === "own") ||
      (event.kind === "checkpoint" &&
        event.payload.subject === nara &&
        event.tsNs === clock.nowNs());
    if (entry.type === "forgotten" || !isOwn) {
      histories.record(nara, entry);
      return;
    }
    // An event that the ledger rejects is not sent. Several naras can create the same report of a
    // restart, and only the first counts as its creator.
    const isNew =
      (entry.type === "stored" || entry.reason === "filtered") &&
      !running().some((peer) => peer.name !== nara && peer.instance().runtime.ledger.has(event.id));
    if (isNew) recordCreation({ event, creator: nara, isProven: entry.isProven === true });
    histories.record(nara, { ...entry, origin: { path: "own" } });
  };

  const recordMessage = (from: CastName, message: TracedMessage): void => {
    const peer = castNamed(message.peer);
    const isBlocked = peer !== undefined && conditions.areSeparated(from, peer);
    if (peer && (isBlocked || !members.get(peer)?.isRunning()))
      journal.add({ type: "unreachable", nara: from, peer }, `unreachable ${peer}`);
    messages.notify({ from, message, isBlocked });
  };

  const running = () => [...members.values()].filter((member) => member.isRunning());

  const withObjection = (fate: EventFate, event: SyncEvent): EventFate => {
    const nara = members.get(fate.nara)?.instance();
    if (nara === undefined || fate.type !== "ignored" || fate.reason !== "filtered") return fate;
    return { ...fate, objection: findObjectingTrait(nara.personality, event) };
  };

  const snapshot: LabRun["snapshot"] = (focus) => {
    const state = guide?.state();
    const defaultSubject = state && state.phase !== "abandoned" ? state.subject : lastSubject;
    const subject = focus.subject && members.has(focus.subject) ? focus.subject : defaultSubject;
    const history = focus.event === null ? undefined : histories.follow(focus.event);
    const holders = running();
    return {
      ...network.snapshot(),
      nowMs: nowMs(),
      epochMs,
      naras: [...members.values()].map((member) => member.truth(holders)),
      journal: journal.entries(),
      spread: history && {
        event: toTraced(history),
        fates: history.fates.map((fate) => withObjection(fate, history.event)),
      },
      subject,
      beliefs: holders.flatMap((held) => (held.name === subject ? [] : held.beliefAbout(subject))),
      guide: state,
      chaos: chaos?.state(),
    };
  };

  // ── Actions ────────────────────────────────────────────────────────────────────────────────

  const join = (name: CastName): void => {
    const member = createMember(name, {
      simulation,
      maxEvents,
      onFailure: (error) => recordFailure(name, error),
      onSent: (message) => recordMessage(name, message),
      onEvent: (entry) => recordEvent(name, entry),
    });
    members.set(name, member);
    member.start();
  };

  const shutDown = (member: CastMember, how: "stopped" | "crashed"): void => {
    member.shutDown(how);
    histories.recordShutdown(member.name);
  };

  /** Returns the effect of an action, or undefined if the action is not applicable. */
  const effectOf = (action: LabAction): (() => void) | undefined => {
    switch (action.type) {
      case "add": {
        const name = cast[members.size];
        return name && (() => join(name));
      }
      case "partition": {
        const separated = [...members.keys()].filter((name) => action.naras.includes(name));
        const hasTwoSides = separated.length > 0 && separated.length < members.size;
        return hasTwoSides ? () => network.change({ separated }) : undefined;
      }
      case "heal":
        return () => network.change({ separated: [] });
      case "chaos":
        if (running().length === 0 || nowMs() < (chaos?.state().healsAtMs ?? 0)) return undefined;
        return () => {
          chaos = createChaos(Math.floor(random.fraction() * 2 ** 31), nowMs(), () => [
            ...members.values(),
          ]);
        };
      case "plaza":
        return () => network.change({ isPlazaOn: action.isOn });
      case "loss":
        return () => network.change({ lossPercent: action.percent });
      case "latency":
        return () => network.change({ latencyMs: action.ms });
      case "nextStep":
        return undefined;
      default: {
        const member = members.get(action.nara);
        if (!member || !(member.isRunning() || action.type === "restart")) return undefined;
        if ("target" in action && (action.target === action.nara || !members.has(action.target)))
          return undefined;
        return () => actAs(member, action);
      }
    }
  };

  const actAs = (member: CastMember, action: Extract<LabAction, { nara: CastName }>): void => {
    const { name } = member;
    const nara = member.instance();
    const reportFailure = (command: Promise<Result<unknown, LabError>>): void =>
      void command.then(
        (result) => result.ok || recordFailure(name, result.error),
        (error) => recordFailure(name, { code: "unexpected", detail: errorMessage(error) }),
      );
    lastSubject = name;
    if (eventActions.includes(action.type))
      featured = { nara: name, heldUntilMs: nowMs() + userEventHoldMs };
    switch (action.type) {
      case "stop":
      case "crash":
        shutDown(member, action.type === "stop" ? "stopped" : "crashed");
        break;
      case "restart":
        if (member.isRunning()) shutDown(member, "stopped");
        member.start();
        break;
      case "resize":
        member.resize(action.maxEvents);
        break;
      case "tease":
        reportFailure(nara.tease(action.target));
        break;
      case "postcard":
        reportFailure(nara.sendPostcard(postcardText));
        break;
      case "note":
        reportFailure(nara.writeNote(action.text));
        break;
      case "checkpoint":
        reportFailure(nara.proposeCheckpoint());
        break;
      default: {
        lastSubject = action.target;
        const sent = nara.runtime.apiOf(attacksService)[action.type](action.target);
        const isProven = action.type === "lie";
        if (sent.ok) recordCreation({ event: sent.value, creator: name, isProven }, true);
        else recordFailure(name, sent.error);
      }
    }
  };

  const perform = async (action: LabAction, by: "user" | "chaos" = "user"): Promise<boolean> => {
    // At time 0, the naras may still be starting.
    await clock.advance(0);
    const effect = effectOf(action);
    if (effect === undefined) return false;
    journal.add({ type: "action", action, by });
    effect();
    await clock.advance(0);
    return true;
  };

  const makeSmallTalk = (): void => {
    const talk = pickSmallTalk(
      nowMs(),
      running().filter(({ name }) => name !== featured?.nara),
      random,
    );
    if (talk === undefined) return;
    const { type, speaker, target } = talk;
    if (type === "rumour" && nowMs() >= (featured?.heldUntilMs ?? 0))
      featured = { nara: speaker.name, heldUntilMs: 0 };
    const nara = speaker.instance();
    // The user has not asked for this, so a nara that refuses just skips its turn.
    void (type === "postcard" ? nara.sendPostcard(postcardText) : nara.tease(target));
  };

  /** Runs once at each whole virtual second, after the naras' timers. */
  const tick = async (): Promise<void> => {
    for (const action of chaos?.tick(nowMs()) ?? []) await perform(action, "chaos");
    if (scenario === "freePlay") makeSmallTalk();
    await clock.advance(0);
    guide?.check(() => snapshot({}));
  };

  for (const [index, name] of cast.slice(0, setup.naraCount).entries()) {
    const delayMs = index * joinIntervalMs;
    if (delayMs === 0) join(name);
    // The user may add the nara earlier.
    else clock.after(delayMs, () => members.has(name) || join(name));
  }

  return {
    nowMs,
    snapshot,
    guide: () => guide?.state(),
    onMessage: messages.add,
    instance: (name) => members.get(name)?.instance(),
    nextDueMs() {
      const dueMs = clock.nextDueMs();
      return dueMs && Math.ceil(dueMs);
    },
    async advanceTo(ms) {
      const before = guide?.state();
      do {
        const tickAtMs = scenario || chaos ? nowMs() - (nowMs() % 1000) + 1000 : Infinity;
        await clock.advance(Math.max(0, Math.min(ms, tickAtMs) - nowMs()));
        if (nowMs() === tickAtMs) await tick();
      } while (nowMs() < ms && guide?.state() === before);
    },
    async apply(action) {
      if (action.type === "nextStep" || guide?.expects(action)) {
        const actions = guide?.startStep(nowMs());
        for (const part of actions ?? []) await perform(part);
        return actions ? ok(undefined) : err("notApplicable");
      }
      if (!(await perform(action))) return err("notApplicable");
      guide?.abandon();
      return ok(undefined);
    },
    async query(name, command, input) {
      const nara = members.get(name)?.instance();
      return nara ? queryNara(nara, command, input) : err({ code: "not-met", name });
    },
    checksum() {
      const ledgers = [...members.values()].map((member) => member.instance().runtime.ledger);
      return hashId(JSON.stringify(ledgers.map((ledger) => ledger.events().map(({ id }) => id))));
    },
  };
}
