/**
 * Manages a nara's MQTT connection to the plaza and its subscriptions. After a disconnect, it
 * reconnects indefinitely with a random delay of 5 to 34 s
 * (docs/reference/protocol/presence-and-life.md §1). A busy server names the delay itself.
 */
import { createListeners, type ErrorLog } from "../base/listeners.ts";
import { msOf } from "../base/nanoseconds.ts";
import type {
  Cancel,
  Clock,
  Plaza,
  PlazaClosed,
  PlazaError,
  PlazaFrame,
  PlazaLink,
  PlazaQos,
  Random,
} from "../base/ports.ts";
import { retry } from "../base/retry.ts";

/**
 * The state of the connection to the plaza. `waiting` means that the server is busy, and that the
 * nara connects when its turn comes.
 *
 * @category View
 */
export type PlazaView =
  | { readonly state: "connecting"; readonly address: string; readonly attempt: number }
  | { readonly state: "waiting"; readonly address: string }
  | { readonly state: "open"; readonly address: string; readonly sinceMs: number }
  | (PlazaClosed & {
      readonly state: "offline";
      readonly address: string;
      readonly sinceMs: number;
      /**
       * The Unix time of the next connection attempt. Undefined if the nara has left the plaza
       * deliberately.
       */
      readonly nextTryAtMs: number | undefined;
    });

/**
 * The reconnect delay with jitter: a random whole number of seconds from 5 to 34
 * (presence-and-life.md §1).
 */
const reconnectDelayS = { min: 5, choices: 30 };
/**
 * A stalled connection was lost at least ten seconds before its watchdog fired. That time counts
 * towards the delay, so only a little jitter remains.
 */
const stalledDelayS = { min: 1, choices: 3 };
/** A subscription is attempted up to three times (presence-and-life.md §1). */
const subscribeBackoff = { firstMs: 1000, maxRetries: 2 };

/** Returns whether a watchdog has ended the connection. */
export const isStall = ({ code }: PlazaError): boolean => code === "timeout" || code === "silent";

/** The connection to the MQTT broker, which reconnects automatically. */
export interface PlazaConnection {
  /** Connects. Can be called again after `leave`. */
  start(): void;
  /** Skips the retry delay, if one is running. */
  reconnectNow(): void;
  /** Disconnects until `start` is called again. */
  leave(): void;
  /** Flushes pending messages and disconnects permanently. */
  stop(): Promise<void>;
  /**
   * Publishes a message. Returns false while the connection is not open. The message is then
   * lost, as in the reference.
   */
  publish(topic: string, payload: Uint8Array, qos: PlazaQos): boolean;
  state(): PlazaView;
  isOpen(): boolean;
  /**
   * Calls a listener each time the connection has opened and all subscriptions have completed.
   */
  onOpen(listener: () => void): Cancel;
  /**
   * Adds a condition for each opening, which is checked while the subscriptions are under way. Until it
   * has resolved with true, the connection is not open, and publishes nothing.
   */
  beforeOpen(condition: () => Promise<boolean>): void;
  /** Calls `listener` whenever `state` changes. */
  onChange(listener: (state: PlazaView) => void): Cancel;
}

export interface PlazaConnectionDeps {
  readonly plaza: Plaza;
  readonly clock: Clock;
  readonly random: Random;
  readonly clientId: string;
  readonly filters: readonly string[];
  onFrame(frame: PlazaFrame): void;
  readonly log?: ErrorLog;
  onSubscribeRejected(filter: string): void;
}

