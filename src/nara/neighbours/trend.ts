/** The names and emojis of trends (docs/reference/protocol/tables/trends.json; identity.md §8). */
import { founderOf } from "../identity/looks.ts";
import { isValidPeerName } from "../identity/names.ts";
import type { NaraStatus } from "./status.ts";

export interface Trend {
  /** "" for none. */
  readonly name: string;
  readonly emoji: string;
}

export const noTrend: Trend = { name: "", emoji: "" };

export const trendEmojis = [
  ...["✨", "🌈", "🔥", "💎", "🍄", "☄️", "🎨", "🎭", "🧶"],
  ...["🎬", "🎤", "🎧", "🎹", "🎷", "🎸", "🎻", "🎺", "🥁"],
] as const;
const fallbackEmoji = "🕶️";
/** Length of the longest emoji with joiners, in UTF-16 units. */
const longestEmoji = 16;

/**
 * Whether this can be the name of a trend. It begins with the name of its founder, which must be an
 * allowed name.
 */
export const isValidTrend = (trend: string): boolean =>
  hasStyleSuffix(trend) && isValidPeerName(founderOf(trend));

const hasStyleSuffix = (trend: string): boolean => trend !== founderOf(trend);

/** The emoji in a Status, or the default one if it is invalid. */
export const validEmoji = (emoji: string): string => (isEmoji(emoji) ? emoji : fallbackEmoji);

const isEmoji = (emoji: string): boolean =>
  emoji.length <= longestEmoji &&
  /^\p{Extended_Pictographic}/u.test(emoji) &&
  !/[\p{L}<>&"'\s]/u.test(emoji);

/** Removes an invalid trend from a Status. */
export function withoutBadTrend(status: NaraStatus): NaraStatus {
  if (status.trend === "") return status.trendEmoji === "" ? status : { ...status, trendEmoji: "" };
  if (!isValidTrend(status.trend)) return { ...status, trend: "", trendEmoji: "" };
  const trendEmoji = validEmoji(status.trendEmoji);
  return trendEmoji === status.trendEmoji ? status : { ...status, trendEmoji };
}
