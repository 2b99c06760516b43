/**
 * What the server adds to a tunnel of the relay: it turns erased naras away, follows a link, assigns a village,
 * counts active users, and serves its API.
 */

import type { BootstrapPeer, Cancel, Clock } from "../nara/base/ports.ts";
import { waitAtMost } from "../nara/base/retry.ts";
import type { Blocklist } from "../relay/admission/blocklist.ts";
import { type Connection, closeCode } from "../relay/admission/connection.ts";
import { type NameRegistry, type QuotaOf, quotaPerHolder } from "../relay/base/name-registry.ts";
import {
  type AuthenticatedNara,
  closeTaken,
  type TunnelHooks,
} from "../relay/mesh/tunnel-session.ts";
import type { NaraKey } from "../relay/plaza/last-wills.ts";
import { parseVillageCode } from "../shared/village-code.ts";
import {
  deadLinkReason,
  erasedReason,
  firstVillage,
  movedReason,
  privateReason,
  storeFailureReason,
} from "../tunnel/handshake.ts";
import type { Door } from "./access/door.ts";
import type { Membership } from "./access/membership.ts";
import type { Api } from "./api/api.ts";
import { createApiAllowance, openApiSession } from "./api/api-session.ts";
import type { Erasures } from "./erasure/erasures.ts";
import type { DailyQuota } from "./store/capacity.ts";
import { ignoreStoreError } from "./store/failures.ts";
import { lasts } from "./store/name-row.ts";
import type { NameRows } from "./store/name-rows.ts";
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
  readonly rows: Pick<NameRows, "read">;
  readonly door: Door;
  readonly membership: Membership;
  readonly blocklist: Pick<Blocklist, "hasNara">;
  bootstrapPeersOf(village: number): Promise<readonly BootstrapPeer[]>;
}

/**
 * If a nara joins a village whose residents are not running yet, its welcome is delayed by up to
 * this long. The residents can then connect first, receive its hey_there and greet it. The time
 * covers the staggered start of seven residents, and the restoration of their state.
 */
const maxWaitForResidentsMs = 5000;

export function createTunnelHooks(deps: TunnelHooksDeps): TunnelHooks {
  const { clock, erasures, assignments, door, membership } = deps;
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

  /** Makes a nara a member if it brings a link, and has no home yet or insists. */
  const followLink = async (nara: AuthenticatedNara, { clientIp }: Connection): Promise<void> => {
    const { name, publicKey: key } = nara;
    const { link, insists } = nara.villagePreference ?? {};
    if (link === undefined || deps.blocklist.hasNara(name, key)) return;
    const village = await assignments.assignedVillageOf(name);
    // Without villages, only a registration or a recent visit shows that a nara has a home.
    const hasHome =
      !door.isPrivate &&
      (village !== undefined ||
        lasts(await deps.rows.read(name), "registered") ||
        (await activeUsers.get(name)) !== undefined);
    if (hasHome && !insists) return;
    await membership.join({ name, key, village, quota: deps.quotaOf(clientIp) }, link);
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
      if (!door.isPrivate) return;
      // An outsider is refused before it is given a name.
      await followLink(nara, connection);
      if (await door.mayEnter(firstVillage, nara.publicKey)) return;
      if (!nara.villagePreference?.erases) return connection.close(closeCode.policy, privateReason);
      // Nothing is stored for a key that does not own its name.
      const isOwner = (await deps.names.ownerOf(nara.name)) === nara.publicKey;
      if (isOwner && (await erasures.erase(nara, deps.quotaOf(connection.clientIp))) !== "erased")
        return connection.close(closeCode.tryLater, storeFailureReason);
      connection.close(closeCode.policy, erasedReason);
    },
    async admit(nara, connection) {
      const { clientIp } = connection;
      const { name, publicKey: key, villagePreference: preference } = nara;
      if (!door.isPrivate) await followLink(nara, connection);
      const wanted = preference?.insists && parseVillageCode(preference.link ?? "")?.village;
      if (wanted && !(await door.passOf(wanted, key)))
        return void connection.close(closeCode.policy, deadLinkReason);
      const seat = await assignments.seat(nara, preference, clientIp);
      if (!seat.ok) return void connection.close(closeCode.tryLater, seat.error);
      const { village, plaza, whenReady, leave } = seat.value;
      if (!connection.isOpen()) return void leave();
      connection.onClose(leave);
      connection.onClose(countAsActive(nara.name, connection));
      const closeMoved = () =>
        connection.close(closeCode.policy, door.isPrivate ? privateReason : movedReason);
      // A nara that has asked to move must first get its response.
      const onMoved = () => void clock.after(200, closeMoved);
      const pass = door.isClosed(village) ? await door.passOf(village, key) : undefined;
      if (door.isClosed(village)) {
        if (pass === undefined) return void closeMoved();
        door.watch(
          { village, key },
          connection,
          onMoved,
          throttled(clock, () => void deps.api.notify(key)),
        );
        void membership.renew(village, { name, key }).catch(ignoreStoreError);
      }
      const bootstrapPeers = await deps.bootstrapPeersOf(village);
      // Only a nara that uses this server's plaza states a preference, and joins after the welcome.
      if (nara.villagePreference !== undefined)
        await waitAtMost(clock, maxWaitForResidentsMs, whenReady());
      const api = openApiSession(
        deps.api,
        { ...nara, village, onMoved },
        connection,
        allowanceOf(clientIp),
      );
      return { village, pass, bootstrapPeers, lastWills: plaza.lastWills, api };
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

/** Each change of a village makes every member ask, so a crowd that joins counts as one change in this time. */
const minNoticeIntervalMs = 3000;

/** Returns a function that runs a task at once, or else at the end of the interval. */
function throttled(clock: Clock, task: () => void): () => void {
  let dueMs = 0;
  return () => {
    const nowMs = clock.monotonicMs();
    if (nowMs < dueMs) return;
    dueMs = Math.max(nowMs, dueMs + minNoticeIntervalMs);
    clock.after(dueMs - nowMs, task);
  };
}
