import { expect, test } from "vitest";
import { createFairSender } from "./fair-sender.ts";

function startWithSlowBroker() {
  const topics: string[] = [];
  let confirm = (): void => {};
  const sender = createFairSender({
    publish: (topic) => topics.push(topic) > 0,
    whenRead: () =>
      new Promise((resolve) => {
        confirm = resolve;
      }),
  });
  const flood = (from: string): readonly boolean[] =>
    Array.from({ length: 40 }, () => sender.publish(from, from, new Uint8Array(100_000), 0));
  const read = async (): Promise<void> => {
    confirm();
    await new Promise(setImmediate);
  };
  return { sender, topics, flood, read };
}

test("a message leaves at once while the broker keeps up", () => {
  const { sender, topics } = startWithSlowBroker();
  for (const topic of ["a", "b", "c"]) sender.publish("alice", topic, new Uint8Array(500), 0);
  expect(topics).toEqual(["a", "b", "c"]);
});

test("a flood loses messages, and delays another sender by only one of them", async () => {
  const { sender, topics, flood, read } = startWithSlowBroker();
  expect(flood("mallory")).toContain(false);
  expect(sender.publish("alice", "alice", new Uint8Array(500), 0)).toBe(true);
  await read();
  await read();
  expect(topics.slice(0, 3)).toEqual(["mallory", "mallory", "alice"]);
});

test("what waits for many senders is bounded, and leaves at the end", () => {
  const { sender, topics, flood } = startWithSlowBroker();
  const accepted = Array.from({ length: 20 }, (_, at) => flood(`eve-${at}`))
    .flat()
    .filter(Boolean);
  expect(accepted.length).toBeLessThan(200);
  sender.flush();
  expect(topics).toHaveLength(accepted.length);
});
