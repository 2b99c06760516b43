/**
 * What the page shows about connectivity: who is online, and warnings about a silent worker, a lost connection
 * and a wrong clock.
 */
import type { Catalogue } from "../../locales/catalogue.ts";
import type { FriendView, NeighbourView, OnlineState, PlazaView } from "../../nara/view/view.ts";
import type { NaraView } from "../../nara/view/view-parts.ts";
import { parseBlockedReason } from "../../shared/server-contract.ts";
import type { NaraClient } from "./nara-client.ts";

/**
 * Whether the nara has lost the plaza and cannot be called over the mesh. Then it does not know who
 * is online. False while it connects for the first time.
 */
export const isCutOff = ({ plaza, mesh }: Pick<NaraView, "plaza" | "mesh">): boolean =>
  mesh.trouble !== "" &&
  (plaza.state === "offline" || (plaza.state === "connecting" && plaza.attempt > 1));

/** `UNKNOWN`: it was online when the nara was cut off. */
export type ShownOnline = OnlineState | "UNKNOWN";

export const shownOnline = (
  { online }: Pick<NeighbourView, "online">,
  view: Parameters<typeof isCutOff>[0],
): ShownOnline => (online === "ONLINE" && isCutOff(view) ? "UNKNOWN" : online);

export const isFriendAwake = (
  { neighbours }: Pick<NaraView, "neighbours">,
  { key, elsewhere }: FriendView,
): boolean =>
  elsewhere === "awake" ||
  neighbours.some(({ publicKey, online }) => publicKey === key && online === "ONLINE");

/** The person chose to stay off the plaza, so the nara does not try to connect. */
export const isLeftOnPurpose = (offline: { readonly nextTryAtMs: number } | undefined): boolean =>
  offline?.nextTryAtMs === 0;

type OfflinePlaza = Extract<PlazaView, { state: "offline" }>;

/** Texts round down to whole seconds. With this they round up, so a countdown never shows 0 s. */
const roundUpToSecondMs = 999;
/** A smaller difference between clocks does no harm. Events more than 60 s ahead are refused. */
const minShownSkewMs = 20_000;

/** All reasons why the nara cannot do its work now, the most important first. */
export const troublesOf = (
  texts: Catalogue["notices"],
  { trouble, view }: Pick<NaraClient, "trouble" | "view">,
): readonly string[] => {
  const [why, { plaza }] = [trouble(), view];
  return [
    why && texts.notUpToDate(why),
    plaza.state === "offline" && absenceText(texts, plaza),
    clockSkewText(texts, view.clockSkewMs),
  ].filter((line) => typeof line === "string");
};

function absenceText(texts: Catalogue["notices"], plaza: OfflinePlaza): string {
  if (isLeftOnPurpose(plaza)) return texts.switchedOff;
  const block = parseBlockedReason(plaza.reason);
  if (block !== undefined) return texts.blocked(block.contact);
  return plaza.isRefused ? texts.refused(plaza.reason) : texts.noConnection;
}

export const offlineText = (
  texts: Catalogue["notices"],
  nowMs: number,
  plaza: Pick<OfflinePlaza, "sinceMs" | "nextTryAtMs">,
): string => {
  if (isLeftOnPurpose(plaza)) return texts.offlineOnPurpose;
  const { sinceMs, nextTryAtMs } = plaza;
  return nextTryAtMs > nowMs
    ? texts.nextTryIn(nowMs - sinceMs, nextTryAtMs - nowMs + roundUpToSecondMs)
    : texts.nextTryNow(nowMs - sinceMs);
};

/** Undefined for a small difference. */
export const clockSkewText = (
  texts: Catalogue["notices"],
  skewMs: number | null,
): string | undefined =>
  skewMs === null || Math.abs(skewMs) < minShownSkewMs ? undefined : texts.wrongClock(skewMs);
