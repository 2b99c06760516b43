import { expect, test } from "vitest";
import { cardEvent } from "../../../src/app/services/kept-postcards/post-events.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { openSleepyVillage, type SleepyVillage } from "../../support/sleepy-village.ts";

type Page = Awaited<ReturnType<SleepyVillage["open"]>>;

const textsOf = (page: Page) => page.view().keptPostcards.cards.map(({ message }) => message);
const heldBy = ({ server }: SleepyVillage) =>
  server.residents.flatMap((it) => it.instance().runtime.events({ kind: cardEvent }));

async function crash({ server, clock }: SleepyVillage) {
  server.crash();
  server.start();
  await clock.pass({ seconds: 40 });
}

test("three people who are never online together share a postcard for a week", async () => {
  const village = await openSleepyVillage(1);
  const [ana, ben, cleo] = [
    village.addPerson("ana"),
    village.addPerson("ben"),
    village.addPerson("cleo"),
  ];
  const author = await village.open(ana);
  await village.during(unwrap(author.sendPostcard("We meet on Thursday")), 2);
  expect(author.view().keptPostcards.cards).toMatchObject([{ isKept: true }]);
  ana.crash();
  await crash(village);

  const reader = await village.open(ben);
  const [card] = reader.view().keptPostcards.cards;
  expect(card).toMatchObject({ message: "We meet on Thursday", from: { name: "ana" } });
  const clout = () => reader.runtime.projections.clout.scores(1e10);
  const before = clout();
  await village.during(unwrap(reader.stampPostcard(card!.id, "🌸")), 2);
  expect(clout()).toEqual(before);
  await village.close(ben);

  await village.restartServer(6 * 24);
  expect(textsOf(await village.open(cleo))).toEqual(["We meet on Thursday"]);
  await village.close(cleo);
  const { cards } = (await village.open(ana)).view().keptPostcards;
  expect(cards).toMatchObject([{ isKept: true, stamps: [{ name: "ben", stamp: "🌸" }] }]);
  await village.close(ana);

  await village.restartServer(23);
  expect(heldBy(village)).not.toEqual([]);
  await village.clock.pass({ hours: 1, minutes: 6 });
  expect(heldBy(village)).toEqual([]);
});

test("a postcard can be taken back at once, by the id with which it was sent", async () => {
  const village = await openSleepyVillage(3);
  const author = await village.open(village.addPerson("ana"));
  const sent = unwrap(author.sendPostcard("oops"));
  await village.during(
    sent.then((id) => unwrap(author.withdrawPostcard(id))),
    3,
  );
  expect(textsOf(author)).toEqual([]);
});

test("an author keeps three cards, and one that is taken back stays away after a crash", async () => {
  const village = await openSleepyVillage(2);
  const ana = village.addPerson("ana");
  const author = await village.open(ana);
  const longest = "<".repeat(140) + "क्षि".repeat(70);
  for (const text of ["one", "two", longest, "four"])
    await village.during(unwrap(author.sendPostcard(text)), 3);
  expect(textsOf(author)).toEqual(["four", longest, "two"]);

  await village.during(
    unwrap(author.withdrawPostcard(author.view().keptPostcards.cards[0]!.id)),
    2,
  );
  ana.crash();
  await crash(village);
  const again = await village.open(ana);
  await village.during(unwrap(again.sendPostcard("five")), 3);

  expect(textsOf(await village.open(village.addPerson("ben")))).toEqual(["five", longest, "two"]);
});
