/**
 * Derives what the page shows about connectivity: who is online, and warnings about an unresponsive
 * worker and a lost connection.
 */

import type { FriendView, NeighbourView, OnlineState, PlazaView } from "../../app/view/view.ts";
import { isCutOff, type NaraView } from "../../app/view/view-parts.ts";
import type { Catalogue } from "../../locales/catalogue.ts";
import type { ShownText } from "../../locales/phrase.ts";
import { errorText } from "../../nara/base/failure.ts";
import { connectionErrors } from "../../shared/connection-errors.ts";
import type { GuestView } from "../../worker/protocol.ts";
import type { NaraClient, ShownResult } from "./nara-client.ts";

type ShownRefusal = NaraClient["view"]["ownName"]["refusal"];

export { isCutOff };

/** Returns whether the nara is waiting for its turn, with either of its connections. */
export const isServerBusy = ({ plaza, sync }: Pick<NaraView, "plaza" | "sync">): boolean =>
  plaza.state === "waiting" || sync.state === "waiting";

/**
 * The displayed online state. `UNKNOWN` means that the neighbour was online when the user's nara
 * lost its connection.
 */
export type ShownOnline = OnlineState | "UNKNOWN" | "NOT_SEEN";

export const shownOnline = (
  { online }: Pick<NeighbourView, "online">,
  view: Parameters<typeof isCutOff>[0],
): ShownOnline => (online === "ONLINE" && isCutOff(view) ? "UNKNOWN" : (online ?? "NOT_SEEN"));

/** Returns whether the friend is online, either as a neighbour or in another village. */
export const isFriendAwake = (
  { neighbours }: Pick<NaraView, "neighbours">,
  { key, elsewhere }: FriendView,
): boolean =>
  elsewhere === "awake" ||
  neighbours.some(({ publicKey, online }) => publicKey === key && online === "ONLINE");

/** Returns whether the user has left the plaza deliberately, so that no retry is scheduled. */
export const isOfflineByChoice = (
  offline: Pick<OfflinePlaza, "nextTryAtMs"> | undefined,
): boolean => offline !== undefined && offline.nextTryAtMs === undefined;

type OfflinePlaza = Extract<PlazaView, { state: "offline" }>;

/**
 * The formatter rounds durations down to whole seconds. Adding this offset makes a countdown round
 * up instead, so that it never shows 0 s.
 */
const roundUpToSecondMs = 999;

/**
 * Returns a user-facing warning for each problem that currently impairs the nara, the most
 * important first.
 */
export const listConnectionWarnings = (
  texts: Catalogue["notices"],
  { hostError, view }: Pick<NaraClient<GuestView>, "hostError" | "view">,
): readonly string[] => {
  const [error, { plaza }] = [hostError(), view];
  return [
    error && texts.notUpToDate(error),
    isServerBusy(view) && texts.busy,
    // `RefusalNotice` explains a refused name.
    plaza.state === "offline" && !view.ownName.refusal && disconnectedText(texts, plaza),
    plaza.state !== "offline" && view.mesh.isLost && texts.noConnection,
  ].filter((line) => typeof line === "string");
};

/** Returns why the server refuses the running nara, if it does. */
export const refusalOf = (client: NaraClient): ShownRefusal =>
  client.host().status === "running" ? client.view.ownName.refusal : undefined;

/**
 * Returns the text to show for a command's error. Commands cannot tell a refusal or a busy server
 * from a lost connection, so the real cause replaces an error that blames the connection.
 */
export function explainError(
  texts: Catalogue,
  { error, code }: ShownResult<unknown> & { ok: false },
  client: NaraClient,
): ShownText {
  const blamesConnection =
    code === "not-connected" || code === "erase-offline" || code === "report-unavailable";
  if (!blamesConnection || client.host().status !== "running") return error;
  if (isServerBusy(client.view)) return texts.notices.busyTryAgain;
  const refusal = refusalOf(client);
  if (refusal) return texts.notices.nameRefused[refusal].reason;
  const { plaza } = client.view;
  return plaza.state === "offline" && plaza.isRejected
    ? disconnectedText(texts.notices, plaza)
    : error;
}

function disconnectedText(texts: Catalogue["notices"], plaza: OfflinePlaza): string {
  if (isOfflineByChoice(plaza)) return texts.switchedOff;
  const { error } = plaza;
  if (error.code === "blocked") return texts.blocked(error.contact);
  return plaza.isRejected ? texts.refused(errorText(connectionErrors, error)) : texts.noConnection;
}

/** Returns when an offline nara will try to connect again. */
export const offlineText = (
  texts: Catalogue["notices"],
  nowMs: number,
  { nextTryAtMs }: Pick<OfflinePlaza, "nextTryAtMs">,
): string => {
  if (nextTryAtMs === undefined) return texts.offlineOnPurpose;
  return nextTryAtMs > nowMs
    ? texts.nextTryIn(nextTryAtMs - nowMs + roundUpToSecondMs)
    : texts.nextTryNow;
};
