import { expect, test } from "vitest";
import { sourceOfAddress } from "../entry/sources.ts";
import { villageLimits } from "../limits.ts";
import { createVillageNames } from "./village-names.ts";

const { max, countedMs } = villageLimits.namesPerAddress;
const names = Array.from({ length: 10 * max }, (_, at) => `reader-${at}`);

test("an address cannot collect readers over time, and gets the places of silent ones back", () => {
  let nowMs = 0;
  const claimName = createVillageNames(() => nowMs);
  const office = sourceOfAddress("203.0.113.9");
  for (; nowMs < 10 * countedMs; nowMs += countedMs / 2) {
    expect(names.filter((name) => claimName(office, name))).toEqual(names.slice(0, max));
  }
  expect(claimName(office, "reader-0")).toBe(true);
  nowMs += countedMs;
  expect(names.slice(max).filter((name) => claimName(office, name))).toHaveLength(max - 1);
});

test("an IPv6 /48 can have only four times the readers of one address", () => {
  const claimName = createVillageNames(() => 0);
  const accepted = names.filter((name, at) =>
    claimName(sourceOfAddress(`2001:db8:1:${at.toString(16)}00::1`), name),
  );
  expect(accepted).toHaveLength(4 * max);
});

const [home, phone, attacker] = [
  sourceOfAddress("192.0.2.1"),
  sourceOfAddress("192.0.2.2"),
  sourceOfAddress("203.0.113.9"),
];

test("nobody can use the name of a reader from another address", () => {
  let nowMs = 0;
  const claimName = createVillageNames(() => nowMs);
  for (; nowMs < 2 * countedMs; nowMs += 15_000) {
    expect([claimName(home, "alice"), claimName(attacker, "alice")]).toEqual([true, false]);
  }
});

test("a reader whose address changes can use its name again after 35 s, however often it tries", () => {
  let nowMs = 0;
  const claimName = createVillageNames(() => nowMs);
  claimName(home, "alice");
  for (; nowMs < 35_000; nowMs += 1_000) expect(claimName(phone, "alice")).toBe(false);
  expect(claimName(phone, "alice")).toBe(true);
});

test("somebody who takes the name of a reader during a short break cannot lock the reader out", () => {
  let nowMs = 0;
  const claimName = createVillageNames(() => nowMs);
  claimName(home, "alice");
  nowMs += 60_000;
  claimName(attacker, "alice");
  expect(claimName(home, "alice")).toBe(true);
});
