/**
 * Tests the pacing of the scenes that the home screen plays during a long session in a village with
 * active residents.
 */

import { expect, test } from "vitest";
import { msOf } from "../../../src/nara/base/nanoseconds.ts";
import { jokeKeyOf } from "../../../src/nara/events/quips.ts";
import { createNewsReader } from "../../../src/ui/features/scene/scene-player.ts";
import { createSceneQueue } from "../../../src/ui/features/scene/scene-queue.ts";
import type { News } from "../../../src/ui/features/scene/scenes.ts";
import { createRecentLines } from "../../../src/ui/naras/spoken-lines.ts";
import { openLivelyVillage } from "../../support/lively-village.ts";

const minutes = 30;

test("the first minute plays every kind of scene, later minutes about two scenes each, and no text repeats", async () => {
  const { clock, openPage } = await openLivelyVillage({ residentCount: 7 });
  const visitor = openPage("ana");
  const nowMs = (): number => msOf(clock.nowNs());
  const visitStartMs = nowMs();
  const readNews = createNewsReader();
  const queue = createSceneQueue({
    myName: visitor.name,
    recentLines: createRecentLines(nowMs),
    maxCrowd: () => 4,
    isPerson: () => false,
    isFriend: () => false,
    visitStartMs: () => visitStartMs,
  });
  const played: { readonly second: number; readonly news: News }[] = [];
  for (let second = 0; second < minutes * 60; second++) {
    await clock.pass({ seconds: 1 });
    const view = visitor.view();
    for (const news of readNews(view.activities, view.me.lastStartAtMs, nowMs())) queue.add(news);
    const [news] = queue.next(nowMs()) ?? [];
    if (news !== undefined) played.push({ second, news });
  }

  const firstMinute = played.filter(({ second }) => second < 60).map(({ news }) => news.type);
  expect(firstMinute).toEqual(
    expect.arrayContaining(["howdy", "tease", "postcard-carried", "wave"]),
  );
  const laterCount = played.length - firstMinute.length;
  expect(laterCount / (minutes - 1)).toBeGreaterThan(1.4);
  expect(laterCount / (minutes - 1)).toBeLessThan(2.1);
  const texts = played.flatMap(({ news }) =>
    news.type === "tease" ? jokeKeyOf(news) : "card" in news ? news.card.message : [],
  );
  expect(texts).toEqual([...new Set(texts)]);
});
