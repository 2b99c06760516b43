import { expect, test } from "vitest";
import { createGate } from "../../../src/app/gate/gate.ts";
import { beliefsService } from "../../../src/library/beliefs.ts";
import { createNara } from "../../../src/nara/nara.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { isAttentive } from "../../../src/nara/trust/personality-filter.ts";
import { openSleepyVillage } from "../../support/sleepy-village.ts";

test("the beliefs include clout from before another nara's flood of postcards", async () => {
  const village = await openSleepyVillage(1, 7);
  for (const [name, count] of [
    ["ana", 1],
    ["ben", 80],
  ] as const) {
    const person = village.addPerson(name);
    const page = await village.open(person);
    for (let sent = 0; sent < count; sent++)
      await village.during(unwrap(page.sendPostcard("a")), 3);
    await village.close(person);
  }
  await village.clock.pass({ minutes: 10 });
  const bot = Array.from({ length: 20 }, (_, index) =>
    village.server.addPage(`bot-${index}`, (deps) =>
      createNara({ ...deps, services: [beliefsService] }),
    ),
  ).find(({ identity }) => isAttentive(identity.personality))!;
  bot.start();
  await village.clock.pass({ seconds: 20 });
  const { cloutAt, cloutHistory, ...beliefs } = bot.instance().runtime.apiOf(beliefsService);
  const judge = createGate({ policy: () => "shown", tiesOf: () => ({}) }).open();
  const explainClout = (name: string) => beliefs.explainClout(name, judge);
  expect(explainClout("ana").points).toBeGreaterThan(2);
  expect(explainClout("ben").points).toBeLessThan(2 * explainClout("ana").points);

  const moments = cloutHistory("ana", judge);
  const { atMs, points } = moments.find(({ deed }) => deed?.topic === "postcard")!;
  expect(cloutAt(atMs, judge)[0]).toEqual({ name: "ana", nickname: "", points });
  expect(cloutAt(atMs, judge).map(({ name }) => name)).not.toContain("ben");
  expect(moments.at(-1)?.points).toBeCloseTo(explainClout("ana").points, 9);
});
