import { expect, test } from "vitest";
import { zeroStatus } from "../../neighbours/status.ts";
import { newspaperTopic } from "../../runtime/greeting-topics.ts";
import {
  createReplayDetector,
  decodeNewspaper,
  encodeNewspaper,
  newspaperStatusText,
} from "./newspaper.ts";

const statusText = newspaperStatusText({ ...zeroStatus, flair: "🍀", observations: new Map() });
const wire = encodeNewspaper({ from: "alice", statusText, signature: "S" });

test("a newspaper round-trips through encoding and decoding, without observations", () => {
  const decoded = decodeNewspaper(newspaperTopic("alice"), wire);
  expect(decoded).toEqual({
    ok: true,
    value: { from: "alice", status: { ...zeroStatus, flair: "🍀" }, statusText, signature: "S" },
  });
});

test("the signed text is the raw Status, including whitespace and unknown fields", () => {
  const text = '{ "New":1, "Flair":"<" }';
  const spaced = `{"Signature":"S","Extra":[],"Status":  ${text} }`;
  const decoded = decodeNewspaper("nara/newspaper/alice", spaced);
  expect(decoded.ok && decoded.value.statusText).toBe(text);
});

test("if there are several Status keys, the last one counts", () => {
  const twice = '{"Status":{"Flair":"a"},"Status":{"Flair":"b"}}';
  const decoded = decodeNewspaper("nara/newspaper/alice", twice);
  expect(decoded.ok && decoded.value.status.flair).toBe("b");
});

test("the topic of a newspaper must contain a valid name", () => {
  for (const topic of ["nara/newspaper/", "nara/newspaper/a/b", "nara/newspaper/a:b"]) {
    expect(decodeNewspaper(topic, wire)).toEqual({ ok: false, error: "bad_name" });
  }
  expect(decodeNewspaper("nara/plaza/howdy", wire)).toEqual({ ok: false, error: "wrong_topic" });
});

test("a newspaper without a Status is rejected", () => {
  for (const empty of ['{"From":"x","Status":null}', '{"From":"x"}']) {
    expect(decodeNewspaper("nara/newspaper/x", empty)).toEqual({ ok: false, error: "invalid" });
  }
  expect(decodeNewspaper("nara/newspaper/x", '{"Status":[]}').ok).toBe(false);
});

test("a newspaper is the latest if its uptime is the highest since the author's last start", () => {
  const detector = createReplayDetector();
  const uptimesS = [60, 90, 90, 60, 91];
  const areLatest = uptimesS.map((uptimeS, index) =>
    detector.isLatest("alice", uptimeS, 100 * index),
  );
  expect(areLatest).toEqual([true, true, false, false, true]);
  expect(detector.isLatest("bob", 0, 500)).toBe(true);
  detector.forget("alice");
  expect(detector.isLatest("alice", 1, 500)).toBe(true);
});

test("a newspaper is also the latest if its uptime has grown by the time elapsed since a recent one", () => {
  const detector = createReplayDetector();
  expect(detector.isLatest("alice", 2_000_000, 0)).toBe(true);
  expect(detector.isLatest("alice", 60, 60)).toBe(false);
  expect(detector.isLatest("alice", 120, 125)).toBe(true);
  expect(detector.isLatest("alice", 120, 300)).toBe(false);
});
