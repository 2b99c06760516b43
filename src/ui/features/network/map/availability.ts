/** Tells why an action cannot start, and when a checkpoint will be possible. */
import {
  type CommandResults,
  maxWaitForFirstReportMs,
  minNeighboursForVote,
} from "../../../../worker/protocol.ts";
import { isCutOff } from "../../../connection/connection-status.ts";
import type { NetworkTexts } from "../base/network-texts.ts";
import type { NetworkSource } from "../base/source.ts";

export const actionNames = ["postcard", "checkpoint", "stash"] as const;
export type ActionName = (typeof actionNames)[number];

export interface Situation {
  readonly view: NetworkSource["view"];
  /** Undefined until the nara has responded. */
  readonly readiness: CommandResults["describeCheckpointReadiness"] | undefined;
  readonly nowMs: number;
}

type ObstacleTexts = NetworkTexts["map"]["unavailable"];

export function unavailableReason(
  action: ActionName,
  { view, readiness, nowMs }: Situation,
  texts: ObstacleTexts,
): string | undefined {
  if (isCutOff(view)) return view.plaza.state === "waiting" ? texts.busy : texts.offline;
  const onlineCount = countOnline(view);
  if (onlineCount === 0) return texts.alone;
  if (action !== "checkpoint") {
    if (view.mesh.error !== undefined) return texts.noMesh;
    if (action === "postcard") return undefined;
    if (view.stash.isSearching) return texts.searching;
    return view.stash.exists ? undefined : texts.noNote;
  }
  if (view.plaza.state !== "open") return texts.noPlaza;
  const { ballot } = view.checkpoints;
  if (ballot?.outcome === null)
    return texts.voting(Math.max(0, Math.ceil((ballot.endsAtMs - nowMs) / 1000)));
  if (onlineCount < minNeighboursForVote) return texts.noQuorum(minNeighboursForVote, onlineCount);
  if (readiness?.obstacle === "has-checkpoint") return texts.recentCheckpoint;
  if (readiness?.obstacle === "was-disconnected") return texts.wasOffline;
  return readiness === undefined || readiness.obstacle ? texts.tooNew : undefined;
}

/** Says when a checkpoint that is unavailable now will be possible. */
export function describeCheckpointWait(
  { view, readiness, nowMs }: Situation,
  texts: NetworkTexts["map"]["checkpoint"]["waits"],
): string {
  if (view.plaza.state !== "open") return texts.connection;
  if (view.checkpoints.ballot?.outcome === null) return texts.vote;
  if (countOnline(view) < minNeighboursForVote) return texts.quorum(minNeighboursForVote);
  // The first vote waits until neighbours have reported the nara's start, which may happen earlier.
  const untilMs =
    readiness?.obstacle === "has-checkpoint"
      ? readiness.notBeforeMs
      : view.me.lastStartAtMs + maxWaitForFirstReportMs;
  const minutes = Math.ceil((untilMs - nowMs) / 60_000);
  return minutes > 0 && readiness?.obstacle !== "was-disconnected"
    ? texts.within(minutes)
    : texts.soon;
}

const countOnline = ({ neighbours }: Situation["view"]): number =>
  neighbours.filter(({ online }) => online === "ONLINE").length;
