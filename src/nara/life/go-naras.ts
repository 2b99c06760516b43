/**
 * The rules for sharing a network with Go naras, which run the reference implementation
 * (docs/explanation/trust-and-life.md, Compatibility with Go naras).
 *
 * Invariant: whenever our naras come, go or crash, Go naras agree about each other at least as well
 * as without us. A Go nara believes every event, but forwards only those of the last five minutes.
 * Even a true report may therefore reach only some Go naras, and split them for good. So our naras
 * report to Go naras only on our naras, and never vote against a Go nara.
 *
 * A Go nara does not identify itself, so there are four degrees of certainty:
 *
 * | test | evidence | used to |
 * |---|---|---|
 * | `lives.mayBeGoNara` | no heartbeat, service event or signed report so far, which is also true of every newcomer | withhold events and votes |
 * | `looksLikeGoNara` | the same, and no other sign of this implementation | choose which messages to send and expect |
 * | `isRunningGoNara` | no heartbeat, although one is overdue | do extra work for Go naras |
 * | `lives.implementationOf` | no heartbeat, and a signed Status that is not like ours | keep the history that Go naras need |
 *
 * Known limits:
 * - One of ours that vanishes before its first heartbeat arrives passes for a Go nara.
 * - A Go nara applies a last will again with each zine that contains it. If one arrives just as its
 *   author returns, for example after a restart of the relay, the Go nara counts a restart.
 * - Go naras underestimate the uptime of ours after many reconnects, because they store few reports,
 *   and after an outage in a private mesh, from which no report reaches them.
 * - A visitor that leaves within seconds of announcing an address can cost Go naras their postcards
 *   for five minutes.
 */

import { nsOfS } from "../base/nanoseconds.ts";
import type { TierOf } from "../base/tiers.ts";
import { voterTolerance } from "../events/checkpoint.ts";
import { isHeartbeat, isTransient } from "../events/social.ts";
import { isSigned, oldestFirst, type SyncEvent, targetOf } from "../events/sync-event.ts";
import { browserBadge } from "../identity/nara-kind.ts";
import type { Ledger } from "../ledger/ledger.ts";
import { isAbsent, type LifeSummary } from "./evidence.ts";

/** The part of `Lives` on which the rules depend. */
interface PeerLookup {
  mayBeGoNara(name: string): boolean;
  lifeOf(name: string): Pick<LifeSummary, "online">;
}

/** The part of `Lives` that `reportsAmongGoNaras` reads. */
export interface ReportLookup extends Pick<PeerLookup, "mayBeGoNara"> {
  names(): readonly string[];
  trustedEventsAbout(name: string): readonly SyncEvent[];
}

// ── Who is a Go nara ──────────────────────────────────────────────────────────────────────────

/** Returns whether an event is a heartbeat, which shows that its author is not a Go nara. */
export const isHeartbeatEvent = ({ kind, payload }: SyncEvent): boolean =>
  kind === "social" && isHeartbeat(payload);

/** A service's context satisfies this type. */
export interface GoNaraEvidence {
  readonly lives: Pick<PeerLookup, "mayBeGoNara">;
  readonly trust: { readonly tierOf: TierOf };
}

interface PeerWithStatus {
  readonly name: string;
  readonly status: { readonly flair: string; readonly extensions?: readonly string[] | undefined };
}

/** Returns whether nothing suggests that a nara runs this implementation. */
export const looksLikeGoNara = (
  { lives, trust }: GoNaraEvidence,
  { name, status }: PeerWithStatus,
): boolean =>
  lives.mayBeGoNara(name) &&
  trust.tierOf(name) !== "bootstrap" &&
  status.extensions === undefined &&
  !status.flair.includes(browserBadge);

/** Any of our naras has sent a heartbeat after this much uptime. */
export const firstHeartbeatWithinMs = 60_000;

/**
 * Returns whether a nara is not absent, and has been up for too long to be one of ours.
 *
 * @param goNaraSinceMs Since when the nara has counted as a Go nara, or undefined if it is ours.
 */
export const isRunningGoNara = (
  goNaraSinceMs: number | undefined,
  life: Pick<LifeSummary, "online" | "uptimeMs">,
): boolean =>
  goNaraSinceMs !== undefined && life.uptimeMs >= firstHeartbeatWithinMs && !isAbsent(life);

// ── When a Go nara is told (docs/reference/protocol/presence-and-life.md) ─────────────────────

/** Go naras update online states once a second (§5). This is that period, plus a margin. */
export const goMaintenanceMs = 1200;
/**
 * After an outage of the plaza, Go naras reconnect up to this much later than our naras, and miss
 * everything that is published in the meantime (§1, Connection lost).
 */
export const goReconnectMs = 35_000;
/**
 * Go naras reply to a hey_there within this time, unless ten naras have replied already (§2). Our
 * naras wait that long before they greet a returning Go nara.
 */
export const goHowdyMs = 3000;
/**
 * Limits for sending new reports about our naras directly to Go naras. A checkpoint needs only
 * five votes that agree, so not every Go nara needs each report. If nothing was sent recently, a
 * report goes out within `idlePeriodMs`, because its author may be about to leave.
 */
export const goPush = { periodMs: 30_000, idlePeriodMs: 5000, maxReceivers: 12 } as const;

// ── What a Go nara is told ────────────────────────────────────────────────────────────────────

/**
 * Returns the transport mode for this nara's Status. Go naras cannot ping a nara without a public
 * address. It therefore claims the gossip mode, for which they wait an hour instead of five minutes.
 */
