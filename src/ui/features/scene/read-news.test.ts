import { expect, test } from "vitest";
import { jokes as jokeTexts } from "../../../locales/en/scene.ts";
import { withDelta } from "../../../nara/view/view-parts.ts";
import { sampleFriend } from "../../testing/sample-friends.ts";
import { sampleNews } from "../../testing/sample-news.ts";
import { sampleNeighbour, sampleView } from "../../testing/sample-view.ts";
import { createFriendNewsReader, createNewsReader } from "./read-news.ts";

const nowMs = 1e12;

test("a restart has no scene if its nara has just come online", () => {
  const afterArrival = (agoMs: number) => {
    const empty = { ...sampleView(8, nowMs), timeline: [] };
    const restart = withDelta(empty, sampleNews("observation restart", empty, nowMs, false))
      .timeline[0]!;
    const arrival = {
      ...restart,
      ...({ id: "arrival", kind: "hey-there", action: "" } as const),
      ...{ actor: restart.target!, atMs: nowMs - agoMs },
    };
    const read = createNewsReader(jokeTexts);
    read({ ...empty, timeline: [arrival] }, nowMs);
    return read({ ...empty, timeline: [arrival, restart] }, nowMs).map(({ name }) => name);
  };
  expect(afterArrival(48_000)).toEqual([]);
  expect(afterArrival(600_000)).toEqual(["observation restart"]);
});

test("only my own checkpoint from while another page was open is news, for one minute", () => {
  const sample = sampleView(8, nowMs);
  const view = { ...sample, me: { ...sample.me, lastStartAtMs: 0 }, timeline: [] };
  const own = withDelta(view, sampleNews("checkpoint", view, nowMs)).timeline[0]!;
  const namesAfter = (ms: number, about: string) =>
    createNewsReader(jokeTexts)({ ...view, timeline: [{ ...own, about }] }, nowMs + ms).map(
      ({ name }) => name,
    );
  expect(namesAfter(59_000, view.me.name)).toEqual(["checkpoint"]);
  expect(namesAfter(60_000, view.me.name)).toEqual([]);
  expect(namesAfter(0, "fox")).toEqual([]);
});

test("what a friend did long ago is played once, unless the person has seen it", () => {
  const friends = sampleFriend(sampleNeighbour(1, nowMs), [
    { type: "wave", state: "read" },
    { type: "letter" },
    { type: "letter" },
    { type: "tease", text: "singing" },
  ]);
  const read = createFriendNewsReader(jokeTexts, "me");
  expect(read(friends, nowMs)).toMatchObject([
    { name: "letter", target: "me", atMs: nowMs },
    { name: "social tease", words: "lovely song. is it over?" },
  ]);
  expect(read(friends, nowMs)).toEqual([]);
});
