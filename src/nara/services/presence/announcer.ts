/**
 * Publishes a nara's announcements about itself: hey_theres, newspapers, heartbeats and its chau
 * (docs/reference/protocol/presence-and-life.md §2, §3). Howdys are sent by howdy-responder.ts.
 *
 * Joining the plaza is a state machine:
 *
 * | state | the hey_there waits for | event → next state |
 * |---|---|---|
 * | `idle` | the first connection | |
 * | `awaiting-go` | Go naras to reconnect; no heartbeat goes to the plaza meanwhile | `timeout` → `greeting` |
 * | `greeting` | the heartbeats that must precede it | `greeted` → `holding` if messages are held, or else `jitter` |
 * | `holding` | the heartbeats to take effect, and its random delay | `timeout` → `announced` |
 * | `jitter` | only its random delay | `timeout`, `skip-jitter` → `announced` |
 * | `announced` | nothing; newspapers follow | |
 * | `stopped` | | none |
 *
 * In every state but `stopped`, `connected` leads to `awaiting-go` or `greeting`, and `stop` leads to
 * `stopped`. Leaving a state cancels its timeout. Heartbeats, newspapers and the last will continue
 * across states, on timers that the runtime cancels when it stops the service.
 */

import { createListeners } from "../../base/listeners.ts";
import { msOf, nsOfMs } from "../../base/nanoseconds.ts";
import type { Cancel } from "../../base/ports.ts";
import { createRateLimit } from "../../base/token-bucket.ts";
import {
  chau,
  chauPayload,
  heyThere,
  heyTherePayload,
  markedTimeNs,
} from "../../events/presence.ts";
import { oldestFirst } from "../../events/sync-event.ts";
import { goReconnectMs, looksLikeGoNara } from "../../life/go-naras.ts";
import { isGoAddress } from "../../mesh/wire/protocol.ts";
import { buzzOf } from "../../neighbours/buzz.ts";
import { hasSentStatus, isOnline } from "../../neighbours/neighbour.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import {
  createHeartbeats,
  type Heartbeats,
  hasGoNeighbours,
  holdAfterHeartbeatMs,
} from "./heartbeats.ts";
import { createLastWill } from "./last-will.ts";
import type { Neighbourhood } from "./neighbourhood.ts";
import { createNewspaperPublisher, type NewspaperPublisher } from "./newspaper-publisher.ts";
import type { OwnState } from "./own-state.ts";

export interface Announcer extends Pick<NewspaperPublisher, "shareNickname" | "flushNickname"> {
  /** Handles the hey_there of a nara, which may know nothing about this nara. */
  neighbourArrived(name: string, meshIp: string): void;
  /** Handles a hey_there with which a running nara has returned from an outage. */
  neighbourReconnected(): void;
  /** Joins now in gossip mode. In other modes, the nara joins whenever the plaza connects. */
  start(): void;
  /** Says chau, and ignores all later connections. */
  stop(): void;
  /**
   * Handles the end of an offline interval, after which others may consider this nara MISSING.
   */
  resumed(): void;
  /** Announces this nara again after it has left read-only mode. */
  endReadOnly(): void;
  /**
   * Suppresses the chau and withdraws the last will, because this nara continues on another
   * device or worker.
   */
  omitChau(): void;
  /**
   * Returns whether howdys and zines must wait, because others may still consider this nara
   * absent and would count them as a restart.
   */
  isHoldingMessages(): boolean;
  /**
   * Returns whether the first hey_there is being held. No ping event may be sent until then,
   * because it would mark this nara as online and so hide its restart.
   */
  isFirstHeyThereDelayed(): boolean;
  /** Publishes a chau and withdraws the last will, if this nara has announced itself. */
  sayChau(): void;
  onHeyThereSent(listener: () => void): Cancel;
  readonly canGossipHeartbeat: Heartbeats["canGossip"];
  readonly noteCaller: Heartbeats["noteCaller"];
}

type AnnouncerState =
  | { readonly status: "idle" | "awaiting-go" | "greeting" | "jitter" | "announced" | "stopped" }
  | { readonly status: "holding"; readonly holdMs: number };

