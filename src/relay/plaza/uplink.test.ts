import { expect, onTestFinished, test } from "vitest";
import { startTestBroker } from "../../adapters/plaza/testing/test-broker.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { createSendQueue, openUplink } from "./uplink.ts";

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

test("messages are sent immediately while the broker keeps up", () => {
  const { sender, topics } = startWithSlowBroker();
  for (const topic of ["a", "b", "c"]) sender.publish(topic, new Uint8Array(500), 0);
  expect(topics).toEqual(["a", "b", "c"]);
});

test("after a full window, the next message waits until the broker has acknowledged it", async () => {
  const { topics, flood, read } = startWithSlowBroker();
  flood("large");
  expect(topics).toHaveLength(1);
  await read();
  expect(topics).toHaveLength(2);
});

test("a flood from one client IP delays others by only a few messages, and its quota recovers", async () => {
  const { sender, topics, flood, read } = startWithSlowBroker();
  flood("eve", "192.0.2.1");
  expect(sender.publish("alice", new Uint8Array(500), 0, "192.0.2.2")).toBe(true);
  for (let count = 0; count < 8; count++) await read();
  expect(topics.at(-1)).toBe("alice");
  expect(flood("eve", "192.0.2.1")[0]).toBe(true);
});

test("the queue is bounded, and flush sends all of it", () => {
  const { sender, topics, flood } = startWithSlowBroker();
  const accepted = Array.from({ length: 20 }, (_, index) => flood(`eve-${index}`))
    .flat()
    .filter(Boolean);
  expect(accepted.length).toBeLessThan(200);
  sender.flush();
  expect(topics).toHaveLength(accepted.length);
});

test("an outage does not count as connected time", async () => {
  const [clock, broker] = [createVirtualClock(), await startTestBroker()];
  onTestFinished(broker.stop);
  const plaza = [
    {
      scheme: "mqtt" as const,
      host: "127.0.0.1",
      port: broker.tcpPort,
      address: broker.tcpUrl,
      query: "",
      user: "",
      password: "",
    },
  ];
  const opened = await openUplink({ clock, log() {} }, { plaza, plazaInsecure: false });
  const uplink = opened.ok ? opened.value : undefined;
  if (uplink === undefined) throw new Error("the uplink has not opened");
  onTestFinished(uplink.stop);
  const healthChange = () => new Promise<void>((resolve) => uplink.onHealthChange(resolve));

  await clock.pass({ ms: 300 });
  broker.cut("nara-tab");
  await healthChange();
  await Promise.all([healthChange(), clock.sleep({ hours: 1 })]);
  await clock.pass({ ms: 200 });
  expect(uplink.connectedForMs()).toBe(500);
});
