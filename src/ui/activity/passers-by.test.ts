import { expect, test } from "vitest";
import type { Activity } from "../../app/activity/activity.ts";
import { withoutPassersBy } from "./passers-by.ts";

const atMs = 86_400_000;
const base = { id: "", atMs, actor: "bob", isMine: false };
const visit: Activity[] = [
  { ...base, type: "arrival" },
  { ...base, type: "howdy", isMine: true },
  { ...base, type: "wave", actor: "lumi", target: "bob" },
  { ...base, type: "goodbye", atMs: atMs + 60_000 },
];
const bob = { name: "bob", nickname: "", online: "OFFLINE", firstSeenAtMs: atMs } as const;

test("a short visit leaves nothing in the diary, whether it was witnessed or is hearsay", () => {
  expect(withoutPassersBy(visit, [bob], () => "person")).toEqual([]);
  expect(withoutPassersBy(visit, [], () => "unknown")).toEqual([]);
});

test.each([{ nickname: "Bob" }, { online: "ONLINE" }, { firstSeenAtMs: 1 }] as const)(
  "a neighbour with %o stays",
  (changes) =>
    expect(withoutPassersBy(visit, [{ ...bob, ...changes }], () => "person")).toEqual(visit),
);

test("a program stays, and so does a visitor who has waved at the user", () => {
  expect(withoutPassersBy(visit, [bob], () => "program")).toEqual(visit);
  const waved: Activity[] = [{ ...base, type: "wave", target: "me", isMine: true }, ...visit];
  expect(withoutPassersBy(waved, [bob], () => "person")).toEqual(waved);
});
