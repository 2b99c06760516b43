/**
 * Shares the connection to a broker among all who publish through it. Only a few bytes are on their way at a
 * time. The others wait here, and their senders take turns. So on a slow link, a flood delays only its sender.
 */
import type { PlazaLink, PlazaQos } from "../../nara/base/ports.ts";
import { limits } from "../base/limits.ts";

export interface FairSender {
  /**
   * False if too much waits, and the message is lost.
   *
   * @param sender the same text for all messages of one source
   */
  publish(sender: string, topic: string, payload: Uint8Array, qos: PlazaQos): boolean;
  /** Gives the link all that waits. It is about to close. */
  flush(): void;
}

type OutgoingMessage = Parameters<PlazaLink["publish"]>;

/** After this many bytes, the broker must confirm that it has read them. */
const windowBytes = 64 * 1024;
const sizeOf = ([, payload]: OutgoingMessage): number => payload.length + 1024;

export function createFairSender(link: Pick<PlazaLink, "publish" | "whenRead">): FairSender {
  /** The sender whose turn is next comes first. */
  const queues = new Map<string, { bytes: number; readonly messages: OutgoingMessage[] }>();
  let waitingBytes = 0;
  let unconfirmedBytes = 0;

  const sendUpTo = (maxBytes: number): void => {
    for (const [sender, queue] of queues) {
      if (unconfirmedBytes >= maxBytes) return;
      queues.delete(sender);
      const message = queue.messages.shift();
      if (message === undefined) continue;
      queues.set(sender, queue);
      queue.bytes -= sizeOf(message);
      waitingBytes -= sizeOf(message);
      unconfirmedBytes += sizeOf(message);
      link.publish(...message);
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
    publish(sender, topic, payload, qos) {
      const queue = queues.get(sender) ?? { bytes: 0, messages: [] };
      if (queue.bytes > limits.connection.queueBytes) return false;
      if (waitingBytes > limits.plaza.waitingBytes) return false;
      // A copy, because the payload may be a small part of a large buffer.
      const message: OutgoingMessage = [topic, Buffer.from(payload), qos];
      queue.messages.push(message);
      queue.bytes += sizeOf(message);
      waitingBytes += sizeOf(message);
      queues.set(sender, queue);
      void sendWindow();
      return true;
    },
    flush: () => sendUpTo(Number.POSITIVE_INFINITY),
  };
}