export const announcedTransportMode = (
  mode: string,
  { hasAddress, hasGoNeighbours }: Readonly<Record<"hasAddress" | "hasGoNeighbours", boolean>>,
): string => (hasGoNeighbours && !hasAddress ? "gossip" : mode);

/** Undoes `announcedTransportMode`. A nara that really is in gossip mode needs an address. */
export const actualTransportMode = ({
  transportMode,
  meshIp,
}: Readonly<Record<"transportMode" | "meshIp", string>>): string =>
  transportMode === "gossip" && meshIp === "" ? "mqtt" : transportMode;

/**
 * Returns whether an event may be sent to a Go nara, in a zine or in a sync response. Events by a
 * Go nara are withheld, because a late copy can count as its restart. So are reports and pings
 * about a Go nara, and heartbeats and scripted gestures, which would fill its ledger. Checkpoints are
 * safe, because the plaza has delivered them to all Go naras.
 *
 * Ledger responses on the plaza need no such filter, because they hold only interactions, and Go
 * does not mark their authors as seen.
 */
export function maySendToGo(
  event: SyncEvent,
  { mayBeGoNara }: Pick<PeerLookup, "mayBeGoNara">,
): boolean {
  if (event.kind === "checkpoint") return true;
  if (mayBeGoNara(event.emitter)) return false;
  return event.kind === "social" ? !isTransient(event.payload) : !mayBeGoNara(targetOf(event));
}

/**
 * Returns whether an event may be in a zine for a Go nara. A Go nara counts a restart if a zine
 * contains any event by a nara that it considers absent
 * (docs/reference/protocol/events-and-ledger.md §4, Batch order). In addition to `maySendToGo`, two
 * kinds of events are therefore omitted:
 * - Pings. They are so frequent that some would still circulate after every crash of their author.
 * - The chau of a nara that is online again. A receiver that missed the later hey_there would mark
 *   that nara as absent.
 */
export const mayGossipToGo = (event: SyncEvent, lives: PeerLookup): boolean =>
  event.kind !== "ping" &&
  maySendToGo(event, lives) &&
  (event.kind !== "chau" || lives.lifeOf(event.emitter).online !== "ONLINE");

/**
 * Returns the ids of the reports that repeat an earlier one. Several of our naras sign each change,
 * but a Go nara stores all reports, and needs only one.
 */
export function findRepeatedReports(
  ledger: Pick<Ledger, "targeting" | "mayShare">,
  subject: string,
): ReadonlySet<string> {
  const events = [
    // Include the Go naras' MISSING reports, because an ONLINE report after one is no repetition.
    ...ledger
      .targeting("observation", subject)
      .filter((event) => ledger.mayShare(event) || event.payload.online_state === "MISSING"),
    ...ledger.targeting("checkpoint", subject),
  ];
  const repeated = new Set<string>();
  let state: string | undefined;
  let startS: bigint | undefined;
  // Sort by id first, so that all naras choose the same one of simultaneous reports.
  const timeline = events
    .toSorted((a, b) => (a.id < b.id ? -1 : 1))
    .map((event) => ({
      event,
      tsNs: event.kind === "checkpoint" ? nsOfS(event.payload.as_of_time + 1n) - 1n : event.tsNs,
    }));
  for (const { event } of oldestFirst(timeline)) {
    // Go naras stop counting uptime at a checkpoint or such an absence, until the next report.
    if (event.kind !== "observation" || !ledger.mayShare(event)) state = undefined;
    else if (event.payload.type === "status-change") {
      if (event.payload.online_state === state) repeated.add(event.id);
      state = event.payload.online_state;
    } else if (event.payload.type === "first-seen") {
      if (startS !== undefined && event.payload.start_time >= startS) repeated.add(event.id);
      else startS = event.payload.start_time;
    }
  }
  return repeated;
}

/**
 * Returns the reports that Go naras have made about each other, unchanged, for the sample of a
 * booting Go nara. It asks as few as four neighbours, and never asks again, so a sample without them
 * could cost it that history for good.
 */
export const reportsAmongGoNaras = (lives: ReportLookup): readonly SyncEvent[] =>
  lives
    .names()
    .filter(lives.mayBeGoNara)
    .flatMap(lives.trustedEventsAbout)
    .filter((event) => event.kind === "observation" && !isSigned(event));

/**
 * Selects the neighbours that a howdy may introduce. Go naras must introduce each other, because
 * they copy start times and restarts from howdys, and skip a nara that another howdy has listed.
 */
export const introducibleAmong = <Peer extends PeerWithStatus>(
  neighbours: readonly Peer[],
  evidence: GoNaraEvidence,
): readonly Peer[] => neighbours.filter((neighbour) => !looksLikeGoNara(evidence, neighbour));

// ── Checkpoints about a Go nara ───────────────────────────────────────────────────────────────

/**
 * Returns the vote on a Go nara's proposal: an approval, or undefined to abstain. A Go nara closes
 * its round after five votes, and needs all five to agree, so a dissent would only make it fail.
 *
 * The uptime must match the figure that Go voters compute. Anybody can forge the reports behind that
 * figure, so the uptime must also not exceed the voter's own count.
 *
 * @param vote The vote that this nara would cast if it accepted the proposed uptime.
 */
export function approveOrAbstain<Vote extends { readonly approved: boolean }>(
  vote: Vote,
  {
    proposedS,
    goFigureS,
    countedS,
  }: Readonly<Record<"proposedS" | "goFigureS" | "countedS", number>>,
): Vote | undefined {
  const toleranceS = Number(voterTolerance.totalUptimeS);
  const isPlausible =
    Math.abs(proposedS - goFigureS) <= toleranceS && proposedS <= countedS + toleranceS;
  return isPlausible && vote.approved ? vote : undefined;
}
