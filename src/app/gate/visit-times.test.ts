import fc from "fast-check";
import { expect, test } from "vitest";
import { common, dates } from "../../locales/en/common.ts";
import { common as spanish } from "../../locales/es/common.ts";
import { factsOf } from "../../nara/events/event-facts.ts";
import { newSyncEvent } from "../../nara/events/sync-event.ts";
import { dayOf, isWholeDay, toWholeDay } from "./days.ts";
import { createGate } from "./gate.ts";
import { isRegular } from "./regulars.ts";
import type { Ties } from "./standing.ts";

const ties: Record<string, Ties> = {
  me: { isOwn: true },
  friend: { isFriend: true },
  resident: { isResident: true },
  program: {},
  stranger: {},
};
const arrivedAtMs = new Date(2027, 2, 30, 12).getTime();
const gate = createGate({
  policy: () => "folded",
  tiesOf: ({ name = "" }) => ties[name] ?? {},
  visits: { isPerson: (name) => name !== "program", wasThereAt: (atMs) => atMs >= arrivedAtMs },
});

const names = fc.constantFrom(...Object.keys(ties));
/** Whole seconds of the week around the user's arrival. */
const times = fc
  .integer({ min: -6 * 86_400, max: 86_400 })
  .map((offsetS) => arrivedAtMs + offsetS * 1000)
  .filter((atMs) => !isWholeDay(atMs));
const check = (property: fc.IProperty<unknown[]> | fc.IRawProperty<unknown, false>) =>
  fc.assert(property as fc.IProperty<unknown>, { seed: 1, numRuns: 300 });

/** Admits data, and checks that admitting it again changes nothing. */
function admit<Value extends object>(data: Value): Value {
  const admitted = gate.admit(data as object);
  expect(gate.admit(admitted)).toBe(admitted);
  return admitted as Value;
}

test("only an absent stranger's visits lose their time of day, and a regular stays one", () => {
  const states = fc.constantFrom("ONLINE", "OFFLINE", "MISSING", undefined);
  check(
    fc.property(names, states, times, fc.nat(3600), (name, online, firstSeenAtMs, stayS) => {
      const lastSeenAtMs = firstSeenAtMs + stayS * 1000;
      const nara = { name, online, firstSeenAtMs, lastRestartAtMs: firstSeenAtMs, lastSeenAtMs };
      const shown = admit({ neighbours: [nara] }).neighbours[0]!;
      expect(isRegular(shown)).toBe(isRegular(nara));
      if (name !== "stranger" || online === "ONLINE") return void expect(shown).toBe(nara);
      for (const field of ["firstSeenAtMs", "lastRestartAtMs", "lastSeenAtMs"] as const)
        expect([isWholeDay(shown[field]), dayOf(shown[field])]).toEqual([true, dayOf(nara[field])]);
    }),
  );
});

test("an event dates a stranger's visit only if somebody chose it, or the user was there", () => {
  const automatic = [
    { type: "ping" },
    { type: "seen" },
    { type: "tease", isOwnIdea: true },
    factsOf(newSyncEvent("social", 1n, { type: "observation", reason: "wave-on-return" })),
  ];
  const chosen = [{ type: "wave" }, { type: "stamp" }, { type: "tease", isOwnIdea: false }];
  const kinds = fc.constantFrom(...automatic, ...chosen);
  check(
    fc.property(kinds, names, names, times, (kind, actor, target, atMs) => {
      const facts = { ...kind, actor, target };
      const { event, term } = admit({
        event: { ...facts, atMs, source: "{}" },
        term: { facts, atMs },
      });
      const isHidden =
        (automatic.includes(kind) || actor === "resident") &&
        [actor, target].includes("stranger") &&
        actor !== "me" &&
        atMs < arrivedAtMs;
      const shownAtMs = isHidden ? toWholeDay(atMs) : atMs;
      expect([event.atMs, term.atMs, event.source]).toEqual([
        shownAtMs,
        shownAtMs,
        isHidden ? "" : "{}",
      ]);
    }),
  );
});

test("an embed dates a stranger's last action only while it is fresh", () => {
  check(
    fc.property(names, times, (name, atMs) => {
      const { lastAction } = admit({ name, lastAction: { action: "chau", atMs } });
      expect(lastAction.atMs).toBe(
        name === "stranger" && atMs < arrivedAtMs ? toWholeDay(atMs) : atMs,
      );
    }),
  );
});

test("a time that was never known stays unknown", () => {
  expect(admit({ name: "stranger", lastSeenAtMs: 0 }).lastSeenAtMs).toBe(0);
});

test("a whole day is worded as a day", () => {
  const days = [0, 1, 2, 5].map((ago) => new Date(2027, 2, 30 - ago).getTime());
  const wordsIn = ({ timeAgo }: typeof common) => days.map((day) => timeAgo(arrivedAtMs, day));
  expect(wordsIn(common)).toEqual(["today", "yesterday", "2 days ago", "5 days ago"]);
  expect(wordsIn(spanish)).toEqual(["hoy", "ayer", "hace 2 días", "hace 5 días"]);
  expect(dates.dateAndTime(days[0]!)).toBe("30 March 2027");
});
