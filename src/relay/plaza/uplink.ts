/**
 * An uplink connects this server's plaza to participants elsewhere. `openUplink` connects to an
 * external MQTT broker (`--plaza`). A cluster implements the same interface over its message bus.
 *
 * All local naras share a single connection to the external broker, so browsers never see the
 * operator's password. That connection has these states:
 *
 * | state | meaning |
 * |---|---|
 * | open | Connected to a broker that responds to pings, and returns our messages |
 * | failover | Trying each address once, starting with the next one. Local naras stay connected |
 * | down | No address works. Local naras are disconnected with the reason, and retries continue |
 * | stopped | The server is shutting down |
 */

import { createNodePlaza } from "../../adapters/plaza/mqtt-node.ts";
import { newClientId } from "../../adapters/plaza/mqtt-plaza.ts";
import type { PlazaUrl } from "../../adapters/plaza/plaza-url.ts";
import { errorText } from "../../nara/base/failure.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import type {
  Cancel,
  PlazaFrame,
  PlazaLink,
  PlazaQos,
  RoundTripHealth,
} from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { sleep } from "../../nara/base/retry.ts";
import { scopeClock } from "../../nara/base/scoped-clock.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import { connectionErrors } from "../../shared/connection-errors.ts";
import type { RelayContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";

export interface Uplink {
  /**
   * The addresses of all external brokers, without credentials. Empty for a bridge between servers.
   */
  readonly addresses: readonly string[];
  /**
   * Sends a message. Returns false if the message was dropped.
   *
   * @param network the client IP of the publisher, or undefined for the server's own messages
   */
  publish(topic: string, payload: Uint8Array, qos: PlazaQos, network?: string): boolean;
  onFrame(listener: (frame: PlazaFrame) => void): Cancel;
  onOutage(listener: (reason: string) => void): Cancel;
  /** Returns why the uplink is down, or undefined if it is not down. */
  outageReason(): string | undefined;
  /** Sends the queued messages, and disconnects. */
  stop(): Promise<void>;
}

/** The uplink to an external broker. */
export interface BrokerUplink extends Uplink {
  /** Returns whether our messages come back from the broker. */
  health(): RoundTripHealth;
  onHealthChange(listener: () => void): Cancel;
  /** Returns the total time for which the connection has been open. */
  connectedForMs(): number;
}

export interface ExternalBroker {
  /** Redundant brokers of the same plaza, for failover. Each may have its own credentials. */
  readonly plaza: readonly PlazaUrl[];
  /** Whether to skip the verification of TLS certificates. */
  readonly plazaInsecure: boolean;
}

type UplinkState =
  | { readonly status: "open"; readonly link: PlazaLink; readonly sender: SendQueue }
  | { readonly status: "failover" | "stopped" }
  | { readonly status: "down"; readonly reason: string };

interface OpenLink {
  readonly link: PlazaLink;
  /** Resolves with the reason when the link closes or a ping times out. */
  readonly ended: Promise<string>;
}

const retryDelayMs = 1000;
/** The timeout for connecting to a broker, and for each ping. */
const responseTimeoutMs = 4000;
/**
 * A broker whose ACL denies a topic drops its messages silently, so the uplink publishes probes and
 * expects them back. A busy broker may drop one too, so an open link tolerates two losses in a row.
 */
const echo = { periodMs: 10_000, timeoutMs: 35_000 };

export const noEchoRemedy = "Its ACL must allow reading and writing nara/#";
const noEchoReason = `our messages do not come back from the broker. ${noEchoRemedy}`;

const healthOfState = {
  open: "ok",
  failover: "unknown",
  stopped: "unknown",
  down: "failing",
} as const;

/**
 * Connects to an external broker, and reconnects with failover from then on. Returns an error if no
 * broker is reachable at startup, and undefined if none is configured. With a broker that drops our
 * messages, the uplink starts in the state `down`.
 */
export async function openUplink(
  { clock, log }: Pick<RelayContext, "clock" | "log">,
  { plaza: urls, plazaInsecure }: ExternalBroker,
): Promise<Result<BrokerUplink | undefined>> {
  if (urls.length === 0) return ok(undefined);
  const frames = createListeners<PlazaFrame>();
  const outages = createListeners<string>();
  const warn = (text: string): void => log({ level: "warn", service: "plaza", text });
  let state: UplinkState = { status: "failover" };
  const isIn = (wanted: UplinkState["status"]): boolean => state.status === wanted;
  const healthChanges = createListeners<void>();
  let lastChange = { atMs: 0, connectedMs: 0 };
  const connectedForMs = (): number =>
    lastChange.connectedMs + (isIn("open") ? clock.monotonicMs() - lastChange.atMs : 0);
  const enter = (next: UplinkState): void => {
    lastChange = { atMs: clock.monotonicMs(), connectedMs: connectedForMs() };
    const hasChanged = !isIn(next.status);
    state = next;
    if (hasChanged) healthChanges.notify();
  };
  let attempts = 0;
  const latestAddress = () => urls[(attempts - 1) % urls.length]?.address;

  /** Tries each address once, round-robin. If all fail, returns the last error. */
  const connectToAny = async (): Promise<Result<OpenLink>> => {
    let opened: Result<OpenLink> = err("no address");
    for (let remaining = urls.length; remaining > 0 && !opened.ok; remaining--) {
      const url = urls[attempts++ % urls.length];
      if (url !== undefined) opened = await openLink(clock, url, plazaInsecure, frames.notify);
    }
    return opened;
  };

  const stayConnected = async (first: Result<OpenLink>): Promise<void> => {
    for (let opened = first; ; opened = await connectToAny()) {
      if (isIn("stopped")) return opened.ok ? opened.value.link.close() : undefined;
      // Start the retry delay now, to avoid a tight loop if a broker closes every connection
      // immediately.
      const retryDelay = sleep(clock, retryDelayMs);
      if (opened.ok) {
        if (opened !== first) warn(`reconnected to the broker at ${latestAddress()}`);
        const { link } = opened.value;
        enter({ status: "open", link, sender: createSendQueue(link) });
        const reason = await opened.value.ended;
        if (isIn("stopped")) return;
        warn(`connection to ${latestAddress()} lost, reconnecting: ${reason}`);
        enter({ status: "failover" });
      } else {
        if (!isIn("down")) warn(`no broker works, retrying: ${opened.error}`);
        enter({ status: "down", reason: opened.error });
        outages.notify(opened.error);
      }
      await retryDelay;
    }
  };

  const addresses = urls.map(({ address }) => address);
  const first = await connectToAny();
  if (!first.ok && first.error !== noEchoReason) {
    // Most socket errors already contain the address.
    const list = addresses.join(", ");
    const where = first.error.includes(list) ? "" : ` at ${list}`;
    return err(`failed to connect to the broker${where}: ${first.error}`);
  }
  void stayConnected(first);
  return ok({
    addresses,
    publish: (...message) => state.status === "open" && state.sender.publish(...message),
    onFrame: frames.add,
    onOutage: outages.add,
    outageReason: () => (state.status === "down" ? state.reason : undefined),
    health: () => healthOfState[state.status],
    onHealthChange: healthChanges.add,
    connectedForMs,
    async stop() {
      const last = state;
      state = { status: "stopped" };
      if (last.status !== "open") return;
      last.sender.flush();
      await last.link.close();
    },
  });
}

/** Connects to one broker, and resolves when the first probe has come back. */
const openLink = (
  clock: RelayContext["clock"],
  { address, query, user, password }: PlazaUrl,
  isInsecure: boolean,
  onFrame: (frame: PlazaFrame) => void,
): Promise<Result<OpenLink>> =>
  new Promise((resolve) => {
    const url = address + query;
    const plaza = createNodePlaza({ url, user, password, rejectUnauthorized: !isInsecure });
    if (!plaza.ok) return resolve(plaza);
    const clientId = newClientId("nara-tab");
    // Every broker for naras must allow this topic, but no nara subscribes to it.
    const probeTopic = `nara/ledger/${clientId}/response`;
    const timers = scopeClock(clock);
    let end: (reason: string) => void;
    const ended = new Promise<string>((onEnded) => {
      end = onEnded;
    });
    const abort = (reason: string): void => {
      timers.close();
      resolve(err(reason));
      end(reason);
      void link.close();
    };
    const startTimeout = () =>
      timers.after(responseTimeoutMs, () => abort(`timeout waiting for ${address}`));
    /** Cancels the timeout of the handshake, and later that of the next echo. */
    let stopWaiting = startTimeout();
    const resetProbeTimeout = (withinMs: number): void => {
      stopWaiting();
      stopWaiting = timers.after(withinMs, () => abort(noEchoReason));
    };
    const ping = async (): Promise<void> => {
      const stopTimeout = startTimeout();
      await link.ping?.();
      stopTimeout();
      timers.after(2 * retryDelayMs, () => void ping());
    };
    const probe = (): void => {
      link.publish(probeTopic, utf8("{}"), 0);
      timers.after(echo.periodMs, probe);
    };
    const subscribe = async (): Promise<void> => {
      if (!(await link.subscribe("nara/#")))
        return abort("the broker rejected the subscription to nara/#");
      void ping();
      resetProbeTimeout(responseTimeoutMs);
      probe();
    };
    const link = plaza.value.connect({
      clientId,
      onOpen: () => void subscribe(),
      onFrame(frame) {
        if (frame.topic !== probeTopic) return onFrame(frame);
        resetProbeTimeout(echo.timeoutMs);
        resolve(ok({ link, ended }));
      },
      onClosed: ({ error }) => abort(errorText(connectionErrors, error)),
    });
  });

type SendQueue = ReturnType<typeof createSendQueue>;
type OutgoingMessage = Parameters<Uplink["publish"]>;

/**
 * The send window. After this many bytes, sending pauses until the broker has acknowledged them.
 */
const windowBytes = 64 * 1024;
const sizeOf = ([, payload]: OutgoingMessage): number => payload.length + 1024;

/**
 * Creates a bounded FIFO queue with a send window for backpressure. Without the window, a ping on a
 * slow link would time out behind a flood of messages, and cause an unnecessary failover. Each client
 * IP may fill only a small part of the queue, to limit head-of-line blocking.
 */
export function createSendQueue(link: Pick<PlazaLink, "publish" | "whenRead">) {
  const queue: OutgoingMessage[] = [];
  let queuedBytes = 0;
  const queuedBytesByNetwork = new Map<string, number>();
  let unconfirmedBytes = 0;

  const addQueuedBytes = (network: string | undefined, bytes: number): void => {
    queuedBytes += bytes;
    if (network === undefined) return;
    const total = (queuedBytesByNetwork.get(network) ?? 0) + bytes;
    if (total === 0) queuedBytesByNetwork.delete(network);
    else queuedBytesByNetwork.set(network, total);
  };
  const isFullFor = (network: string | undefined): boolean =>
    queuedBytes > limits.plaza.queueBytes ||
    (network !== undefined &&
      (queuedBytesByNetwork.get(network) ?? 0) > limits.clientIp.uplinkBytes);

  const sendUpTo = (maxBytes: number): void => {
    while (unconfirmedBytes < maxBytes) {
      const message = queue.shift();
      if (message === undefined) return;
      const [topic, payload, qos, network] = message;
      addQueuedBytes(network, -sizeOf(message));
      unconfirmedBytes += sizeOf(message);
      link.publish(topic, payload, qos);
    }
  };
  const sendWindow = async (): Promise<void> => {
    if (unconfirmedBytes >= windowBytes) return;
    sendUpTo(windowBytes);
    if (unconfirmedBytes < windowBytes) return;
    await link.whenRead?.();
    unconfirmedBytes = 0;
    void sendWindow();
  };

  return {
    /** Queues a message. Returns false if the queue is full and the message is dropped. */
    publish(...[topic, payload, qos, network]: OutgoingMessage): boolean {
      if (isFullFor(network)) return false;
      // Copy the payload, because it may be a view that pins a much larger buffer.
      const message: OutgoingMessage = [topic, Buffer.from(payload), qos, network];
      queue.push(message);
      addQueuedBytes(network, sizeOf(message));
      void sendWindow();
      return true;
    },
    /** Sends all queued messages regardless of the window. Call it before closing the link. */
    flush: () => sendUpTo(Number.POSITIVE_INFINITY),
  };
}
