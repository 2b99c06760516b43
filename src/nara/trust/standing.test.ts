import { expect, test } from "vitest";
import { createStanding, type GuideReport } from "./standing.ts";

const minutesPerDay = 1440;
const online = (...names: readonly string[]) => names.map((name) => ({ name, isOnline: true }));
const report = (publicKey: string, hasStanding: boolean): GuideReport => ({
  publicKey,
  hasStanding,
  knownMinutes: 60,
  onlineMinutes: 30,
});

/** Alice, who knows the key of everybody. The key of bob is "key of bob". */
function createStandingOfAlice() {
  const keyOf = (name: string): string => `key of ${name}`;
  const standing = createStanding({ me: keyOf("alice"), keyring: { keyOf, keyOfMainName: keyOf } });
  const passMinutes = (count: number, ...names: readonly string[]): void => {
    for (let minute = 0; minute < count; minute++) standing.minutePassed(online(...names));
  };
  return { standing, keyOf, passMinutes };
}

test("without guides, naras that were met in the first ten minutes have standing, and later ones do not", () => {
  const { standing, passMinutes } = createStandingOfAlice();
  passMinutes(30);
  expect(standing.has("bob")).toBe(true);
  passMinutes(10, "bob");
  expect([standing.has("bob"), standing.has("mallory")]).toEqual([true, false]);
  passMinutes(1, "bob", "mallory");
  expect([standing.has("alice"), standing.has("bob"), standing.has("mallory")]).toEqual([
    true,
    true,
    false,
  ]);
});

test("with guides, only they and those that most of them recommend have standing", () => {
  const { standing, keyOf, passMinutes } = createStandingOfAlice();
  passMinutes(3, "mallory");
  const guides = ["bob", "carol", "dave"].map(keyOf);
  standing.setGuides(guides);
  expect(["bob", "mallory", "erin"].map(standing.has)).toEqual([true, false, false]);
  standing.setReports(keyOf("bob"), [report(keyOf("erin"), true), report(keyOf("frank"), true)]);
  standing.setReports(keyOf("carol"), [report(keyOf("erin"), true), report(keyOf("frank"), false)]);
  standing.setReports(keyOf("mallory"), [report(keyOf("frank"), true)]);
  expect(["erin", "frank"].map(standing.has)).toEqual([true, false]);
  // What others recommend is not passed on.
  expect([...standing.ownKeys()].sort()).toEqual([keyOf("alice"), ...guides]);
  standing.setGuides([keyOf("frank")]);
  expect(["bob", "erin", "frank"].map(standing.has)).toEqual([false, false, true]);
});

test("a nara that was online for most of a day gets standing, but only one a week for five that have it", () => {
  const { standing, keyOf, passMinutes } = createStandingOfAlice();
  const guides = ["bob", "carol", "dave", "erin"];
  standing.setGuides(guides.map(keyOf));
  const sybils = Array.from({ length: 10 }, (_, index) => `sybil-${index}`);
  const countSybils = (): number => sybils.filter(standing.has).length;
  passMinutes(7 * minutesPerDay - 1, "frank");
  expect(standing.has("frank")).toBe(false);
  passMinutes(1, "frank");
  expect(standing.has("frank")).toBe(true);
  passMinutes(6 * minutesPerDay, "frank", ...sybils);
  expect(countSybils()).toBe(1);
  passMinutes(2 * 7 * minutesPerDay, ...sybils);
  expect(countSybils()).toBeLessThan(guides.length + 1);
  // Frank left weeks ago. He still counts, so forgetting him does not help the others.
  expect(standing.has("frank")).toBe(true);
});

test("a nara that was offline for most of the time gets no standing", () => {
  const { standing, keyOf } = createStandingOfAlice();
  standing.setGuides([keyOf("bob")]);
  for (let minute = 0; minute < 60 * minutesPerDay; minute++) {
    standing.minutePassed([{ name: "carol", isOnline: minute % 3 === 0 }]);
  }
  expect(standing.has("carol")).toBe(false);
});

test("the longest acquaintance counts, be it the own one or that of a guide", () => {
  const { standing, keyOf, passMinutes } = createStandingOfAlice();
  standing.setGuides([keyOf("bob")]);
  standing.setReports(keyOf("bob"), [report(keyOf("carol"), false)]);
  passMinutes(5, "carol", "dave");
  expect(standing.acquaintanceWith("carol")).toMatchObject({ knownMinutes: 60 });
  expect(standing.acquaintanceWith("dave")).toEqual({ knownMinutes: 5, onlineMinutes: 5 });
  expect(standing.acquaintanceWith("erin")).toEqual({ knownMinutes: 0, onlineMinutes: 0 });
});

test("a nara that was online for long, and came back for a short time, was online for long", () => {
  const { standing, keyOf, passMinutes } = createStandingOfAlice();
  standing.setEarlierAcquaintances(
    new Map([[keyOf("bob"), { knownMinutes: 100, onlineMinutes: 100 }]]),
  );
  passMinutes(2, "bob");
  for (let minute = 0; minute < 200; minute++) {
    standing.minutePassed([{ name: "bob", isOnline: false }]);
  }
  expect(standing.acquaintanceWith("bob")).toEqual({ knownMinutes: 202, onlineMinutes: 100 });
});

test("the version changes with everything that changes who has standing", () => {
  const { standing, keyOf, passMinutes } = createStandingOfAlice();
  const versions = [standing.version()];
  passMinutes(10, "bob");
  versions.push(standing.version());
  standing.setGuides([keyOf("carol")]);
  versions.push(standing.version());
  standing.setReports(keyOf("carol"), [report(keyOf("dave"), true)]);
  versions.push(standing.version());
  expect(new Set(versions).size).toBe(versions.length);
});
