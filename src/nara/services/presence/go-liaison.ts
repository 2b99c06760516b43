/**
 * Elects the liaison: the one nara of ours that tells Go naras about the lives of ours. Every witness
 * may sign a report of a change, and a Go nara would store them all.
 *
 * The liaison is the nara that has had a public address for longest. It cannot see its own absence,
 * so the runner-up reports on it. The election needs no messages, because all naras rank the same
 * signed hey_theres. A nara that lacks one overlooks a rival, which only causes duplicate work.
 * In a village, only residents qualify, and only one has an address, so there is no runner-up.
 */
import { msOf } from "../../base/nanoseconds.ts";
import { isTrustedTier } from "../../base/tiers.ts";
import { isOwnOnlineReport } from "../../events/observation.ts";
import { newestFirst, oldestFirst, type SyncEventOf } from "../../events/sync-event.ts";
import { looksLikeGoNara } from "../../life/go-naras.ts";
import { isOnline, type Neighbour } from "../../neighbours/neighbour.ts";
import type { ServiceContext } from "../../runtime/service.ts";

export interface Liaison {
  /** Repeats the election. Call this every few seconds. */
  update(): void;
  /** Returns whether this nara is the one that tells Go naras about `subject`. */
  reportsOn(subject: string): boolean;
  /** Returns whether it is up to this nara to send a report to Go naras. */
  maySend(report: SyncEventOf<"observation">): boolean;
}

interface LiaisonHooks {
  /** Called for each nara on which this nara reports from now on. */
  onTakeover(subject: string): void;
  /** Called with each report that Go naras may lack, however old its date. */
  offer(report: SyncEventOf<"observation">): void;
}

/** A liaison that has crashed is replaced within this time. */
const takeoverMs = 900_000;

export function createLiaison(nara: ServiceContext, { onTakeover, offer }: LiaisonHooks): Liaison {
  const { me, clock, ledger, lives, mesh, offlineTracker } = nara;
  /** Empty unless this nara can reach running Go naras. */
  let elected: readonly string[] = [];
  const reportsOn = (subject: string): boolean => liaisonFor(elected, subject) === me.name;

  const maySend = ({ emitter, payload }: SyncEventOf<"observation">): boolean => {
    const { subject, type, online_state: state } = payload;
    // After an outage of the relay, only this nara knows that it has kept running.
    if (emitter === me.name && isOwnOnlineReport(payload)) return true;
    if (!reportsOn(subject)) return false;
    // All witnesses sign a restart under the same id, so the ledger has only one of their reports.
    if (emitter === me.name || type === "restart") return true;
    // Without a runner-up, the liaison passes on the reports of its own absences.
    return subject === me.name && type === "status-change" && state !== "ONLINE";
  };

  /** Catches up on what the previous liaison may have left unsent. */
  const takeOver = (subject: string): void => {
    onTakeover(subject);
    // During an outage of the plaza, there was no liaison at all.
    const outage = offlineTracker.wasOfflineWithin(takeoverMs)
      ? offlineTracker.lastInterval()
      : undefined;
    const sinceMs = (outage?.fromMs ?? msOf(clock.nowNs())) - takeoverMs;
    for (const report of ledger.targeting("observation", subject)) {
      const mayBeUnsent = subject === me.name || msOf(report.tsNs) > sinceMs;
      if (mayBeUnsent && maySend(report) && ledger.mayExport(report)) offer(report);
    }
  };

  ledger.onAdd(({ event }) => {
    if (event.kind !== "observation" || !reportsOn(event.payload.subject)) return;
    if (maySend(event) && ledger.mayExport(event)) offer(event);
  });

  return {
    reportsOn,
    maySend,
    update() {
      const before = elected;
      const isPublic = nara.plaza.isOpen() && mesh.announcedAddress() !== undefined;
      elected = isPublic && lives.runningGoNaras().length > 0 ? electLiaisons(nara) : [];
      if (before.join() === elected.join()) return;
      for (const name of lives.names())
        if (reportsOn(name) && liaisonFor(before, name) !== me.name) takeOver(name);
    },
  };
}

/** Returns the names of the liaison and the runner-up, as far as they exist. */
function electLiaisons(nara: ServiceContext): readonly string[] {
  const { me, ledger, mesh, trust } = nara;
  const signsReports = (name: string): boolean =>
    mesh.bootstrapPeers().length > 0
      ? trust.tierOf(name) === "bootstrap"
      : isTrustedTier(trust.tierOf(name));
  const sendsZinesToGo = (neighbour: Neighbour): boolean =>
    neighbour.status.meshIp !== "" &&
    neighbour.status.transportMode !== "mqtt" &&
    isOnline(neighbour) &&
    !looksLikeGoNara(nara, neighbour);
  const rivals = nara.neighbourStore.all().filter(sendsZinesToGo);
  const announcements = [me, ...rivals]
    .map(({ name }) => name)
    .filter(signsReports)
    .sort()
    .flatMap((name) => newestFirst(ledger.targeting("hey-there", name))[0] ?? [])
    .filter(({ payload }) => payload.MeshIP !== "");
  return oldestFirst(announcements)
    .slice(0, 2)
    .map(({ emitter }) => emitter);
}

/** Returns which of the elected naras reports on `subject`. */
const liaisonFor = (elected: readonly string[], subject: string): string | undefined =>
  elected.find((name) => name !== subject) ?? elected[0];
