/**
 * The rule for when a user may know that another nara was there. Users see their own and their
 * friends' visits to the minute, and those of programs too. Of any other person, they see:
 *
 * | what | precision |
 * |---|---|
 * | the first and the last visit, once the person has left | the day (days.ts) |
 * | an event that needed only the person's presence, such as an arrival, a ping or a welcome | the day, unless the user's nara witnessed it |
 * | the timeline of the person's visits | none |
 * | what the person chose to do or say | exact |
 */

import type { EventFacts } from "../../nara/events/event-facts.ts";
import { presenceIn } from "../../nara/events/presence-traces.ts";
import { toWholeDay } from "./days.ts";
import type { Judge } from "./gate.ts";

/** Returns whether the time of an event would tell the user of a stranger's visit. */
export function revealsVisit(facts: EventFacts, atMs: number, judge: Judge): boolean {
  if (judge.wasThereAt(atMs)) return false;
  if (judge.standingOf({ name: facts.observer ?? facts.actor }) === "own") return false;
  const isResident = (name: string): boolean => judge.standingOf({ name }) === "resident";
  return presenceIn(facts, isResident).some((name) => judge.hidesVisitsOf({ name }));
}

/** Returns the time of an event, or only its day. */
export const shownTimeOf = (facts: EventFacts, atMs: number, judge: Judge): number =>
  revealsVisit(facts, atMs, judge) ? toWholeDay(atMs) : atMs;
