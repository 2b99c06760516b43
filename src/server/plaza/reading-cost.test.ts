import mqttPacket from "mqtt-packet";
import { expect, test } from "vitest";
import { readingCostBytes } from "./reading-cost.ts";

const publish = (payload: string, topic = "nara/plaza/howdy"): Buffer =>
  mqttPacket.generate({
    cmd: "publish",
    topic,
    payload,
    qos: 1,
    messageId: 34,
    dup: false,
    retain: false,
  });

const listOf = (value: string): string => `{"Events":[${Array(1000).fill(value)}]}`;

test("null costs as much as an empty object, because a nara makes one of it", () => {
  expect(readingCostBytes(publish(listOf("{}")))).toBe(100_100);
  expect(readingCostBytes(publish(listOf("null")))).toBe(100_100);
});

test("texts that others have written cannot make the message of a nara cost more", () => {
  const packet = publish(JSON.stringify({ reason: '{,null"\\'.repeat(100) }));
  expect(readingCostBytes(packet)).toBe(packet.length);
});

test("a quotation mark before the payload does not hide its values", () => {
  expect(readingCostBytes(publish(listOf("{}"), 'nara/newspaper/"'))).toBe(100_100);
});

test("a packet without a payload costs its length", () => {
  expect(readingCostBytes(mqttPacket.generate({ cmd: "disconnect" }))).toBe(2);
});
