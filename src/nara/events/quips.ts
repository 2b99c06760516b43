/**
 * Quips: the jokes that the UI shows for teases. A tease carries only a reason, from which each
 * nara picks a quip out of its own catalogue (docs/reference/protocol/ui-and-api.md §b, Quips).
 */
import { quips as englishQuips } from "../base/english.ts";
import type { Texts } from "../base/texts.ts";

const quipsPerReason = 4;

/** The tease reasons that have quips. Other naras may send any string as a reason. */
export type TeaseReason = keyof Texts["quips"];

export const hasQuips = (reason: string): reason is TeaseReason =>
  Object.hasOwn(englishQuips, reason);

/**
 * Returns the quip for a reason and a target, or "" if the reason has no quips.
 *
 * @param teaser varies the quip by the teasing nara. If omitted, the quip is the one that a Go nara
 *   would pick
 */
export function quip(
  reason: string,
  target: string,
  { quips }: Pick<Texts, "quips"> = { quips: englishQuips },
  teaser = "",
): string {
  if (!hasQuips(reason)) return "";
  return withTarget(quips[reason][chosenQuip(reason, target, teaser)], target);
}

/** Returns the index of the quip that `teaser` uses for `target`. */
export const chosenQuip = (reason: TeaseReason, target: string, teaser: string): number =>
  // The comparison gives a different result when teaser and target swap roles. A nara that teases
  // back therefore does not repeat the quip that it received.
  ((quipIndex(reason, target + teaser) ?? 0) + Number(teaser > target)) % quipsPerReason;

export const withTarget = (template: string | undefined, target: string): string =>
  template?.replace("{}", () => target) ?? "";

/**
 * Returns the index of the quip for a target as the protocol defines it, or undefined if the reason
 * has no quips (docs/reference/protocol/tables/tease-reasons.json, template_index).
 */
export function quipIndex(reason: string, target: string): number | undefined {
  if (!hasQuips(reason)) return undefined;
  let sum = 0;
  for (const character of target) sum += character.codePointAt(0) ?? 0;
  return sum % quipsPerReason;
}
