/**
 * Tells from the view why an action cannot start. The nara checks further conditions, and reports
 * them as the error of the command.
 */
import {
  maxWaitForFirstReportMs,
  minCheckpointIntervalS,
  minNeighboursForVote,
} from "../../../../worker/protocol.ts";
import { isCutOff } from "../../../connection/connection-status.ts";
import type { NetworkTexts } from "../base/network-texts.ts";
import type { NetworkSource } from "../base/source.ts";

export const actionNames = ["postcard", "checkpoint", "stash"] as const;
export type ActionName = (typeof actionNames)[number];

export interface Situation {
  readonly view: NetworkSource["view"];
  /** The time of the latest checkpoint about the nara, if any. */
  readonly checkpointAtMs: number | undefined;
  readonly nowMs: number;
}

type ObstacleTexts = NetworkTexts["map"]["unavailable"];

export function unavailableReason(
  action: ActionName,
  { view, checkpointAtMs, nowMs }: Situation,
  texts: ObstacleTexts,
): string | undefined {
  if (isCutOff(view)) return view.plaza.state === "waiting" ? texts.busy : texts.offline;
  const onlineCount = view.neighbours.filter(({ online }) => online === "ONLINE").length;
  if (onlineCount === 0) return texts.alone;
  if (action !== "checkpoint") {
    if (view.mesh.error !== undefined) return texts.noMesh;
    return action === "stash" && view.stash.isSearching ? texts.searching : undefined;
  }
  if (view.plaza.state !== "open") return texts.noPlaza;
  const { ballot } = view.checkpoints;
  if (ballot?.outcome === null)
    return texts.voting(Math.max(0, Math.ceil((ballot.endsAtMs - nowMs) / 1000)));
  if (onlineCount < minNeighboursForVote) return texts.noQuorum(minNeighboursForVote, onlineCount);
  if (checkpointAtMs === undefined) return undefined;
  const minutes = minutesIn(checkpointAtMs + minCheckpointIntervalS * 1000 - nowMs);
  return minutes > 0 ? texts.nextVoteIn(minutes) : undefined;
}

/**
 * The first vote must wait until neighbours have reported the nara's start. The view does not show
 * those reports, so this describes the longest possible wait, and the user may try earlier.
 */
export function describeFirstVoteWait(
  { view, checkpointAtMs, nowMs }: Situation,
  texts: ObstacleTexts,
): string | undefined {
  const minutes = minutesIn(view.me.lastStartAtMs + maxWaitForFirstReportMs - nowMs);
  const isFirst = checkpointAtMs === undefined && view.checkpoints.ballot === null;
  return isFirst && minutes > 0 ? texts.firstVoteWithin(minutes) : undefined;
}

const minutesIn = (durationMs: number): number => Math.ceil(durationMs / 60_000);
