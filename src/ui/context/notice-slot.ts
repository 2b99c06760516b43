/** Lets the parts of the Home page take turns, so that it shows one notice or suggestion at a time. */

import {
  type Accessor,
  createContext,
  createEffect,
  createMemo,
  onCleanup,
  useContext,
} from "solid-js";
import { createStore } from "solid-js/store";
import { isOneOf } from "../../app/activity/activity.ts";
import type { NaraView } from "../../app/view/view-parts.ts";

/**
 * In order of priority: what the user is in the middle of, the result of the user's own action, and then
 * what one tap settles before what may wait for days. A lost connection is shown even without its turn,
 * because it explains why nothing works.
 */
const notices = [
  "napping",
  "typing",
  "sign-in",
  "lost-device",
  "news",
  "dream",
  "connection",
  "letter",
  "sync",
  "challenge",
  "request",
  "present",
  "postcard",
  "note",
] as const;
/** Once a question is shown, no other question replaces it. */
const questions = ["name", "notifications", "recovery", "install"] as const;
const suggestions = ["website", "first-step", "pat", "nap", "clout"] as const;
type Claim = (typeof notices | typeof questions | typeof suggestions)[number];

interface NoticeSlot {
  /** Claims the slot while `isDue` returns true. Returns whether it is the claim's turn. */
  claim(name: Claim, isDue: Accessor<boolean>): Accessor<boolean>;
  holder: Accessor<Claim | undefined>;
}

/** Outside the Home page, a notice is shown whenever it is due. */
export const NoticeSlotContext = createContext<NoticeSlot>({
  claim: (_, isDue) => isDue,
  holder: () => undefined,
});

export const useNoticeSlot: NoticeSlot["claim"] = (name, isDue) =>
  useContext(NoticeSlotContext).claim(name, isDue);

export function createNoticeSlot(): NoticeSlot {
  const [due, setDue] = createStore<Partial<Record<Claim, boolean>>>({});
  const question = createMemo<Claim | undefined>((asked) =>
    asked !== undefined && due[asked] ? asked : questions.find((name) => due[name]),
  );
  const holder = createMemo(() =>
    [...notices, question(), ...suggestions].find((name) => name && due[name]),
  );
  return {
    claim(name, isDue) {
      createEffect(() => setDue(name, isDue()));
      onCleanup(() => setDue(name, false));
      return () => holder() === name;
    },
    holder,
  };
}

/** Returns whether the user has done something with another nara, or has returned on a later day. */
export const hasUserActed = ({
  activities,
  friends,
  me,
  plant,
}: Pick<NaraView, "activities" | "friends" | "me" | "plant">): boolean =>
  plant.steps > 0 ||
  friends.all.length > 0 ||
  activities.some(
    (activity) =>
      activity.actor === me.name &&
      (activity.type === "tease"
        ? !activity.isOwnIdea
        : isOneOf(activity, ["wave", "stamp", "game", "postcard", "postcard-home"])),
  );
