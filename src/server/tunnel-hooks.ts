/**
 * What the server adds to a tunnel of the relay: it turns erased naras away, assigns a village,
 * counts active users, and serves its API.
 */

import type { BootstrapPeer, Cancel, Clock } from "../nara/base/ports.ts";
import { waitAtMost } from "../nara/base/retry.ts";
import { type Connection, closeCode } from "../relay/admission/connection.ts";
import { type NameRegistry, type QuotaOf, quotaPerHolder } from "../relay/base/name-registry.ts";
import {
  type AuthenticatedNara,
  closeTaken,
  type TunnelHooks,
} from "../relay/mesh/tunnel-session.ts";
import type { NaraKey } from "../relay/plaza/last-wills.ts";
import { erasedReason } from "../tunnel/handshake.ts";
import type { Api } from "./api/api.ts";
import { createApiAllowance, openApiSession } from "./api/api-session.ts";
import type { Erasures } from "./erasure/erasures.ts";
import type { DailyQuota } from "./store/capacity.ts";
import type { Store } from "./store/store.ts";
import { tables } from "./store/tables.ts";
import type { VillageAssignments } from "./villages/assignments.ts";

interface TunnelHooksDeps {
  readonly clock: Clock;
  readonly store: Store;
  readonly names: NameRegistry;
  readonly quotaOf: QuotaOf<DailyQuota>;
  readonly erasures: Erasures;
  readonly assignments: VillageAssignments;
  readonly api: Api;
  bootstrapPeersOf(village: number): Promise<readonly BootstrapPeer[]>;
}

/**
 * If a nara joins a village whose residents are not running yet, its welcome is delayed by up to
 * this long. The residents can then connect first, receive its hey_there and greet it. The time
 * covers the staggered start of seven residents, and the restoration of their state.
 */
const maxWaitForResidentsMs = 5000;

export function createTunnelHooks(deps: TunnelHooksDeps): TunnelHooks {
  const { clock, erasures, assignments } = deps;
  const activeUsers = deps.store.table(tables.activeUsers);
  const allowanceOf = quotaPerHolder((clientIp) => createApiAllowance(deps.quotaOf(clientIp)));
  const isErased = ({ name, publicKey }: NaraKey): boolean => erasures.has(name, publicKey);

  /** Counts a nara as a daily active user, also if it stays connected for days. */
  const countAsActive = (name: string, { contain }: Connection): Cancel => {
    const mark = (): void => void contain(() => activeUsers.put(name, new Uint8Array()));
    const renewal = setInterval(mark, tables.activeUsers.ttlMs / 2);
    mark();
    return () => clearInterval(renewal);
  };

  return {
    isErased,
    async screen(nara, connection) {
      if (isErased(nara)) return closeErased(deps, connection, nara);
      connection.onClose(
        erasures.onChange(() => {
          if (isErased(nara)) connection.contain(() => closeErased(deps, connection, nara));
        }),
      );
    },
    async admit(nara, connection) {
      const { clientIp } = connection;
      const seat = await assignments.seat(nara.name, nara.villagePreference, clientIp);
      if (!seat.ok) return void connection.close(closeCode.tryLater, seat.error);
      const { village, plaza, whenReady, leave } = seat.value;
      if (!connection.isOpen()) return void leave();
      connection.onClose(leave);
      connection.onClose(countAsActive(nara.name, connection));
      const bootstrapPeers = await deps.bootstrapPeersOf(village);
      // Only a nara that uses this server's plaza states a preference, and joins after the welcome.
      if (nara.villagePreference !== undefined)
        await waitAtMost(clock, maxWaitForResidentsMs, whenReady());
      const api = openApiSession(deps.api, { ...nara, village }, connection, allowanceOf(clientIp));
      return { village, bootstrapPeers, lastWills: plaza.lastWills, api };
    },
  };
}

/**
 * Closes the tunnel of a nara whose name or key has a tombstone. `erasedReason` makes the page say
 * that the nara has been deleted, so it is sent only when that is true.
 */
async function closeErased(
  deps: TunnelHooksDeps,
  connection: Connection,
  nara: AuthenticatedNara,
): Promise<void> {
  const { erasures } = deps;
  if (!erasures.hasKey(nara.publicKey)) await closeTaken(deps, connection, nara);
  else if ((await erasures.complete(nara)) === "erased")
    connection.close(closeCode.policy, erasedReason);
  else
    connection.close(closeCode.tryLater, "the server cannot finish deleting this nara right now");
}
