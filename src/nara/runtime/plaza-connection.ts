/**
 * Connects a nara to the plaza and subscribes to its topics. When the connection is lost, it waits
 * 5 to 34 s and connects again, without end. (docs/reference/protocol/presence-and-life.md §1; seed
 * plaza-mqtt, "MQTT Reconnect Loop")
 */
import { createListeners, type ErrorLog } from "../base/listeners.ts";
import { msOf } from "../base/nanoseconds.ts";
import type {
  Cancel,
  Clock,
  Plaza,
  PlazaClosed,
  PlazaFrame,
  PlazaLink,
  PlazaQos,
  Random,
} from "../base/ports.ts";
import { retry } from "../base/retry.ts";

export type PlazaView =
  | { readonly state: "connecting"; readonly address: string; readonly attempt: number }
  | { readonly state: "open"; readonly address: string; readonly sinceMs: number }
  | (PlazaClosed & {
      readonly state: "offline";
      readonly address: string;
      readonly sinceMs: number;
      /** 0 if the nara does not want to be on the plaza (`MeshView.mode` "gossip"). */
      readonly nextTryAtMs: number;
    });

/** Pause before a new connection: a whole number of seconds from 5 to 34 (presence-and-life §1). */
const reconnectPauseS = { least: 5, choices: 30 };
/** A subscription is given up after three failures (presence-and-life §1). */
const subscribeBackoff = { firstMs: 1000, maxRetries: 2 };

export type PlazaConnection = ReturnType<typeof createPlazaConnection>;

export interface PlazaConnectionDeps {
  readonly plaza: Plaza;
  readonly clock: Clock;
  readonly random: Random;
  readonly clientId: string;
  readonly filters: readonly string[];
  onFrame(frame: PlazaFrame): void;
  readonly log?: ErrorLog;
  onSubscribeRefused(filter: string): void;
}

export function createPlazaConnection(deps: PlazaConnectionDeps) {
  const { plaza, clock, random } = deps;
  const address = plaza.address;
  let link: PlazaLink | undefined;
  let cancelRetry: Cancel | undefined;
  let attempt = 0;
  let stopped = false;
  let state: PlazaView = { state: "connecting", address, attempt: 1 };
  /** When the connection was lost. Failed attempts do not change it. */
  let lostAtMs: number | undefined;
  /** Increased with each connection, so that timers and callbacks of an old one can be ignored. */
  let generation = 0;

  const openings = createListeners<void>(deps.log);
  const changes = createListeners<PlazaView>(deps.log);

  const wallMs = (): number => msOf(clock.nowNs());
  const setState = (next: PlazaView): void => {
    state = next;
    changes.notify(next);
  };

  const subscribe = async (
    current: PlazaLink,
    ownGeneration: number,
    filter: string,
  ): Promise<void> => {
    const isCancelled = (): boolean => generation !== ownGeneration;
    const options = { ...subscribeBackoff, clock, isCancelled };
    const isSubscribed = await retry(() => current.subscribe(filter), options);
    if (!isSubscribed && !isCancelled()) deps.onSubscribeRefused(filter);
  };

  const connect = (): void => {
    attempt += 1;
    generation += 1;
    const ownGeneration = generation;
    cancelRetry = undefined;
    setState({ state: "connecting", address, attempt });
    // The link may open or close before `connect` returns it.
    let current: PlazaLink | undefined;
    let openedEarly = false;
    const finishOpening = async (on: PlazaLink): Promise<void> => {
      // All at the same time. Otherwise the hey_there would have to wait for a dozen answers of the
      // broker.
      await Promise.all(deps.filters.map((filter) => subscribe(on, ownGeneration, filter)));
      if (generation !== ownGeneration || stopped) return;
      attempt = 0;
      lostAtMs = undefined;
      setState({ state: "open", address, sinceMs: wallMs() });
      openings.notify();
    };
    current = plaza.connect({
      clientId: deps.clientId,
      onOpen() {
        if (generation !== ownGeneration) return;
        if (current === undefined) openedEarly = true;
        else void finishOpening(current);
      },
      onFrame(frame) {
        if (generation === ownGeneration) deps.onFrame(frame);
      },
      onClosed(closed) {
        if (generation !== ownGeneration) return;
        generation += 1;
        link = undefined;
        if (stopped) return;
        const pauseMs =
          1000 * (reconnectPauseS.least + Math.floor(random.fraction() * reconnectPauseS.choices));
        lostAtMs ??= wallMs();
        const nextTryAtMs = wallMs() + pauseMs;
        setState({ state: "offline", address, sinceMs: lostAtMs, ...closed, nextTryAtMs });
        cancelRetry = clock.after(pauseMs, connect);
      },
    });
    if (generation === ownGeneration) link = current;
    if (openedEarly && generation === ownGeneration) void finishOpening(current);
  };
  return {
    /** Connects. Can be called again after `leave`. */
    start(): void {
      if (link !== undefined || cancelRetry !== undefined || stopped) return;
      attempt = 0;
      connect();
    },
    /** Skips the retry delay, if one is running. */
    reconnectNow(): void {
      if (cancelRetry === undefined || stopped) return;
      cancelRetry();
      connect();
    },
    /** Disconnects until `start` is called. @param reason for people, in their present language */
    leave(reason: () => string): void {
      if (stopped) return;
      cancelRetry?.();
      cancelRetry = undefined;
      generation += 1;
      const leaving = link;
      link = undefined;
      lostAtMs = undefined;
      setState({
        state: "offline",
        address,
        sinceMs: wallMs(),
        get reason() {
          return reason();
        },
        nextTryAtMs: 0,
      });
      void leaving?.close();
    },
    /** Sends what is still waiting, and disconnects for ever. */
    async stop(): Promise<void> {
      stopped = true;
      cancelRetry?.();
      const leaving = link;
      link = undefined;
      await leaving?.close();
      generation += 1;
    },
    /** Returns false while the plaza is not open. The message is lost then, as in the reference. */
    publish(topic: string, payload: Uint8Array, qos: PlazaQos): boolean {
      return state.state === "open" && link !== undefined && link.publish(topic, payload, qos);
    },
    state: (): PlazaView => state,
    isOpen: (): boolean => state.state === "open",
    /** The listener is called each time the plaza has opened and all subscriptions are done. */
    onOpen: openings.add,
    onChange: changes.add,
  };
}

