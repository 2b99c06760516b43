/**
 * Chooses the joke for a tease. A tease carries only a reason, from which each nara picks a quip out
 * of its own catalogue (docs/reference/protocol/ui-and-api.md §b, Quips).
 */

const teaseReasons = [
  "high-restarts",
  "nice-number",
  "comeback",
  "trend-abandon",
  "random",
] as const;

/** The tease reasons that have quips. Other naras may send any string as a reason. */
export type TeaseReason = (typeof teaseReasons)[number];

/** The quips of one language. `{}` is a placeholder for the name of the teased nara. */
export type Quips = Readonly<Record<TeaseReason, readonly [string, string, string, string]>>;

const quipsPerReason = 4;
/** The reason `random` is the most common, so each language has this many plain jokes for it. */
const plainJokeCount = 40;

export const hasQuips = (reason: string): reason is TeaseReason =>
  teaseReasons.some((known) => known === reason);

/** What determines the joke of a tease. */
export interface JokeSource {
  /** The id of the event or the mail, in hex. */
  readonly id: string;
  readonly actor: string;
  readonly target: string;
  readonly reason: string;
  /** Present if the actor has written its own text. The tease then has no joke. */
  readonly foldedReason?: string;
}

/** Returns which of its reason's jokes a tease gets. The choice is the same on all devices. */
export const jokeIndexOf = ({ id, actor, target, reason }: JokeSource): number =>
  reason === "random"
    ? Number.parseInt(id.slice(0, 8), 16) % plainJokeCount
    : chosenQuip(reason, target, actor);

/** Returns a key that identifies a tease's joke in every language. */
export function jokeKeyOf(tease: JokeSource): string {
  if (tease.foldedReason !== undefined) return `folded by ${tease.actor}`;
  return hasQuips(tease.reason) ? `${tease.reason} ${jokeIndexOf(tease)}` : tease.reason;
}

/** Returns the index of the quip that `teaser` uses for `target`. */
export const chosenQuip = (reason: string, target: string, teaser: string): number =>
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
