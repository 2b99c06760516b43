import { expect, test } from "vitest";
import { createSendQueue } from "./uplink.ts";

function startWithSlowBroker() {
  const topics: string[] = [];
  let confirm = (): void => {};
  const sender = createSendQueue({
    publish: (topic) => topics.push(topic) > 0,
    whenRead: () =>
      new Promise((resolve) => {
        confirm = resolve;
      }),
  });
  const flood = (topic: string, network?: string): readonly boolean[] =>
    Array.from({ length: 40 }, () => sender.publish(topic, new Uint8Array(100_000), 0, network));
  const read = async (): Promise<void> => {
    confirm();
    await new Promise(setImmediate);
  };
  return { sender, topics, flood, read };
}

test("a message leaves at once while the broker keeps up", () => {
  const { sender, topics } = startWithSlowBroker();
  for (const topic of ["a", "b", "c"]) sender.publish(topic, new Uint8Array(500), 0);
  expect(topics).toEqual(["a", "b", "c"]);
});

test("a slow broker gets the next message only when it has read a full window", async () => {
  const { topics, flood, read } = startWithSlowBroker();
  flood("large");
  expect(topics).toHaveLength(1);
  await read();
  expect(topics).toHaveLength(2);
});

test("one client IP delays others by only a few messages, and may send again when they have left", async () => {
  const { sender, topics, flood, read } = startWithSlowBroker();
  flood("eve", "192.0.2.1");
  expect(sender.publish("alice", new Uint8Array(500), 0, "192.0.2.2")).toBe(true);
  for (let count = 0; count < 8; count++) await read();
  expect(topics.at(-1)).toBe("alice");
  expect(flood("eve", "192.0.2.1")[0]).toBe(true);
});

test("what waits is bounded, and leaves at the end", () => {
  const { sender, topics, flood } = startWithSlowBroker();
  const accepted = Array.from({ length: 20 }, (_, at) => flood(`eve-${at}`))
    .flat()
    .filter(Boolean);
  expect(accepted.length).toBeLessThan(200);
  sender.flush();
  expect(topics).toHaveLength(accepted.length);
});
