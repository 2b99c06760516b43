/** What a page learns about the time of a visit that it has missed (app/gate/visit-times.ts). */

import { expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import { toWholeDay } from "../../../src/app/gate/days.ts";
import { admitView } from "../../../src/app/outputs/outputs.ts";
import { gateService } from "../../../src/app/services/gate.ts";
import { msOf } from "../../../src/nara/base/nanoseconds.ts";
import type { Result } from "../../../src/nara/base/result.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { admitResult } from "../../support/page-feed.ts";
import { openSleepyVillage, type SleepyVillage } from "../../support/sleepy-village.ts";

/** Returns all that a page can show about a nara, as its gate admits it. */
async function showAbout(name: string, page: AppNara, { during }: SleepyVillage) {
  const judge = () => page.runtime.apiOf(gateService).forPages.open();
  const shown = async <Value>(
    command: string,
    result: Promise<Result<Value, { readonly code: string }>>,
  ) => admitResult(command, await during(unwrap(result)), judge());
  const describeLife = await shown("describeLife", page.describeLife(name));
  const { entries } = await shown("recallEvents", page.recallEvents({ nara: name, limit: 500 }));
  const { neighbours, activities } = admitView(page.view(), judge());
  const events = await Promise.all(entries.map(({ id }) => unwrap(page.explainEvent(id))));
  return {
    neighbour: neighbours.find((nara) => nara.name === name),
    activities: activities.filter(({ actor, target }) => actor === name || target === name),
    entries,
    events: events.map((event) => admitResult("explainEvent", event, judge())),
    describeLife,
    listCloutMoments: await shown("listCloutMoments", page.listCloutMoments(name)),
    describeUptime: await shown("describeUptime", page.describeUptime(name)),
    explainBeliefs: await shown("explainBeliefs", page.explainBeliefs(name)),
    explainOpinion: await shown("explainOpinion", page.explainOpinion(page.view().me.name, name)),
    listCheckpoints: await shown("listCheckpoints", page.listCheckpoints(name)),
  };
}

/** Finds the Unix times within a period, whatever their unit, with the text before each. */
const findTimes = (data: object, fromMs: number, toMs: number): string[] =>
  [...JSON.stringify(data).matchAll(/(?<=(.{0,60}\W))(\d{10})(?:\d{3}|\d{9})?\b/g)]
    .filter(
      ([, , seconds]) => Number(seconds) >= fromMs / 1000 - 1 && Number(seconds) <= toMs / 1000,
    )
    .map(([time, before]) => `${before}${time}`);

test.each([1, 2])(
  "a friend sees a missed visit to the minute, and a stranger its day (seed %d)",
  async (seed) => {
    const village = await openSleepyVillage(seed);
    const { clock, during, open, close } = village;
    const nowMs = () => msOf(clock.nowNs());
    const [ana, ben, cleo] = [
      village.addPerson("ana"),
      village.addPerson("ben"),
      village.addPerson("cleo"),
    ];
    await clock.pass({ minutes: 7 * seed });
    const fromMs = nowMs();
    const [anasPage, bensPage] = [await open(ana), await open(ben)];
    const { code } = await during(unwrap(anasPage.invite()));
    await during(unwrap(bensPage.acceptInvitation(code)));
    await clock.pass({ minutes: 16 });
    await close(ana);
    const toMs = nowMs();
    await clock.pass({ minutes: 10 * seed });

    const cleosPage = await open(cleo);
    const ofStranger = await showAbout("ana", cleosPage, village);
    expect(ofStranger.neighbour).toMatchObject({ lastSeenAtMs: toWholeDay(toMs), isRegular: true });
    expect(ofStranger.entries.map(({ type }) => type)).toContain("goodbye");
    expect(findTimes(ofStranger, fromMs, toMs)).toEqual([]);

    const ofFriend = await showAbout("ana", bensPage, village);
    expect(toMs - ofFriend.neighbour!.lastSeenAtMs).toBeLessThan(60_000);
    expect(findTimes(ofFriend.describeUptime, fromMs, toMs)).not.toEqual([]);

    const resident = cleosPage.view().neighbours.find(({ isBootstrapPeer }) => isBootstrapPeer)!;
    expect((await showAbout(resident.name, cleosPage, village)).describeUptime.hasTimeline).toBe(
      true,
    );
  },
);
