/**
 * Elects the liaison: the one nara of ours that tells Go naras about the lives of ours. Every witness
 * may sign a report of a change, and a Go nara would store them all.
 *
 * The liaison is the nara that has had a public address for longest. It cannot see its own absence,
 * so the runner-up reports on it. The election needs no messages, because all naras rank the same
 * signed hey_theres. A nara that lacks one overlooks a rival, which only causes duplicate reports.
 */
import { isTrustedTier } from "../../base/tiers.ts";
import { newestFirst, oldestFirst } from "../../events/sync-event.ts";
import { looksLikeGoNara } from "../../life/go-naras.ts";
import { isOnline, type Neighbour } from "../../neighbours/neighbour.ts";
import type { ServiceContext } from "../../runtime/service.ts";

/** Returns the names of the liaison and the runner-up, as far as they exist. */
export function electLiaisons(nara: ServiceContext): readonly string[] {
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
export const liaisonFor = (elected: readonly string[], subject: string): string | undefined =>
  elected.find((name) => name !== subject) ?? elected[0];
