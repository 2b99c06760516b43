/**
 * Joins the plazas that several servers have for one village. Each message goes over the bus, and comes back from
 * there. It is the length of its topic in two bytes, the topic and the payload.
 */

import { createListeners } from "../../nara/base/listeners.ts";
import type { PlazaFrame } from "../../nara/base/ports.ts";
import type { Bus } from "../cluster/bus.ts";
import type { Uplink } from "./uplink.ts";
import type { VillageId } from "./village-id.ts";
import { labelOf } from "./village-id.ts";

export function openBridge(bus: Bus, village: VillageId): Uplink {
  const subject = `plaza of ${labelOf(village)}`;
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
    publish(_sender, topic, payload) {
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
