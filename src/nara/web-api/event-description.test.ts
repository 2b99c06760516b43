import { expect, test } from "vitest";
import {
  type EventKindName,
  newSyncEvent,
  type Payloads,
  type SyncEvent,
} from "../events/sync-event.ts";
import { describeEvent, quip } from "./event-description.ts";

const describeNew = <Kind extends EventKindName>(kind: Kind, payload: Partial<Payloads[Kind]>) =>
  describeEvent(newSyncEvent(kind, 1n, payload) as SyncEvent);

test("each kind of social event has its icon", () => {
  const icon = (type: string) => describeNew("social", { type, actor: "a", target: "b" }).icon;
  expect(["tease", "observed", "gossip", "service"].map(icon)).toEqual(["😈", "👀", "🗣️", "💬"]);
});

test("a tease is described with a quip about its target, or with its reason if there is no quip", () => {
  const tease = { type: "tease", actor: "alice", target: "bob" };
  expect(describeNew("social", { ...tease, reason: "comeback" })).toEqual({
    icon: "😈",
    text: "alice teases bob",
    detail: quip("comeback", "bob", "alice"),
  });
  expect(describeNew("social", { ...tease, reason: "because" }).detail).toBe("because");
  expect(describeNew("social", { ...tease, reason: "toString" }).detail).toBe("toString");
});

test("an observation describes what happened, and names the observer in its detail", () => {
  const report = { type: "observation", actor: "alice", target: "bob" };
  expect(describeNew("social", { ...report, reason: "offline" })).toMatchObject({
    text: "bob has left",
    detail: "spotted by alice",
  });
  const ownReport = { ...report, target: "alice", reason: "journey-complete" };
  expect(describeNew("social", ownReport)).toMatchObject({
    text: "A postcard came home to alice",
    detail: "",
  });
});

test("the quip depends on the code points of the target, and of the teaser if it is given", () => {
  const four = ["a", "b", "c", "d"].map((target) => quip("random", target));
  expect(new Set(four).size).toBe(4);
  expect(quip("random", "e")).toBe(four[0]);
  expect(quip("random", "🦊")).toBe(quip("random", String.fromCodePoint(0x1f98a + 4)));
  expect(new Set(["a", "b", "c", "d"].map((teaser) => quip("random", "e", teaser))).size).toBe(4);
  expect(quip("random", "ann", "bob")).not.toBe(quip("random", "bob", "ann"));
  expect(quip("comeback", "$&")).toContain("$&");
});

test("observations describe the nara that was observed", () => {
  const seen = { observer: "a", subject: "b" };
  const descriptions = [
    describeNew("observation", { ...seen, type: "restart", restart_num: 22n }),
    describeNew("observation", { ...seen, type: "first-seen" }),
    ...["ONLINE", "MISSING", "OFFLINE"].map((online_state) =>
      describeNew("observation", { ...seen, type: "status-change", online_state }),
    ),
  ];
  expect(descriptions.map(({ icon }) => icon)).toEqual(["🔄", "✨", "🟢", "❓", "🔴"]);
  for (const { text } of descriptions) expect(text).toMatch(/^b /);
  expect(descriptions[0]?.detail).toContain("22");
});

test("hey_there, chau, seen and checkpoint events are described", () => {
  expect(describeNew("hey-there", { From: "a", MeshIP: "10.0.0.1:9" })).toMatchObject({
    text: "a says hey there",
    detail: "one more chair",
  });
  expect(describeNew("chau", { From: "a" })).toMatchObject({ icon: "👋", text: "a says chau" });
  expect(describeNew("seen", { observer: "a", subject: "b", via: "owl" }).detail).toContain("owl");
  expect(describeNew("checkpoint", { subject: "b", voter_ids: ["x", "y"] }).text).toBe(
    "2 naras agreed on b's uptime",
  );
});
