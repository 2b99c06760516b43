import { expect, onTestFinished, test, vi } from "vitest";
import { createBroker } from "./broker.ts";

function startBroker() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const broker = createBroker({ monotonicMs: () => Date.now() });
  const delivered: string[] = [];
  broker.join({ deliver: ({ topic }) => delivered.push(topic), close() {} }).subscribe("nara/#");
  return {
    publish: (topic: string, bytes = 1) => broker.publish(topic, new Uint8Array(bytes)),
    deliveredWithin(ms: number): readonly string[] {
      vi.advanceTimersByTime(ms);
      return delivered.splice(0);
    },
  };
}

const [ana, ben, howdy] = ["nara/newspaper/ana", "nara/newspaper/ben", "nara/plaza/howdy"];

test("a quiet plaza delivers a newspaper at once, and batches the next ones for a second", () => {
  const { publish, deliveredWithin } = startBroker();
  publish(ana);
  expect(deliveredWithin(1)).toEqual([ana]);
  publish(ben);
  expect(deliveredWithin(500)).toEqual([]);
  publish(ana);
  expect(deliveredWithin(500)).toEqual([ben, ana]);
});

test("any other message takes the waiting newspapers along, in order", () => {
  const { publish, deliveredWithin } = startBroker();
  publish(ana);
  deliveredWithin(1);
  for (const topic of [ben, howdy, ana]) publish(topic);
  expect(deliveredWithin(20)).toEqual([ben, howdy, ana]);
});

test("waiting newspapers do not fill the queue", () => {
  const { publish, deliveredWithin } = startBroker();
  for (let count = 0; count < 1000; count++) {
    expect(publish(ana, 50_000)).toBe(true);
    deliveredWithin(1);
  }
});
