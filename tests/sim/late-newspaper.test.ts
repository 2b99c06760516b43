import { expect, test } from "vitest";
import type { Plaza } from "../../src/nara/base/ports.ts";
import { createWorld } from "./world.ts";

test("a newspaper that arrives after its author's chau does not bring it online and is no restart", async () => {
  const world = createWorld({ seed: 1, linkQuality: {}, mallory: false });
  const heldBack: { readonly topic: string; readonly payload: Uint8Array }[] = [];
  let isHoldingBack = false;
  const holdingBackNewspapers = (plaza: Plaza): Plaza => ({
    ...plaza,
    connect(attempt) {
      const link = plaza.connect(attempt);
      return {
        ...link,
        publish(topic, payload, qos) {
          if (!isHoldingBack || !topic.includes("newspaper"))
            return link.publish(topic, payload, qos);
          heldBack.push({ topic, payload: payload.slice() });
          return true;
        },
      };
    },
  });
  const alice = world.addNara("alice");
  const bob = world.addNara("bob", { throughPlaza: holdingBackNewspapers });
  const stateOfBob = () => {
    const { online, restarts } = alice.instance().neighbours()[0]!.life;
    return [online, restarts];
  };
  await world.startNaras([alice, bob], { minutes: 1 });
  await world.pass({ minutes: 10 });
  isHoldingBack = true;
  await world.pass({ minutes: 5 });
  void bob.leave();
  await world.pass({ seconds: 2 });
  expect(stateOfBob()).toEqual(["OFFLINE", 0]);
  const late = heldBack.at(-1)!;
  world.publishAs("bob", late.topic, late.payload);
  await world.pass({ seconds: 1 });
  expect(stateOfBob()).toEqual(["OFFLINE", 0]);
  isHoldingBack = false;
  bob.start();
  await world.pass({ minutes: 1 });
  expect(stateOfBob()).toEqual(["ONLINE", 1]);
});
