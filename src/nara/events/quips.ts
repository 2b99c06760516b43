/**
 * Quips: the jokes that a page shows for teases. Only the reason of a tease is sent, and each nara
 * has its own texts (docs/reference/protocol/ui-and-api.md §b, Quips).
 */
import { quips as englishQuips } from "../../locales/en/nara.ts";
import type { Texts } from "../base/texts.ts";

const quipsPerReason = 4;

/** The reasons that this program knows. Others may tease for any reason. */
export type TeaseReason = keyof Texts["quips"];

export const hasQuips = (reason: string): reason is TeaseReason =>
  Object.hasOwn(englishQuips, reason);

/**
 * The quip for a reason and a target; "" for reasons without quips.
 *
 * @param teaser lets different naras say different things. Without it, the choice is that of the reference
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

/** Index of the quip that this teaser says. */
export const chosenQuip = (reason: TeaseReason, target: string, teaser: string): number =>
  // The order of the names counts, so that a reply never repeats the words of the tease.
  ((quipIndex(reason, target + teaser) ?? 0) + Number(teaser > target)) % quipsPerReason;

export const withTarget = (template: string | undefined, target: string): string =>
  template?.replace("{}", () => target) ?? "";

/** Index of the quip for a target (docs/reference/protocol/tables/tease-reasons.json, template_index). */
export function quipIndex(reason: string, target: string): number | undefined {
  if (!hasQuips(reason)) return undefined;
  let sum = 0;
  for (const character of target) sum += character.codePointAt(0) ?? 0;
  return sum % quipsPerReason;
}
