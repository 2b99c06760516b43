import { expect, test } from "vitest";
import {
  generateName,
  isGeneratedName,
  isGenericName,
  isValidOwnName,
  isValidPeerName,
  isVillageResidentName,
  villageResidentName,
} from "./names.ts";

test("a name is generated from the UTF-8 of the id, and an empty id gives unnamed-nara", () => {
  expect(generateName("")).toBe("unnamed-nara");
  expect(generateName("日本")).toMatch(/^[a-z]+-[a-z]+-\d{3}$/);
  expect(generateName("日本")).toBe(generateName("日本"));
});

test("every generated name is allowed for our naras and for others", () => {
  for (let id = 0; id < 50; id++) {
    const name = generateName(`id-${id}`);
    expect(isValidOwnName(name) && isValidPeerName(name), name).toBe(true);
  }
});

test("a generated name is recognised, and a user-chosen name is not", () => {
  for (let id = 0; id < 50; id++) expect(isGeneratedName(generateName(`id-${id}`))).toBe(true);
  for (const chosen of ["", "alice", "buy-pills-042", "mystic-pills-042", "mystic-pizza-042-now"]) {
    expect([chosen, isGeneratedName(chosen)]).toEqual([chosen, false]);
  }
});

test("a resident of a village has a generated name without its number", () => {
  expect(villageResidentName("mystic-pizza-042")).toBe("mystic-pizza");
  expect(
    ["mystic-pizza", "mystic-pizza-042", "mystic-pills", ""].filter(isVillageResidentName),
  ).toEqual(["mystic-pizza"]);
});

test.each(["a", "0", "blue-jay", "a-", "a".repeat(63)])(
  "our naras may have the name %j",
  (name) => {
    expect(isValidOwnName(name)).toBe(true);
  },
);

test.each(["", "-a", "Blue", "a_b", "a.b", "a b", "a\n", "río", "a".repeat(64), "a/b", "+"])(
  "our naras may not have the name %j",
  (name) => {
    expect(isValidOwnName(name)).toBe(false);
  },
);

test.each(["a", "Blue_Jay.7", "río", "日本", "٣", "-", "..", "𐐀".repeat(63)])(
  "other naras may have the name %j",
  (name) => {
    expect(isValidPeerName(name)).toBe(true);
  },
);

test.each([
  "",
  "a b",
  "a:b",
  "a/b",
  "#",
  "🦊",
  "<b>",
  "a\n",
  "a\u0000",
  "a\u202eb",
  "a\u200db",
  "ri\u0301o",
  "\ud800",
  "Ⅷ",
  "𐐀".repeat(64),
  "a".repeat(64),
])("other naras may not have the name %j", (name) => {
  expect(isValidPeerName(name)).toBe(false);
});

test.each([
  ["my-NixOS-box", true],
  ["0123456789ab", true],
  ["0123456789AB", true],
  ["0123456789a", false],
  ["0123456789ab\n", false],
  ["deb\u0130an", true],
  ["macbook", false],
  ["", false],
])("is %j generic? %j", (name, generic) => {
  expect(isGenericName(name)).toBe(generic);
});