type AnnouncerEvent =
  | { readonly type: "connected"; readonly mustAwaitGoNaras: boolean }
  | { readonly type: "greeted"; readonly holdMs: number }
  | { readonly type: "timeout" | "skip-jitter" | "stop" };

/**
 * The maximum random delay between joining the plaza and the hey_there (presence-and-life.md §3).
 */
const joinJitterMs = 5000;
/** The minimum time between two hey_theres (presence-and-life.md §2). */
const minHeyThereIntervalMs = 5000;
/** Debounces changes of the mesh address, because each hey_there triggers up to ten howdys. */
const addressDebounceMs = 6000;

/**
 * After an outage, a page in a website village shows only the naras that it hears again, so each
 * answers a reconnect with a heartbeat. The delay grows with the village, which bounds their rate.
 */
const rollCallDelayMs = { min: 2000, perNeighbour: 250 };

/** One to two times this delay after its hey_there, a Go nara is listening, and still booting. */
const goIntroductionMs = 20_000;

/** Returns the state after an event, or `state` itself if it ignores the event. */
function nextState(state: AnnouncerState, event: AnnouncerEvent): AnnouncerState {
  if (state.status === "stopped") return state;
  switch (event.type) {
    case "connected":
      return { status: event.mustAwaitGoNaras ? "awaiting-go" : "greeting" };
    case "greeted":
      if (state.status !== "greeting") return state;
      return event.holdMs > 0 ? { status: "holding", holdMs: event.holdMs } : { status: "jitter" };
    case "timeout":
      if (state.status === "awaiting-go") return { status: "greeting" };
      return state.status === "holding" || state.status === "jitter"
        ? { status: "announced" }
        : state;
    case "skip-jitter":
      return state.status === "jitter" ? { status: "announced" } : state;
    case "stop":
      return { status: "stopped" };
  }
}