export function createPlazaConnection(deps: PlazaConnectionDeps): PlazaConnection {
  const { plaza, clock, random } = deps;
  const address = plaza.address;
  let link: PlazaLink | undefined;
  let cancelRetry: Cancel | undefined;
  let attempt = 0;
  let stopped = false;
  let state: PlazaView = { state: "connecting", address, attempt: 1 };
  /** When the connection was lost. Failed reconnect attempts do not change this time. */
  let lostAtMs: number | undefined;
  /** Aborted when its connection ends, so that late timers and callbacks are ignored. */
  let lifetime: AbortController | undefined;

  const conditions: (() => Promise<boolean>)[] = [];
  const openings = createListeners<void>(deps.log);
  const changes = createListeners<PlazaView>(deps.log);

  const wallMs = (): number => msOf(clock.nowNs());
  const setState = (next: PlazaView): void => {
    state = next;
    changes.notify(next);
  };

  const subscribe = async (
    current: PlazaLink,
    signal: AbortSignal,
    filter: string,
  ): Promise<void> => {
    const options = { ...subscribeBackoff, clock, signal };
    const isSubscribed = await retry(() => current.subscribe(filter), options);
    if (!isSubscribed && !signal.aborted) deps.onSubscribeRejected(filter);
  };

  const connect = (): void => {
    attempt += 1;
    lifetime?.abort();
    lifetime = new AbortController();
    const { signal } = lifetime;
    cancelRetry = undefined;
    if (state.state !== "waiting") setState({ state: "connecting", address, attempt });
    // `plaza.connect` may invoke its callbacks synchronously, before it has returned the link.
    let current: PlazaLink | undefined;
    let openedEarly = false;
    const finishOpening = async (openLink: PlazaLink): Promise<void> => {
      // Subscribe in parallel, so that the hey_there does not have to wait for a dozen round trips
      // to the broker.
      const results = await Promise.all([
        ...deps.filters.map((filter) => subscribe(openLink, signal, filter)),
        ...conditions.map((condition) => condition()),
      ]);
      if (signal.aborted || stopped || results.includes(false)) return;
      attempt = 0;
      lostAtMs = undefined;
      setState({ state: "open", address, sinceMs: wallMs() });
      openings.notify();
    };
    current = plaza.connect({
      clientId: deps.clientId,
      onOpen() {
        if (signal.aborted) return;
        if (current === undefined) openedEarly = true;
        else void finishOpening(current);
      },
      onFrame(frame) {
        if (!signal.aborted) deps.onFrame(frame);
      },
      onClosed(closed) {
        if (signal.aborted) return;
        lifetime?.abort();
        link = undefined;
        if (stopped) return;
        if (closed.retryAfterMs !== undefined) {
          cancelRetry = clock.after(closed.retryAfterMs, connect);
          if (state.state !== "waiting") setState({ state: "waiting", address });
          return;
        }
        const { min, choices } = isStall(closed.error) ? stalledDelayS : reconnectDelayS;
        const delayMs = 1000 * (min + Math.floor(random.fraction() * choices));
        lostAtMs ??= wallMs();
        const nextTryAtMs = wallMs() + delayMs;
        setState({ state: "offline", address, sinceMs: lostAtMs, ...closed, nextTryAtMs });
        cancelRetry = clock.after(delayMs, connect);
      },
    });
    if (!signal.aborted) link = current;
    if (openedEarly && !signal.aborted) void finishOpening(current);
  };
  return {
    start() {
      if (link !== undefined || cancelRetry !== undefined || stopped) return;
      attempt = 0;
      connect();
    },
    beforeOpen: (condition) => void conditions.push(condition),
    reconnectNow() {
      if (cancelRetry === undefined || stopped) return;
      cancelRetry();
      connect();
    },
    leave() {
      if (stopped) return;
      cancelRetry?.();
      cancelRetry = undefined;
      lifetime?.abort();
      const leaving = link;
      link = undefined;
      lostAtMs = undefined;
      setState({
        state: "offline",
        address,
        sinceMs: wallMs(),
        error: { code: "turned-off" },
        nextTryAtMs: undefined,
      });
      void leaving?.close();
    },
    async stop() {
      stopped = true;
      cancelRetry?.();
      const leaving = link;
      link = undefined;
      await leaving?.close();
      lifetime?.abort();
    },
    publish(topic, payload, qos) {
      return state.state === "open" && link !== undefined && link.publish(topic, payload, qos);
    },
    state: () => state,
    isOpen: () => state.state === "open",
    onOpen: openings.add,
    onChange: changes.add,
  };
}

/**
 * Returns a nara's private topic, to which only that nara subscribes. The topic carries loopback
 * probes (`createEchoes`), and direct messages for a nara without a mesh address. The reference has
 * no such topic.
 */
export const peerTopic = (name: string): string => `nara/peer/${name}`;

const echoIntervalMs = 10_000;
const echoForm = /^{"echo":(\d{1,15})}$/;

/**
 * Creates a loopback probe that detects message loss. An echo is a message that a nara publishes to
 * its own topic. It passes through the broker, the socket and the inbox (the receive queue) like
 * any other message. If an echo is lost or late, messages from peers are probably lost too, so a
 * silent peer may still be online.
 *
 * @param inboxHandled resolves when the inbox has processed all messages that are currently queued
 * @param onLost called if an echo has not returned by the time that the next echo is sent
 */
export function createEchoes(
  clock: Pick<Clock, "monotonicMs">,
  inboxHandled: () => Promise<void>,
  onLost: () => void,
) {
  let last: { number: number; sentAtMs?: number; hasReturned: boolean } = {
    number: 0,
    hasReturned: true,
  };

  const passInbox = async (number: number): Promise<void> => {
    await inboxHandled();
    if (number === last.number) last = { ...last, hasReturned: true };
  };

  return {
    /**
     * Sends an echo, throttled to one per `echoIntervalMs`. Call it every few seconds while loss
     * detection is needed.
     *
     * @param publish publishes on this nara's `peerTopic`. If it returns false, only the inbox is
     *   probed
     */
    send(publish: (text: string) => boolean): void {
      if (last.sentAtMs !== undefined && clock.monotonicMs() - last.sentAtMs < echoIntervalMs)
        return;
      if (!last.hasReturned) onLost();
      const number = last.number + 1;
      last = { number, sentAtMs: clock.monotonicMs(), hasReturned: false };
      if (!publish(JSON.stringify({ echo: number }))) void passInbox(number);
    },
    /**
     * Handles a message on this nara's `peerTopic`. Returns false if the message is not an echo.
     */
    receive(text: string): boolean {
      const [, number] = echoForm.exec(text) ?? [];
      if (number !== undefined) void passInbox(Number(number));
      return number !== undefined;
    },
  };
}
