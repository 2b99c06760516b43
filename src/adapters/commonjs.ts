/**
 * The CommonJS packages that the relay uses. To `import` such a package, Node 20 first scans its
 * source for exports, and optimising that scanner costs about 10 MB that the process never releases.
 * `require` needs no scan.
 */
import { createRequire } from "node:module";

const require = createRequire(import.meta.url);

export const webSockets: typeof import("ws") = require("ws");
export const mqttPacket: typeof import("mqtt-packet") = require("mqtt-packet");
// By default, the first encoded packet allocates a buffer for each of the 65,536 two-byte numbers.
mqttPacket.writeToStream.cacheNumbers = false;

/** Loads mqtt.js, which only a process with an external broker needs. */
export const requireMqttClient = (): typeof import("mqtt").MqttClient => require("mqtt").MqttClient;
