import { expect, test } from "vitest";
import { utf8 } from "../codec/utf8.ts";
import { createGreetingRouter } from "./greeting-router.ts";

const newspaperOf = (name: string, text = name) => ({
  topic: `nara/newspaper/${name}`,
  payload: utf8(text),
});
const howdyTo = (name: string) => ({
  topic: "nara/plaza/howdy",
  payload: utf8(`{"From":"lumi","To":"${name}","Seq":1}`),
});

function openPlaza() {
  const add = createGreetingRouter();
  const join = (name: string) => {
    const client = add(name);
    return { ...client, received: client.subscribed(`nara/peer/${name}`) };
  };
  return { add, join };
}

test("a newcomer gets the latest newspaper of each nara that is there, in its own name", () => {
  const { join } = openPlaza();
  const [ana, bob, cleo, mallory] = [join("ana"), join("bob"), join("cleo"), join("mallory")];
  ana.published(newspaperOf("ana", "old"));
  ana.published(newspaperOf("ana"));
  bob.published(newspaperOf("bob"));
  bob.leave();
  cleo.published(newspaperOf("cleo"));
  cleo.published({ topic: "nara/plaza/chau", payload: utf8("{}") });
  mallory.published(newspaperOf("ana", "forged"));
  mallory.published(newspaperOf("mallory", "x".repeat(5000)));

  expect(join("dana").received).toEqual([newspaperOf("ana")]);
});

test("a howdy to one of ours skips our other naras, and Go naras hear and get all as ever", () => {
  const { add, join } = openPlaza();
  const [ana, bob] = [join("ana"), join("bob")];
  const go = add("gopher");
  ana.published(newspaperOf("ana"));

  expect(go.subscribed("nara/newspaper/#")).toEqual([]);
  expect([ana, bob, go].map((it) => it.wants(howdyTo("ana")))).toEqual([true, false, true]);
  expect([ana, bob, go].map((it) => it.wants(howdyTo("gopher")))).toEqual([true, true, true]);
});
