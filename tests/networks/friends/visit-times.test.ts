/** What a page learns about the time of a visit that it has missed (app/gate/visit-times.ts). */
import { expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import { toWholeDay } from "../../../src/app/gate/days.ts";
import { gateService } from "../../../src/app/services/gate.ts";
import { msOf } from "../../../src/nara/base/nanoseconds.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { openSleepyVillage, type SleepyVillage } from "../../support/sleepy-village.ts";

/** Returns all that a page can show about a nara, as its gate admits it. */
async function showAbout(name: string, page: AppNara, { during }: SleepyVillage) {
  const describeLife = await during(unwrap(page.describeLife(name)));
  const { entries } = await unwrap(page.recallEvents({ nara: name, limit: 500 }));
  const { neighbours, activities } = page.view();
  const data = {
    neighbour: neighbours.find((nara) => nara.name === name),
    activities: activities.filter(({ actor, target }) => actor === name || target === name),
    entries,
    events: await Promise.all(entries.map(({ id }) => unwrap(page.explainEvent(id)))),
    describeLife,
    listCloutMoments: await unwrap(page.listCloutMoments(name)),
    describeUptime: await unwrap(page.describeUptime(name)),
    explainBeliefs: await unwrap(page.explainBeliefs(name)),
    explainOpinion: await unwrap(page.explainOpinion(page.view().me.name, name)),
    listCheckpoints: await unwrap(page.listCheckpoints(name)),
  };
  return page.runtime.apiOf(gateService).forPages.admit(data as object) as typeof data;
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
