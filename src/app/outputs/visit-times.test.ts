import fc from "fast-check";
import { expect, test } from "vitest";
import { common, dates } from "../../locales/en/common.ts";
import { common as spanish } from "../../locales/es/common.ts";
import { type EventFacts, factsOf } from "../../nara/events/event-facts.ts";
import { encodeSyncEvent, newSyncEvent } from "../../nara/events/sync-event.ts";
import { admitEvent } from "../activity/shown-activity.ts";
import { dayOf, isWholeDay, toWholeDay } from "../gate/days.ts";
import { createGate } from "../gate/gate.ts";
import { isRegular } from "../gate/regulars.ts";
import type { Ties } from "../gate/standing.ts";
import { shownTimeOf } from "../gate/visit-times.ts";
import { absentPerson } from "../testing/absent-person.ts";
import { admitNeighbour } from "./naras.ts";

const ties: Record<string, Ties> = {
  me: { isOwn: true },
  friend: { isFriend: true },
  resident: { isResident: true },
  program: {},
  stranger: {},
};
const arrivedAtMs = new Date(2027, 2, 30, 12).getTime();
const judge = createGate({
  policy: () => "folded",
  tiesOf: ({ name = "" }) => ties[name] ?? {},
  visits: { isPerson: (name) => name !== "program", wasThereAt: (atMs) => atMs >= arrivedAtMs },
}).open();

const names = fc.constantFrom(...Object.keys(ties));
/** Whole seconds of the week around the user's arrival. */
const times = fc
  .integer({ min: -6 * 86_400, max: 86_400 })
  .map((offsetS) => arrivedAtMs + offsetS * 1000)
  .filter((atMs) => !isWholeDay(atMs));
const check = (property: fc.IProperty<unknown[]> | fc.IRawProperty<unknown, false>) =>
  fc.assert(property as fc.IProperty<unknown>, { seed: 1, numRuns: 300 });

test("only an absent stranger's visits lose their time of day, and a regular stays one", () => {
  const states = fc.constantFrom(...(["ONLINE", "OFFLINE", "MISSING", undefined] as const));
  check(
    fc.property(names, states, times, fc.nat(3600), (name, online, firstSeenAtMs, stayS) => {
      const lastSeenAtMs = firstSeenAtMs + stayS * 1000;
      const nara = {
        ...absentPerson(name),
        online,
        firstSeenAtMs,
        lastRestartAtMs: firstSeenAtMs,
        lastSeenAtMs,
      };
      const shown = admitNeighbour(nara, judge)!;
      expect(admitNeighbour(shown, judge)).toBe(shown);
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
      const facts = { ...kind, actor, target } as EventFacts;
      const source = encodeSyncEvent(newSyncEvent("social", 1n, { actor, target }));
      const event = admitEvent(
        { ...facts, id: "1", kind: "social", isMine: false, atMs, source },
        judge,
        {},
      )!;
      // A stamp answers a postcard, whose time is public.
      const isUnprompted =
        automatic.includes(kind) || (actor === "resident" && kind.type !== "stamp");
      const isHidden =
        isUnprompted &&
        [actor, target].includes("stranger") &&
        actor !== "me" &&
        atMs < arrivedAtMs;
      const shownAtMs = isHidden ? toWholeDay(atMs) : atMs;
      expect([event.atMs, shownTimeOf(facts, atMs, judge), event.source]).toEqual([
        shownAtMs,
        shownAtMs,
        isHidden ? "" : source,
      ]);
    }),
  );
});

test("a time that was never known stays unknown", () => {
  expect(admitNeighbour(absentPerson("stranger"), judge)?.lastSeenAtMs).toBe(0);
});

test("a whole day is worded as a day", () => {
  const days = [0, 1, 2, 5].map((ago) => new Date(2027, 2, 30 - ago).getTime());
  const wordsIn = ({ timeAgo }: typeof common) => days.map((day) => timeAgo(arrivedAtMs, day));
  expect(wordsIn(common)).toEqual(["today", "yesterday", "2 days ago", "5 days ago"]);
  expect(wordsIn(spanish)).toEqual(["hoy", "ayer", "hace 2 días", "hace 5 días"]);
  expect(dates.dateAndTime(days[0]!)).toBe("30 March 2027");
});
