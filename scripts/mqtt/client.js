/** The part of mqtt.js that mqtt-plaza.ts uses: the client, without any transport. */
import client from "mqtt/lib/client";

// In an ES module package, the default import of a CommonJS module is its whole `exports`.
export default { MqttClient: Reflect.get(client, "default") };
