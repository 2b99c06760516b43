import { expect, test } from "vitest";
import { matchesSearch, namesOf, shortened } from "./names.ts";

/** Returns the display names for these naras. The first nara is the user's own. */
const shown = (nicknames: Record<string, string>): string[] => {
  const naras = Object.entries(nicknames).map(
    ([name, nickname], at) => ({ name, nickname, kind: at === 0 ? "me" : "person" }) as const,
  );
  return Object.keys(nicknames).map(namesOf(naras).shownName);
};

test("a nara is shown by its nickname, or by its name if it has none", () => {
  expect(shown({ alice: "Mochi", bob: "Bob", carol: "" })).toEqual(["Mochi", "Bob", "carol"]);
});

test("a generated name loses its number unless another nara has the same words", () => {
  const naras = { "calm-owl-001": "", "salty-donut-996": "", "calm-owl-002": "", "Pi.local": "" };
  expect(shown(naras)).toEqual(["Calm Owl", "Salty Donut", "Calm Owl 002", "Pi.local"]);
});

test("a nickname and a short name cannot be mistaken for each other", () => {
  expect(shown({ alice: "", "salty-donut-996": "", eve: "Salty Donut" }).slice(1)).toEqual([
    "Salty Donut 996",
    "Salty Donut (eve)",
  ]);
  expect(shown({ "salty-donut-996": "", eve: "Salty Donut" })).toEqual([
    "Salty Donut",
    "Salty Donut (eve)",
  ]);
});

test("a plain nickname is shown without the real name, in any script and with emoji", () => {
  const nicknames = { alice: "", bob: "José María", carol: "Аня", dave: "さくら 🌸" };
  expect(shown(nicknames)).toEqual(["alice", "José María", "Аня", "さくら 🌸"]);
});

test("two naras with nearly the same nickname can be told apart", () => {
  expect(shown({ alice: "", bob: "Ben", eve: "bén!" })).toEqual([
    "alice",
    "Ben (bob)",
    "bén! (eve)",
  ]);
});

test.each([
  "Mochi",
  "Alice",
  "bob",
  "noisy-bear-189",
  "\u0441alm\u2010berry\u2010495",
  "B\u0435n",
  "\u3164",
])("the nickname %s cannot impersonate another nara", (nickname) => {
  expect(shown({ alice: "Mochi", bob: "", eve: nickname })).toEqual([
    "Mochi",
    "bob",
    `${nickname} (eve)`,
  ]);
});

test("a right-to-left nickname is isolated from the surrounding text", () => {
  expect(shown({ alice: "שלום" })).toEqual(["\u2068שלום\u2069"]);
});

test("a zero-width non-joiner is allowed in a Persian nickname, but does not make it distinct", () => {
  const ali = { name: "a-b-1", nickname: "علی\u200cرضا", kind: "person" } as const;
  const twin = { ...ali, name: "a-b-2", nickname: "علیرضا" };
  expect(namesOf([ali]).shownName(ali.name)).not.toContain(ali.name);
  expect(namesOf([ali, twin]).shownName(ali.name)).toContain(ali.name);
});

test("a character keeps its name, and a user with the same nickname is shown with the real name", () => {
  const names = namesOf([
    { name: "calm-owl-001", nickname: "Pim", kind: "resident", character: "pim" },
    { name: "eve", nickname: "pim", kind: "person" },
  ]);
  expect(["calm-owl-001", "eve"].map(names.shownName)).toEqual(["Pim", "pim (eve)"]);
});

test("a stranger cannot impersonate a character by real name or by nickname", () => {
  const naras = namesOf([
    { name: "nara-fox-121", nickname: "Pim", kind: "resident", character: "pim" },
    { name: "Pim", nickname: "", kind: "resident", publicKey: "q3Zx9" },
    { name: "eve", nickname: "Pim", kind: "person" },
  ]);
  expect(["nara-fox-121", "Pim", "eve"].map(naras.shownName)).toEqual([
    "Pim",
    "Pim #q3Zx",
    "Pim (eve)",
  ]);
});

test("a shortened key keeps both ends", () => {
  expect(shortened("r8uXyMiSrvEVD/ZQYBG8lbNOzwk9FQ+5X9emkjTVRCQ=")).toBe("r8uXyMiS…kjTVRCQ=");
  expect(shortened("short")).toBe("short");
});

const villagers = [
  { name: "nara-star-123", kind: "resident", character: "lumi" },
  { name: "calm-owl-001", kind: "resident", character: "oda" },
  { name: "noisy-bear-189", kind: "person", nickname: "José" },
  { name: "moon", kind: "person", nickname: "Lumi" },
] as const;

test.each([
  ["Oda", ["calm-owl-001"]],
  ["calm-owl-001", ["calm-owl-001"]],
  ["Calm Owl 001", ["calm-owl-001"]],
  ["JOSE", ["noisy-bear-189"]],
  ["lumi", ["nara-star-123", "moon"]],
  ["Lumi (moon)", ["moon"]],
  ["Bram", []],
])("a search for %s finds %j", (text, found) => {
  const { shownName } = namesOf(villagers);
  const matching = villagers.filter((nara) => matchesSearch(nara, text, shownName(nara.name)));
  expect(matching.map(({ name }) => name)).toEqual(found);
});

test("the lookup for websites knows characters, but no nicknames", () => {
  const { shownName } = namesOf(villagers).withoutNicknames();
  expect(["nara-star-123", "noisy-bear-189"].map(shownName)).toEqual(["Lumi", "Noisy Bear"]);
});

test("a name with a trailing dot is not shown as the nara without it", () => {
  const { shownName } = namesOf([{ name: "calm-owl-001", nickname: "Ben", kind: "person" }]);
  expect(["calm-owl-001", "calm-owl-001."].map(shownName)).toEqual(["Ben", "calm-owl-001."]);
});

test.each(["Lum\u0456", "Lumi\u3164", "\u041e\u0501\u0430", "Lum1"])(
  "the lookalike name %s is shown with its key",
  (name) => {
    const { shownName } = namesOf([
      { name, publicKey: "q3Zxabcd", kind: "program" },
      { name: "calm-owl-001", character: "lumi", kind: "resident" },
    ]);
    expect(shownName(name)).toBe(`${name} #q3Zx`);
  },
);

test("a masked name is shown as a word, in every form", () => {
  const names = namesOf([], "alguien");
  const forms = [names.shownName, names.bareName, names.withoutNicknames().shownName];
  expect(forms.map((form) => form("?"))).toEqual(["alguien", "alguien", "alguien"]);
});
