import { expect, test } from "vitest";
import type { TraceBatch } from "../../../../app/view/trace-view.ts";
import { map as texts } from "../../../../locales/en/network/map.ts";
import { asShownName } from "../../../../shared/display-name.ts";
import { sampleEvent } from "../../../testing/sample-event.ts";
import { signalsOf } from "./signals.ts";

const atMs = 1_000_000;
const origin = { path: "plaza" } as const;
const tease = { ...sampleEvent(2, "lumi", atMs), target: "bram" };
const signals = (...entries: TraceBatch["entries"]) =>
  signalsOf(entries, { me: "me", texts, shownName: (name) => asShownName(name.toUpperCase()) });

test("a broadcast ripples from its sender, and a mesh message flies to its recipient", () => {
  expect(
    signals(
      { atMs, type: "sent", message: { kind: "howdy", transport: "plaza" } },
      { atMs, type: "sent", message: { kind: "stash:store", transport: "mesh", peer: "oda" } },
      {
        atMs,
        type: "received",
        message: { kind: "zine", transport: "mesh", peer: "pim", eventCount: 12 },
      },
    ),
  ).toMatchObject([
    { type: "ripple", from: "me", label: "howdy" },
    { type: "flight", from: "me", to: "oda", label: "stash (encrypted note)" },
    { type: "flight", from: "pim", to: "me", label: "zine · 12 events" },
  ]);
});

test("a tease names its target, even if the nara is too chill to store it", () => {
  const remark = [{ type: "remark", from: "lumi", label: "teases BRAM" }];
  expect(signals({ atMs, type: "stored", event: tease, origin })).toMatchObject(remark);
  expect(
    signals({ atMs, type: "dropped", reason: "filtered", event: tease, origin }),
  ).toMatchObject(remark);
});

test("nothing is drawn for an unproven sender, or for an old or repeated tease", () => {
  expect(
    signals(
      { atMs, type: "received", message: { kind: "social", transport: "plaza" } },
      { atMs, type: "stored", event: { ...tease, isHearsay: true }, origin },
      { atMs, type: "stored", event: { ...tease, atMs: 0 }, origin },
      { atMs, type: "dropped", reason: "duplicate", event: tease, origin },
    ),
  ).toEqual([]);
});
