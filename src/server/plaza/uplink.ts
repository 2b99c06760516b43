/**
 * The one connection through which this server joins a plaza elsewhere (`--plaza`). All naras here publish
 * through it, and get what the broker sends. So pages never learn the operator's password.
 *
 * | state | meaning |
 * |---|---|
 * | open | a broker answers its pings |
 * | moving | it tries each address once, the next one first. The naras here stay connected |
 * | lost | none has answered. The naras here are disconnected and told why. It goes on trying |
 */

import { createNodePlaza } from "../../adapters/plaza/mqtt-node.ts";
import { newClientId } from "../../adapters/plaza/mqtt-plaza.ts";
import type { PlazaUrl } from "../../adapters/plaza/plaza-url.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Cancel, PlazaFrame, PlazaLink, PlazaQos } from "../../nara/base/ports.ts";
import { sleep } from "../../nara/base/retry.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import type { Bus } from "../cluster/bus.ts";

export interface Uplink {
  /** Of all brokers, without credentials. Empty for a bridge. */
  readonly addresses: readonly string[];
  /**
   * False if the message is lost.
   *
   * @param network the client IP that has sent it. Undefined for the server's own messages
   */
  publish(topic: string, payload: Uint8Array, qos: PlazaQos, network?: string): boolean;
  onFrame(listener: (frame: PlazaFrame) => void): Cancel;
  onLost(listener: (reason: string) => void): Cancel;
  /** Why the plaza is lost; "" if it is not. */
  trouble(): string;
  /** Sends what still waits, and disconnects. */
  stop(): Promise<void>;
}

export interface RemotePlaza {
  /** Brokers that carry the same plaza. Each may have its own user and password. */
  readonly urls: readonly PlazaUrl[];
  /** Accept any certificate. */
  readonly insecure: boolean;
}

type UplinkState =
  | { readonly is: "open"; readonly link: PlazaLink; readonly sender: SendQueue }
  | { readonly is: "moving" | "stopped" }
  | { readonly is: "lost"; readonly reason: string };

interface OpenLink {
  readonly link: PlazaLink;
  /** Resolves with the reason when the link has closed or fallen silent. */
  readonly ended: Promise<string>;
}

const pauseMs = 1000;
/** A broker that needs longer to accept a connection or to answer a ping is given up. */
const answerMs = 4000;

/** Refuses if no broker can be joined now. */
export async function openUplink(
  { clock, log }: Pick<ServerContext, "clock" | "log">,
  { urls, insecure }: RemotePlaza,
): Promise<Outcome<Uplink>> {
  const frames = createListeners<PlazaFrame>();
  const losses = createListeners<string>();
  const warn = (text: string): void => log({ level: "warn", service: "plaza", text });
  let state: UplinkState = { is: "moving" };
  const isIn = (wanted: UplinkState["is"]): boolean => state.is === wanted;
  let attempts = 0;
  const latestAddress = (): string => urls[(attempts - 1) % urls.length]?.address ?? "";

  const connect = ({ address, query, user, password }: PlazaUrl): Promise<Outcome<OpenLink>> =>
    new Promise((resolve) => {
      const plaza = createNodePlaza({
        url: address + query,
        user,
        password,
        rejectUnauthorized: !insecure,
      });
      if (!plaza.ok) return resolve(plaza);
      let end = (reason: string): void => resolve(refuse(reason));
      const giveUp = (reason: string): void => {
        stopTimer();
        end(reason);
        void link.close();
      };
      const expectAnswer = () => clock.after(answerMs, () => giveUp(`no answer from ${address}`));
      const ping = async (): Promise<void> => {
        stopTimer = expectAnswer();
        await link.ping?.();
        stopTimer();
        stopTimer = clock.after(2 * pauseMs, () => void ping());
      };
      const subscribe = async (): Promise<void> => {
        if (!(await link.subscribe("nara/#")))
          return giveUp("the broker refuses the topics nara/#");
        stopTimer();
        const ended = new Promise<string>((onEnded) => {
          end = onEnded;
        });
        resolve(accept({ link, ended }));
        void ping();
      };
      let stopTimer = expectAnswer();
      const link = plaza.value.connect({
        clientId: newClientId("nara-tab"),
        onOpen: () => void subscribe(),
        onFrame: frames.notify,
        onClosed: ({ reason }) => giveUp(reason),
      });
    });

  /** Tries each address once. The refusal is that of the last one. */
  const connectToAny = async (): Promise<Outcome<OpenLink>> => {
    let opened: Outcome<OpenLink> = refuse("no address");
    for (let left = urls.length; left > 0 && !opened.ok; left--) {
      const url = urls[attempts++ % urls.length];
      if (url !== undefined) opened = await connect(url);
    }
    return opened;
  };

  const stayConnected = async (first: OpenLink): Promise<void> => {
    for (let opened: Outcome<OpenLink> = accept(first); ; opened = await connectToAny()) {
      if (isIn("stopped")) return opened.ok ? opened.value.link.close() : undefined;
      // A broker that ends each connection at once must not be called without a pause.
      const pause = sleep(clock, pauseMs);
      if (opened.ok) {
        if (opened.value !== first) warn(`joined the plaza again, at ${latestAddress()}`);
        const { link } = opened.value;
        state = { is: "open", link, sender: createSendQueue(link) };
        const reason = await opened.value.ended;
        if (isIn("stopped")) return;
        warn(`${latestAddress()} is away, trying again: ${reason}`);
        state = { is: "moving" };
      } else {
        if (!isIn("lost")) warn(`the plaza is lost, trying again: ${opened.refusal}`);
        state = { is: "lost", reason: opened.refusal };
        losses.notify(opened.refusal);
      }
      await pause;
    }
  };

  const addresses = urls.map(({ address }) => address);
  const first = await connectToAny();
  if (!first.ok)
    return refuse(`the plaza ${addresses.join(", ")} cannot be joined: ${first.refusal}`);
  void stayConnected(first.value);
  return accept({
    addresses,
    publish: (...message) => state.is === "open" && state.sender.publish(...message),
    onFrame: frames.add,
    onLost: losses.add,
    trouble: () => (state.is === "lost" ? state.reason : ""),
    async stop() {
      const last = state;
      state = { is: "stopped" };
      if (last.is !== "open") return;
      last.sender.flush();
      await last.link.close();
    },
  });
}

