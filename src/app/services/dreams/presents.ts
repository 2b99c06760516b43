/**
 * Tracks on how many days the user has met the residents, and which presents the user has earned
 * that way (docs/explanation/interface.md). Each of the seven characters gives three presents, one
 * for each part of its story. A village may have fewer than seven residents, so a meeting counts
 * for all characters, and the absent ones post their presents.
 * Meetings and opened presents are grow-only sets (a CRDT). Meetings on different devices therefore
 * merge without conflict, and each day counts once.
 */

import * as v from "valibot";
import { service } from "../../../nara/runtime/service.ts";
import { command } from "../../../nara/runtime/service-api.ts";
import { type CharacterId, characterName, characters } from "../../base/characters.ts";
import { collection } from "../../user-data/records.ts";
import { type UserData, userDataService } from "../../user-data/user-data.ts";

export interface PresentsView {
  /** The number of opened presents. */
  readonly presentCount: number;
  /** All seven characters, including those that do not live in this village. */
  readonly characters: readonly CharacterView[];
}

export interface CharacterView {
  readonly id: CharacterId;
  readonly name: string;
  /**
   * The number of days with a meeting. Counting stops when the last present is due, which bounds
   * the stored data.
   */
  readonly daysMet: number;
  /** The presents in story order. */
  readonly presents: readonly PresentView[];
}

export interface PresentView {
  readonly part: StoryPart;
  /** The value of `daysMet` at which the present becomes due. */
  readonly dueAtDays: number;
  readonly state: "not-due" | "waiting" | "opened";
}

const storyParts = [0, 1, 2] as const;
export type StoryPart = (typeof storyParts)[number];

/**
 * The number of days with a meeting that each present requires. All values are distinct, so a user
 * who visits daily gets at most one present a day.
 */
const dueAtDays: Readonly<Record<CharacterId, readonly [number, number, number]>> = {
  pim: [2, 7, 21],
  oda: [3, 9, 23],
  bram: [4, 11, 25],
  fen: [5, 13, 27],
  ivo: [6, 15, 28],
  lumi: [8, 17, 29],
  zuzu: [10, 19, 30],
};

/** The set of meetings. Record ids have the form `CHARACTER DAY`. */
export const meetings = collection("meetings", v.literal(true), { isAutomatic: true });
/** The set of opened presents. Record ids have the form `CHARACTER PART`. */
export const openedPresents = collection("presents", v.literal(true));

/** Returns the number of presents that the user has opened. */
export const countPresents = (userData: Pick<UserData, "ids">): number =>
  userData.ids(openedPresents).length;

export const presentsService = service({
  name: "presents",
  needs: { userData: userDataService },
  setup(nara, { userData }) {
    userData.watch(meetings, nara.viewChanged);
    userData.watch(openedPresents, nara.viewChanged);

    const meetResidents = (day: number) =>
      userData.update((transaction) => {
        for (const id of characters) {
          const { presents } = viewCharacter(userData, id);
          // The fixed timestamp 0 makes all devices create identical records.
          if (presents.some(({ state }) => state === "not-due"))
            transaction.set(meetings, `${id} ${day}`, true, 0);
        }
      });

    const openPresent = (id: CharacterId) =>
      userData.update((transaction) => {
        const present = viewCharacter(userData, id).presents.find(
          ({ state }) => state === "waiting",
        );
        if (present !== undefined) transaction.set(openedPresents, `${id} ${present.part}`, true);
      });

    return {
      views: {
        presents: (): PresentsView => ({
          presentCount: countPresents(userData),
          characters: characters.map((id) => viewCharacter(userData, id)),
        }),
      },
      commands: {
        /**
         * Records that the user met a resident on a day (days since 1970-01-01 in the user's
         * time zone). Idempotent.
         */
        meetResidents: command({
          takes: [v.pipe(v.number(), v.integer())],
          sends: false,
          run: meetResidents,
        }),
        /** Opens the first waiting present of a character, if there is one. */
        openPresent: command({ takes: [v.picklist(characters)], sends: false, run: openPresent }),
      },
    };
  },
});

function viewCharacter(userData: UserData, id: CharacterId): CharacterView {
  const daysMet = userData.ids(meetings).filter((meeting) => meeting.startsWith(`${id} `)).length;
  const stateOf = (part: StoryPart): PresentView["state"] => {
    if (userData.get(openedPresents, `${id} ${part}`)) return "opened";
    return daysMet >= dueAtDays[id][part] ? "waiting" : "not-due";
  };
  return {
    id,
    name: characterName(id),
    daysMet,
    presents: storyParts.map((part) => ({
      part,
      dueAtDays: dueAtDays[id][part],
      state: stateOf(part),
    })),
  };
}
