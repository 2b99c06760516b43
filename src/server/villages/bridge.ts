/** Joins the plazas that the servers of a cluster have opened for the same village. */

import { createListeners } from "../../nara/base/listeners.ts";
import type { PlazaFrame } from "../../nara/base/ports.ts";
import type { Uplink } from "../../relay/plaza/uplink.ts";
import type { Bus } from "../cluster/bus.ts";

/**
 * Opens an uplink that bridges the plazas of one village across the servers of a cluster. Every
 * message is published on the message bus, and delivered locally when it comes back. A bus message
 * consists of the topic length (2 bytes, big-endian), the topic and the payload.
 */
export function openBridge(bus: Bus, villageLabel: string): Uplink {
  const subject = `plaza of ${villageLabel}`;
  const frames = createListeners<PlazaFrame>();
  const subscription = bus.subscribe(subject, ({ buffer, byteOffset, length }) => {
    const message = Buffer.from(buffer, byteOffset, length);
    if (length < 2) return undefined;
    const payloadOffset = 2 + message.readUInt16BE();
    const topic = message.toString("utf8", 2, payloadOffset);
    frames.notify({ topic, payload: message.subarray(payloadOffset), retained: false });
    return undefined;
  });
  const outages = createListeners<string>();
  const stopWatching = bus.onLost(() => outages.notify(busOutageText));
  return {
    addresses: [],
    publish(topic, payload) {
      const message = Buffer.concat([new Uint8Array(2), Buffer.from(topic), payload]);
      message.writeUInt16BE(Buffer.byteLength(topic));
      bus.publish(subject, message);
      return true;
    },
    onFrame: frames.add,
    onOutage: outages.add,
    outageReason: () => (bus.outage() === undefined ? undefined : busOutageText),
    async stop() {
      subscription.cancel();
      stopWatching();
    },
  };
}

/**
 * The outage reason that users see. The bus's own reason contains internal addresses, so it must
 * not be shown.
 */
const busOutageText = "this server is disconnected from the cluster";
