import { expect, test } from "vitest";
import { buildId, type ToPage } from "../../worker/protocol.ts";
import { sampleSettings, sampleView } from "../testing/sample-view.ts";
import { applyMessage, emptyCopy, type HostCopy } from "./host-copy.ts";

const now = 1e12;
const snapshot: ToPage = {
  type: "state",
  epoch: "a",
  seq: 3,
  state: {
    status: "running",
    view: sampleView(3, now),
    settings: sampleSettings,
    village: "",
    outbox: [],
    storage: "working",
  },
};
const after = (...messages: readonly ToPage[]): HostCopy => {
  let known = emptyCopy;
  for (const message of messages) {
    const step = applyMessage(known, message);
    if (step.kind === "changed") known = step.copy;
  }
  return known;
};
const welcome: ToPage = { type: "welcome", protocol: buildId, epoch: "a" };
const delta = (seq: number, epoch = "a"): ToPage => ({
  type: "delta",
  epoch,
  seq,
  delta: { clockSkewMs: seq },
});

test("the copy takes a snapshot and the deltas after it", () => {
  const known = after(welcome, snapshot, delta(4), delta(5));
  expect(known.seq).toBe(5);
  expect(known.host.status === "running" && known.host.view.clockSkewMs).toBe(5);
});

test("a gap, another epoch or a delta before any snapshot means saying hello again", () => {
  const known = after(welcome, snapshot);
  expect(applyMessage(known, delta(5)).kind).toBe("gap");
  expect(applyMessage(known, delta(4, "b")).kind).toBe("gap");
  expect(applyMessage(after(welcome), delta(1)).kind).toBe("gap");
});

test("an old delta changes nothing", () => {
  expect(applyMessage(after(welcome, snapshot), delta(3)).kind).toBe("same");
});

test("a snapshot of a new epoch replaces the copy", () => {
  const known = after(welcome, snapshot, { ...snapshot, epoch: "b", seq: 0 } as ToPage);
  expect(known.epoch).toBe("b");
  expect(applyMessage(known, delta(1, "b")).kind).toBe("changed");
});