/**
 * The topic of messages to one nara that has no mesh, such as a guest on a website, and of its echoes. Only this nara
 * subscribes to it. The reference does not know it.
 */
export const peerTopic = (name: string): string => `nara/peer/${name}`;

const echoIntervalMs = 10_000;
const echoForm = /^{"echo":(\d{1,15})}$/;

/**
 * An echo is a probe that a nara publishes to itself. Like all other messages, it passes the broker,
 * the socket and the inbox. If it is lost or late, they are too (life/listening.ts).
 *
 * @param inboxHandled resolves when the inbox has handled what is waiting now
 * @param onLost an echo has not come back before the next one
 */
export function createEchoes(
  clock: Pick<Clock, "monotonicMs">,
  inboxHandled: () => Promise<void>,
  onLost: () => void,
) {
  let last = { number: 0, sentAtMs: -Infinity, isBack: true };

  const passInbox = async (number: number): Promise<void> => {
    await inboxHandled();
    if (number === last.number) last = { ...last, isBack: true };
  };

  return {
    /**
     * Sends an echo, unless the last one is too recent. Call it every few seconds while it matters.
     *
     * @param publish publishes on this nara's `peerTopic`. If it returns false, only the inbox is probed
     */
    send(publish: (text: string) => boolean): void {
      if (clock.monotonicMs() - last.sentAtMs < echoIntervalMs) return;
      if (!last.isBack) onLost();
      const number = last.number + 1;
      last = { number, sentAtMs: clock.monotonicMs(), isBack: false };
      if (!publish(JSON.stringify({ echo: number }))) void passInbox(number);
    },
    /** Takes a message on this nara's `peerTopic`. @returns false if it is no echo */
    receive(text: string): boolean {
      const [, number] = echoForm.exec(text) ?? [];
      if (number !== undefined) void passInbox(Number(number));
      return number !== undefined;
    },
  };
}
