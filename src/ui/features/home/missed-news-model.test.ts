import fc from "fast-check";
import { expect, test } from "vitest";
import type { Gesture } from "../../../app/activity/activity.ts";
import { createCut } from "../../base/cut.ts";
import { type Closeness, groupMissed, type MissedRow, selectShown } from "./missed-news-model.ts";

/** The actor's name begins with how well the user knows it. */
const gesture = (actor: `${Closeness}-${number}`, atMs: number, type = "tease"): Gesture => {
  const base = { id: `${actor} ${atMs}`, atMs, actor, target: "me", isMine: true };
  return type === "tease"
    ? { ...base, type: "tease", reason: "random", isOwnIdea: false }
    : { ...base, type: "wave" };
};
const newCut = () => createCut<MissedRow>(({ id }) => id);
const group = (gestures: readonly Gesture[], cut = newCut()) =>
  groupMissed(gestures, ({ actor }) => actor.split("-")[0] as Closeness, cut);

test("a sender has one row, which leads with its latest tease", () => {
  const teases = [1, 2, 3].map((atMs) => gesture("regular-1", atMs));
  expect(group([...teases, gesture("regular-1", 4, "wave")])).toEqual({
    rows: [{ id: "regular-1", lead: teases[2] }],
    folded: [],
  });
});

test("a single newcomer's fresh tease comes before the older ones of regulars", () => {
  const older = [1, 2, 3, 4].map((atMs) => gesture(`regular-${atMs}`, atMs));
  const { rows } = group([...older, gesture("newcomer-1", 5)]);
  expect(rows.map(({ id }) => id)).toEqual(["newcomer-1", "regular-4", "regular-3"]);
});

test("a flood of newcomers takes no row, hides no friend, and loses nobody", () => {
  const senders = (closeness: Closeness, min: number, max: number) =>
    fc
      .array(fc.nat(), { minLength: min, maxLength: max })
      .map((times) => times.map((atMs, at) => gesture(`${closeness}-${at}`, atMs)));
  fc.assert(
    fc.property(
      senders("friend", 0, 20),
      senders("regular", 0, 8),
      senders("newcomer", 4, 100),
      (friends, regulars, newcomers) => {
        const { rows, folded } = group([...newcomers, ...regulars, ...friends]);
        expect(rows.map(({ id }) => id.split("-")[0])).toEqual([
          ...friends.map(() => "friend"),
          ...regulars.slice(0, 3).map(() => "regular"),
        ]);
        expect(rows.length + folded.length).toBe([friends, regulars, newcomers].flat().length);
      },
    ),
  );
});

test("a missed gesture is marked as read if, and only if, the card is shown", () => {
  const kinds = fc.array(fc.record({ isMail: fc.boolean(), isMissed: fc.boolean() }));
  fc.assert(
    fc.property(kinds, fc.boolean(), (drawn, isCardShown) => {
      const unread = drawn.map(({ isMail }, at): Gesture => {
        const event = gesture(`friend-${at}`, at);
        return isMail
          ? { ...event, mail: { friendKey: "key", id: event.id, isUnread: true } }
          : event;
      });
      const missed = unread.filter((_, at) => drawn[at]?.isMissed);
      const shown = selectShown(unread, new Set(missed.map(({ id }) => id)), isCardShown);
      const marked = missed.filter(({ mail }) =>
        mail ? shown.mail.includes(mail) : shown.hasAllEvents,
      );
      expect(marked).toEqual(isCardShown ? missed : []);
    }),
    { seed: 1 },
  );
});

test("a row is not folded away when other senders follow", () => {
  const gestures = [1, 2, 3, 4].map((atMs) => gesture(`newcomer-${atMs}`, atMs));
  const cut = newCut();
  const { rows } = group(gestures.slice(0, 3), cut);
  expect(group(gestures, cut)).toMatchObject({ rows, folded: [{ id: "newcomer-4" }] });
});
