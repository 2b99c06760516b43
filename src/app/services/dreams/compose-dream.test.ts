import { expect, test } from "vitest";
import { type Companion, composeDream, type Dream, type DreamSources } from "./compose-dream.ts";
import { captionsPerKind, type Occasion, placeNames, places } from "./places.ts";

const dayOf = (date: string): number => Date.parse(date) / 86_400_000;
const nara = (name: string): Companion => ({
  name,
  id: `id of ${name}`,
  aura: { primary: "#FFAA00", secondary: "#00AAFF" },
  personality: { agreeableness: 50, sociability: 50, chill: 50 },
});
const monday = dayOf("2027-01-04");
const everyOccasion = Object.values(places).filter(
  (occasion): occasion is Occasion => occasion !== undefined,
);

function dreamsOn(days: readonly number[], changes: Partial<DreamSources> = {}): Dream[] {
  const dreams: Dream[] = [];
  for (const day of days)
    dreams.push(
      composeDream({
        publicKey: "ana",
        dreamer: nara("ana"),
        day,
        firstDay: monday,
        earlierDreams: dreams,
        occasions: [],
        friends: [],
        company: [nara("pim"), nara("oda"), nara("bram")],
        ...changes,
      }),
    );
  return dreams;
}
const daily = (count: number): number[] =>
  Array.from({ length: count }, (_, index) => monday + index);
const placesOf = (dreams: readonly Dream[]): string[] => dreams.map(({ place }) => place);

test("the same soul and history give the same dreams, and another soul finds other places first", () => {
  expect(dreamsOn(daily(5))).toEqual(dreamsOn(daily(5)));
  expect(placesOf(dreamsOn(daily(5), { publicKey: "ben" }))).not.toEqual(
    placesOf(dreamsOn(daily(5))),
  );
});

test("no place repeats while there is a new one", () => {
  const dreams = dreamsOn(daily(placeNames.length), { occasions: everyOccasion });
  expect(placesOf(dreams).sort()).toEqual([...placeNames].sort());
});

test("a place does not appear before its occasion", () => {
  const occasions = placesOf(dreamsOn(daily(90))).map((name) => places[name as "whale"]);
  expect(new Set(occasions)).toEqual(new Set([undefined, "sunday", "full-moon", "birthday"]));
});

test("a Sunday, a full moon and a birthday bring their places on that day", () => {
  const dreams = dreamsOn(daily(31));
  const firstDayAt = (place: string) => dreams.find((dream) => dream.place === place)?.day;
  expect(firstDayAt("pancake-bed")).toBe(dayOf("2027-01-10"));
  expect(firstDayAt("moth-ball")).toBe(dayOf("2027-01-22"));
  expect(firstDayAt("cake-summit")).toBe(monday + 30);
});

test("occasions that passed during an absence bring their places after the return", () => {
  const [, ...later] = dreamsOn([monday, monday + 43, monday + 44, monday + 45]);
  expect(placesOf(later).sort()).toEqual(["cake-summit", "moth-ball", "pancake-bed"]);
});

test("a nara that has met nobody has a new dream every day for a month, and names nobody", () => {
  const dreams = dreamsOn(daily(31), { company: [] });
  expect(new Set(dreams.map(({ place, caption }) => `${place} ${caption}`)).size).toBe(31);
  expect(dreams.every(({ caption }) => caption < captionsPerKind)).toBe(true);
});

test("a dream about friendship stars the latest friend, who appears only once", () => {
  const ben = nara("ben");
  const [dream] = dreamsOn([monday + 1], {
    occasions: ["friend"],
    friends: [ben],
    company: [ben, nara("pim")],
  });
  expect(dream).toMatchObject({ place: "mountain", companions: [ben, nara("pim")] });
  expect(dream?.caption).toBeGreaterThanOrEqual(captionsPerKind);
});

test("a place that is unlocked late does not repeat until all others have appeared again", () => {
  const earlierDreams = dreamsOn(daily(90));
  for (const day of daily(104).slice(90)) {
    const [dream] = dreamsOn([day], {
      earlierDreams,
      occasions: ["friend"],
      friends: [nara("ben")],
    });
    earlierDreams.push(dream!);
  }
  const latest = placesOf(earlierDreams.slice(90));
  expect(latest[0]).toBe("mountain");
  expect(new Set(latest).size).toBe(latest.length);
});

test("after its first time, the Sunday dream comes only on Sundays", () => {
  const days = dreamsOn(daily(90)).flatMap(({ place, day }) =>
    place === "pancake-bed" ? day : [],
  );
  expect(days.length).toBeGreaterThan(1);
  expect(days.map((day) => new Date(day * 86_400_000).getUTCDay())).toEqual(days.map(() => 0));
});

test("a caption names a stranger only if its name is a generated one", () => {
  const isNamed = (name: string) =>
    dreamsOn([monday], { company: [nara(name)] }).some(({ caption }) => caption >= captionsPerKind);
  expect([isNamed("salty-donut-996"), isNamed("www.evil.example")]).toEqual([true, false]);
});