type SendQueue = ReturnType<typeof createSendQueue>;
type OutgoingMessage = Parameters<Uplink["publish"]>;

/** After this many bytes, the broker must confirm that it has read them. */
const windowBytes = 64 * 1024;
const sizeOf = ([, payload]: OutgoingMessage): number => payload.length + 1024;

/**
 * A bounded FIFO queue with a send window. Without the window, a ping on a slow link would time out behind a
 * flood of messages, and the server would give up the broker. Each client IP may fill only a small part of the queue,
 * because all others wait behind its messages.
 */
export function createSendQueue(link: Pick<PlazaLink, "publish" | "whenRead">) {
  const waiting: OutgoingMessage[] = [];
  let waitingBytes = 0;
  const waitingBytesByNetwork = new Map<string, number>();
  let unconfirmedBytes = 0;

  const countWaiting = (network: string | undefined, bytes: number): void => {
    waitingBytes += bytes;
    if (network === undefined) return;
    const total = (waitingBytesByNetwork.get(network) ?? 0) + bytes;
    if (total === 0) waitingBytesByNetwork.delete(network);
    else waitingBytesByNetwork.set(network, total);
  };
  const isFullFor = (network = ""): boolean =>
    waitingBytes > limits.plaza.waitingBytes ||
    (waitingBytesByNetwork.get(network) ?? 0) > limits.source.uplinkBytes;

  const sendUpTo = (maxBytes: number): void => {
    while (unconfirmedBytes < maxBytes) {
      const message = waiting.shift();
      if (message === undefined) return;
      const [topic, payload, qos, network] = message;
      countWaiting(network, -sizeOf(message));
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
    /** False if the queue is full, and the message is lost. */
    publish(...[topic, payload, qos, network]: OutgoingMessage): boolean {
      if (isFullFor(network)) return false;
      // A copy, because the payload may be a small part of a large buffer.
      const message: OutgoingMessage = [topic, Buffer.from(payload), qos, network];
      waiting.push(message);
      countWaiting(network, sizeOf(message));
      void sendWindow();
      return true;
    },
    /** Gives the link all that waits. It is about to close. */
    flush: () => sendUpTo(Number.POSITIVE_INFINITY),
  };
}

/**
 * Joins the plazas that several servers have for one village. Each message goes over the bus, and comes back from
 * there. It is the length of its topic in two bytes, the topic and the payload.
 */
export function openBridge(bus: Bus, villageLabel: string): Uplink {
  const subject = `plaza of ${villageLabel}`;
  const frames = createListeners<PlazaFrame>();
  const subscription = bus.subscribe(subject, ({ buffer, byteOffset, length }) => {
    const message = Buffer.from(buffer, byteOffset, length);
    if (length < 2) return undefined;
    const payloadAt = 2 + message.readUInt16BE();
    const topic = message.toString("utf8", 2, payloadAt);
    frames.notify({ topic, payload: message.subarray(payloadAt), retained: false });
    return undefined;
  });
  const losses = createListeners<string>();
  const stopWatching = bus.onLost(() => losses.notify(lostText));
  return {
    addresses: [],
    publish(topic, payload) {
      const message = Buffer.concat([new Uint8Array(2), Buffer.from(topic), payload]);
      message.writeUInt16BE(Buffer.byteLength(topic));
      bus.publish(subject, message);
      return true;
    },
    onFrame: frames.add,
    onLost: losses.add,
    trouble: () => (bus.trouble() === "" ? "" : lostText),
    async stop() {
      subscription.cancel();
      stopWatching();
    },
  };
}

/** Pages show it. The reason of the bus names addresses that are not for them. */
const lostText = "this server cannot reach the others";