export function createAnnouncer(
  nara: ServiceContext,
  own: OwnState,
  neighbourhood: Neighbourhood,
): Announcer {
  const { me, clock, random } = nara;
  let state: AnnouncerState = { status: "idle" };
  let cancelTimeout: Cancel | undefined;
  let lastHeyThere: { readonly atMs: number; readonly address: string | undefined } | undefined;
  let cancelAddressChange: Cancel | undefined;
  let omitsChau = false;
  let isRollCallDue = false;

  /** In gossip mode, a nara does not use the plaza, and sends its events only in zines. */
  const gossipsOnly = (): boolean => nara.settings.transport.mode() === "gossip";
  const canSend = (): boolean =>
    state.status !== "stopped" &&
    ((nara.plaza.isOpen() && state.status !== "awaiting-go") || gossipsOnly());

  const heartbeats = createHeartbeats(nara, canSend);
  const newspapers = createNewspaperPublisher(nara, own, neighbourhood, heartbeats);
  const lastWill = createLastWill(nara);
  const heyThereListeners = createListeners<void>(nara.log);
  const mayPublishKey = createRateLimit(clock, 100);

  const dispatch = (event: AnnouncerEvent): void => {
    const next = nextState(state, event);
    if (next === state) return;
    cancelTimeout?.();
    state = next;
    perform();
  };

  /** Does the work of the state that has just been entered. */
  const perform = (): void => {
    switch (state.status) {
      case "awaiting-go":
        heartbeats.hold(goReconnectMs);
        startTimeout(goReconnectMs);
        break;
      case "greeting":
        // After a reconnect, the last heartbeats may have been lost with the old connection.
        if (lastHeyThere !== undefined) heartbeats.sendFirst();
        dispatch({ type: "greeted", holdMs: heartbeats.breakSilence() });
        break;
      case "holding":
        startTimeout(state.holdMs + random.fraction() * (joinJitterMs - state.holdMs));
        break;
      case "jitter":
        startTimeout(random.fraction() * joinJitterMs);
        break;
      case "announced":
        sendHeyThere();
        newspapers.start();
        break;
      case "stopped":
        stopWatchingMesh();
        sayChau();
    }
  };

  const startTimeout = (delayMs: number): void => {
    cancelTimeout = nara.after(delayMs, () => dispatch({ type: "timeout" }));
  };

  /**
   * Announces this nara after the plaza has connected. After a restart or a long outage, this nara
   * first waits until all Go naras have reconnected. Otherwise, the Go naras that reconnect late
   * would receive this nara's events through zines, and would count an extra restart
   * (presence-and-life.md §5, Mark online).
   */
  const join = (): void => {
    const wasAbsent = heartbeats.haveLapsed() || lastHeyThere === undefined;
    dispatch({ type: "connected", mustAwaitGoNaras: wasAbsent && hasGoNeighbours(nara) });
  };

  /** Returns the last hey_there from before a restart, if this nara has persisted its ledger. */
  const findRestoredHeyThere = (): typeof lastHeyThere => {
    const event = oldestFirst(nara.ledger.targeting("hey-there", me.name)).at(-1);
    if (event === undefined) return undefined;
    const ageMs = msOf(clock.nowNs() - event.tsNs);
    return { atMs: clock.monotonicMs() - ageMs, address: event.payload.MeshIP };
  };

  const sendHeyThere = (): void => {
    const atMs = clock.monotonicMs();
    if (lastHeyThere !== undefined && atMs - lastHeyThere.atMs <= minHeyThereIntervalMs) return;
    const address = nara.mesh.announcedAddress();
    const previous = lastHeyThere ?? findRestoredHeyThere();
    if (address === undefined && previous?.address) newspapers.retractAddress(previous.atMs);
    // A nara that has moved here from another device or worker continues its run.
    const isStart = lastHeyThere === undefined && nara.settings.earlierLife === undefined;
    const atNs = isStart ? clock.nowNs() : markedTimeNs(clock.nowNs());
    lastHeyThere = { atMs, address };
    own.noteAnnouncement();
    own.addBuzz(buzzOf.ownHeyThere);
    nara.emit(heyThere, heyTherePayload({ ...me, meshIp: address ?? "" }), { atNs });
    heyThereListeners.notify();
    heartbeats.heyThereSent();
    lastWill.renew();
  };

  const hasNewAddress = (): boolean => nara.mesh.announcedAddress() !== lastHeyThere?.address;

  /**
   * Handles a change of the mesh connection. Sends a hey_there if the address differs from the
   * announced one.
   */
  const announceAddress = (): void => {
    cancelAddressChange?.();
    if (lastHeyThere === undefined) return;
    // The server stores the last will per connection, so a new connection needs a new one.
    lastWill.renew();
    if (!hasNewAddress()) return;
    sendNewAddressAfter(addressDebounceMs);
  };

  const sendNewAddressAfter = (delayMs: number): void => {
    cancelAddressChange = nara.after(delayMs, () => {
      if (!nara.plaza.isOpen() || !canSend() || !hasNewAddress()) return;
      const holdMs = heartbeats.breakSilence();
      if (holdMs > 0) return sendNewAddressAfter(holdMs);
      // Send a heartbeat first. A Go nara that considers this nara MISSING would otherwise count
      // the hey_there as a restart.
      heartbeats.send();
      sendHeyThere();
      // With an address, this nara no longer claims the gossip mode.
      if (nara.mesh.announcedAddress() !== undefined && hasGoNeighbours(nara)) newspapers.publish();
    });
  };

  /**
   * A Go nara that starts fetches old hey_theres, and believes their addresses. This nara retracts
   * its own if it may ever have had one, which includes runs that it does not remember.
   */
  const retractFormerAddress = (): void => {
    const mayHaveHadAddress =
      (nara.mesh.relayStatus?.()?.mesh ?? "private") !== "private" ||
      nara.ledger.targeting("hey-there", me.name).some(({ payload }) => payload.MeshIP);
    if (state.status === "announced" && mayHaveHadAddress) newspapers.retractAddress();
  };

  /** The naras that have said hey_there since the last introduction, and may be Go naras. */
  const newcomers = new Set<string>();

  /** Gives a booting Go nara a recent event and the transport mode, before it judges this nara. */
  const introduceToGo = (): void => {
    const hasGoNara = [...newcomers]
      .flatMap((name) => neighbourhood.get(name) ?? [])
      .some((newcomer) => hasSentStatus(newcomer) && looksLikeGoNara(nara, newcomer));
    newcomers.clear();
    if (!hasGoNara || state.status !== "announced") return;
    if (heartbeats.breakSilence() === 0) heartbeats.greetGoNara();
    // A busy Go nara skips some newspapers (presence-and-life.md §4).
    if (nara.mesh.announcedAddress() === undefined)
      for (const round of [1, 2, 3]) nara.after(round * goIntroductionMs, newspapers.publish);
  };

  const sayChau = (): void => {
    if (omitsChau) return;
    // Before the first hey_there, nobody has the key to verify a chau, yet others would still
    // forward it for minutes.
    if (lastHeyThere === undefined) return;
    // The mark rounds down, but a chau must be later than every other event of its author.
    nara.emit(chau, chauPayload(me), { atNs: markedTimeNs(clock.nowNs() + nsOfMs(1)) });
    lastWill.withdraw();
  };

  // If a chau for this nara arrives while it is still running, refute the chau by sending
  // heartbeats. This happens when the server publishes the last will by mistake.
  nara.ingestion.setValidator(chau, ({ payload, tsNs }) => {
    const lastHeartbeatNs = heartbeats.lastSentNs();
    // A chau that predates the last heartbeat needs no refutation. It may be from before a restart.
    const isOutdated = lastHeartbeatNs === undefined || tsNs < lastHeartbeatNs;
    if (payload.From !== me.name || isOutdated) return undefined;
    heartbeats.sendFirst();
    return "false_about_me";
  });
  // A neighbour needs this nara's key to verify a message, but may have missed the hey_there. If
  // this nara has no mesh address, the neighbour cannot request the key. So this nara publishes a
  // newspaper, which contains the key.
  nara.onContact((name) => {
    if (state.status === "stopped" || nara.settings.preferences.readOnly) return;
    // The contact shows this nara online, and only after a hey_there can a chau undo that. The other
    // delays before a hey_there protect Go naras, so only the jitter is skipped.
    if (lastHeyThere === undefined) dispatch({ type: "skip-jitter" });
    if (nara.mesh.announcedAddress() === undefined && mayPublishKey(name, 1)) newspapers.publish();
  });
  // Neighbours drop a message unless they have its author's key, so send a pending hey_there first.
  nara.heyThereNeeded.add(() => dispatch({ type: "skip-jitter" }));
  nara.plaza.onOpen(join);
  const stopWatchingMesh = nara.mesh.onChange(announceAddress);

  return {
    start() {
      if (gossipsOnly()) join();
    },
    stop: () => dispatch({ type: "stop" }),
    resumed() {
      if (nara.plaza.isOpen()) heartbeats.breakSilence();
    },
    endReadOnly() {
      if (!canSend()) return;
      heartbeats.sendFirst();
      nara.after(holdAfterHeartbeatMs, () => {
        sendHeyThere();
        newspapers.start();
      });
    },
    omitChau() {
      omitsChau = true;
      lastWill.withdraw();
    },
    isHoldingMessages: () => clock.monotonicMs() < (heartbeats.heldUntilMs() ?? 0),
    isFirstHeyThereDelayed: () =>
      lastHeyThere === undefined && heartbeats.heldUntilMs() !== undefined,
    sayChau,
    onHeyThereSent: heyThereListeners.add,
    canGossipHeartbeat: heartbeats.canGossip,
    noteCaller: heartbeats.noteCaller,
    neighbourArrived(name, meshIp) {
      newspapers.neighbourArrived();
      if (isGoAddress(meshIp)) retractFormerAddress();
      if (!nara.lives.mayBeGoNara(name)) return;
      if (newcomers.size === 0)
        nara.after(goIntroductionMs * (1 + random.fraction()), introduceToGo);
      newcomers.add(name);
    },
    neighbourReconnected() {
      if (nara.mesh.villageRules().hasMesh || isRollCallDue || lastHeyThere === undefined) return;
      isRollCallDue = true;
      const { min, perNeighbour } = rollCallDelayMs;
      nara.after(Math.max(min, perNeighbour * neighbourhood.all().filter(isOnline).length), () => {
        isRollCallDue = false;
        heartbeats.send();
      });
    },
    shareNickname: newspapers.shareNickname,
    flushNickname: newspapers.flushNickname,
  };
}
