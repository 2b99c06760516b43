import { expect, test } from "vitest";
import { listMailActivities } from "../../../app/services/friends/mail-activity.ts";
import { type NaraView, withDelta } from "../../../app/view/view-parts.ts";
import { sampleFriend } from "../../testing/sample-friends.ts";
import { quietView, type SampleName, sampleNews } from "../../testing/sample-news.ts";
import { sampleNeighbour } from "../../testing/sample-view.ts";
import { createNewsReader, createTrendReader } from "./scene-player.ts";

const nowMs = 1e12;
const view = quietView(nowMs);
const after = (before: NaraView, name: SampleName, atMs = nowMs, isMine = true): NaraView =>
  withDelta(before, sampleNews(name, before, atMs, isMine));

test("returns each activity once, and ignores activities from before the nara started", () => {
  const read = createNewsReader();
  read([], nowMs - 1000, nowMs);
  const teased = after(after(view, "wave", nowMs - 5000), "tease");
  expect(read(teased.activities, nowMs - 1000, nowMs)).toMatchObject([{ type: "tease" }]);
  expect(read(teased.activities, nowMs - 1000, nowMs)).toEqual([]);
});

test.each([
  ["postcard-home", true, 1],
  ["checkpoint", true, 1],
  ["checkpoint", false, 0],
  ["tease", true, 0],
] as const)(
  "%s (mine: %s) that happened while another page was open yields %i scenes, for one minute",
  (name, isMine, count) => {
    const activities = after(view, name, nowMs, isMine).activities;
    expect(createNewsReader()(activities, 0, nowMs + 59_000)).toHaveLength(count);
    expect(createNewsReader()(activities, 0, nowMs + 60_000)).toEqual([]);
  },
);

test("plays old mail from a friend once, unless the user has read it", () => {
  const friends = sampleFriend(sampleNeighbour(1, nowMs), [
    { type: "wave", state: "read" },
    { type: "letter" },
  ]);
  const activities = listMailActivities({ ...friends, pats: [] }, view.me.name);
  const read = createNewsReader();
  expect(read(activities, nowMs, nowMs)).toMatchObject([{ type: "letter", atMs: nowMs }]);
  expect(read(activities, nowMs, nowMs)).toEqual([]);
});

test("reports a neighbour's change of trend, but not the trend that it arrives with", () => {
  const read = createTrendReader();
  const fox = { ...sampleNeighbour(1, nowMs), trend: "hats" };
  expect(read([fox], nowMs)).toEqual([]);
  expect(read([{ ...fox, trend: "" }], nowMs)).toMatchObject([{ type: "trend", step: "leave" }]);
});
