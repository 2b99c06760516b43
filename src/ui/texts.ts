/** For files that do not take their texts from `texts/` yet. Add nothing here. */
import type { NaraView } from "../nara/view/view-parts.ts";
import { offlineText as offlineTextIn } from "./home/plaza-warnings.ts";
import { isCutOff, type ShownOnline } from "./shown-online.ts";
import { buzzLevel } from "./texts/amounts.ts";
import { commonTexts } from "./texts/en/common.ts";
import { noticesTexts } from "./texts/en/notices.ts";

export { forgottenEvents, sumOf } from "./forgotten-counts.ts";
export { sortNeighbours } from "./roster/sort-neighbours.ts";
export { shortened } from "./shortened.ts";
export { isCutOff, type ShownOnline, shownOnline } from "./shown-online.ts";

export const {
  character: characterWords,
  count: formatCount,
  countInWords,
  duration,
  timeAgo,
  trend: trendText,
} = commonTexts;
export const buzzWord = (buzz: number): string => commonTexts.buzz[buzzLevel(buzz)];
export const onlineLabel = (online: ShownOnline): string => commonTexts.online[online];
export const onlineMeaning = (online: ShownOnline): string => commonTexts.onlineMeaning[online];
export const offlineText = (nowMs: number, plaza: Parameters<typeof offlineTextIn>[2]): string =>
  offlineTextIn(noticesTexts, nowMs, plaza);

/** "3 of 4 online", or "3 of 4 were online" while the nara is cut off. */
export const neighbourCounts = (view: Pick<NaraView, "neighbours" | "plaza" | "mesh">): string => {
  const { neighbours } = view;
  const home = neighbours.filter(({ online }) => online === "ONLINE").length;
  if (neighbours.length === 0) return "None yet";
  return `${home} of ${neighbours.length} ${isCutOff(view) ? "were " : ""}online`;
};

/** Rules for names that this program gives (docs/differences.md, Trust). Undefined for a good name. */
export const nameError = (name: string): string | undefined => {
  if (name === "") return "Enter a name.";
  if (name.length > 63) return "Use at most 63 characters.";
  if (/[A-Z]/.test(name)) return "Use small letters, digits and hyphens.";
  if (/\s/.test(name)) return "Use hyphens (-) instead of spaces.";
  if (name.startsWith("-")) return "Begin with a letter or a digit.";
  if (!/^[a-z0-9-]+$/.test(name)) return "Use only a–z, 0–9 and hyphens (-).";
  return undefined;
};

/** Undefined for a good URL, and for "", which stands for the plaza of the page's server. */
export const plazaUrlError = (url: string): string | undefined => {
  if (url === "") return undefined;
  let parsed: URL;
  try {
    parsed = new URL(url);
  } catch {
    return "This is not an address. Enter one like wss://plaza.example:9001/mqtt.";
  }
  if (parsed.protocol === "mqtt:" || parsed.protocol === "mqtts:" || parsed.protocol === "tls:") {
    return "A page can reach a broker only over WebSocket. Ask its operator for the wss:// or ws:// address.";
  }
  if (parsed.protocol !== "ws:" && parsed.protocol !== "wss:") {
    return "The address must begin with wss:// or ws://.";
  }
  return undefined;
};
