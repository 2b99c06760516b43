/**
 * Manages villages (docs/explanation/server.md). A village is a shard of the network with its own
 * plaza and its own residents, which are the naras that the server runs. Numbered villages hold the
 * server's users, and website villages hold guests, the visitors of a website that embeds nara.
 *
 * Each server of a cluster opens a village's plaza for its own clients. The residents run only on
 * the server that holds the village's lease. On each server, an open village is in one of these
 * states:
 *
 * | state | meaning |
 * |---|---|
 * | standby | The residents do not run here. While the village is occupied, this server tries to acquire the lease |
 * | hosting | The residents run here, until the village has been empty for a while or the lease is lost |
 * | changing | The residents are starting or stopping |
 *
 * The first village is always open. Any other village is closed when it is empty, and then uses no
 * memory or CPU.
 *
 * A tunnel is the WebSocket over which a nara in a browser sends and receives mesh requests. A last
 * will is a signed chau that the server publishes for a nara that has disappeared.
 */

import type { Cancel } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { villageKinds } from "../../nara/base/village-kinds.ts";
import { type ClientIp, limitMessages } from "../../relay/admission/client-ips.ts";
import { type Connection, closeCode } from "../../relay/admission/connection.ts";
import type { RelayPlaza } from "../../relay/plaza/plaza.ts";
import type { Uplink } from "../../relay/plaza/uplink.ts";
import { previewVillage } from "../../shared/server-contract.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { limits } from "../base/limits.ts";
import type { Lease, Leases } from "../cluster/leases.ts";
import type { Occupancy } from "../cluster/occupancy.ts";
import { onStoreError } from "../store/failures.ts";
import { labelOf, type VillageId, villageNumbered } from "./village-id.ts";
import { createVillagePlaza, limitsOf, type VillagePlazaDeps } from "./village-plaza.ts";

export interface VillageResidents {
  /** Resolves when all residents have connected to the plaza. */
  readonly joined: Promise<unknown>;
  /**
   * Stops the residents.
   *
   * @param isReplaced true if the lease was lost. Another server may already run the same
   *   residents, so they must not say chau or write to the store
   */
  stop(isReplaced: boolean): Promise<void>;
}

export type StartResidents = (village: VillageId, plaza: RelayPlaza) => Promise<VillageResidents>;

export interface VillagesDeps extends VillagePlazaDeps {
  readonly leases: Leases;
  readonly occupancy: Occupancy;
  /** The allowlist of websites that may have a village. An empty list allows all. */
  readonly websites: readonly string[];
  /** A private server has no website villages. */
  readonly isPrivate?: boolean;
  uplinkOf(village: VillageId): Uplink | undefined;
}

/**
 * A nara's membership in a village. Until it is released, the nara counts towards the village's
 * occupancy, which keeps the residents running.
 */
export interface Seat {
  readonly plaza: RelayPlaza;
  /**
   * Resolves when the residents have connected, or as soon as it is clear that they do not run on
   * this server.
   */
  whenReady(): Promise<void>;
  /** Releases the seat. Call it exactly once. */
  leave(): void;
}

/** The villages that are open on this server. */
export interface Villages {
  /** Returns false for a website that `--embed-on` excludes. */
  isAllowed(id: VillageId): boolean;
  /** The plaza of the first village, which is always open. */
  readonly first: RelayPlaza;
  /** Returns the plaza of a village, or undefined if the village is not open on this server. */
  plazaOf(id: VillageId): RelayPlaza | undefined;
  /** Returns the number of naras with a seat in a village, across the cluster. */
  sizeOf(id: VillageId): number;
  /**
   * Takes a seat in a village, and activates the village if necessary. An error is a text for the
   * user.
   *
   * @param label the occupancy counter to which the nara is added
   */
  seat(id: VillageId, clientIp: ClientIp, label?: string): Result<Seat>;
  /**
   * Accepts an MQTT connection to a village. A guest of a website village takes a seat here.
   * Other naras take their seat when they open their tunnel.
   */
  admit(id: VillageId, connection: Connection): void;
  /**
   * Limits how many numbered villages this server hosts. If it hosts more, the newest are
   * stopped.
   */
  hostAtMost(count: number): void;
  gauges(): Record<"villages_open" | "villages_hosted" | "plaza_clients", number>;
  /** Starts the reconciliation loop. No residents run before this is called. */
  startHosting(start: StartResidents): void;
  /**
   * Stops all residents and releases their leases, so that other servers can take over. Pending
   * last wills are delivered first, so that the residents record them.
   */
  stopHosting(): Promise<void>;
  /** Disconnects all clients. */
  stop(): Promise<void>;
}

type VillageState =
  | { readonly status: "standby" }
  | { readonly status: "hosting"; readonly lease: Lease; readonly residents: VillageResidents }
  | { readonly status: "changing"; readonly done: Promise<void> };

interface Village {
  readonly id: VillageId;
  readonly plaza: RelayPlaza;
  /** Releases the quota slot of the client IP that most recently activated this village. */
  releaseSlot: Cancel;
  state: VillageState;
  /** The number of seats and MQTT clients on this server that keep the village open. */
  refCount: number;
  /** When `refCount` was last above zero, on the monotonic clock. */
  usedAtMs: number;
  /**
   * When a nara last had a seat in the village on any server, on the monotonic clock. Undefined if
   * that has never happened, or if the residents are to be evicted.
   */
  occupiedAtMs: number | undefined;
}

const reconcileIntervalMs = 2000;
const atCapacityText = "this server has reached its village limit";

export function createVillages(deps: VillagesDeps): Villages {
  const { clock, log, warn, occupancy, websites } = deps;
  const isAllowed = (id: VillageId): boolean =>
    id.kind !== "website" ||
    (!deps.isPrivate &&
      (id.site === previewVillage || websites.length === 0 || websites.includes(id.site)));
  /** By label. */
  const villages = new Map<string, Village>();
  /**
   * The villages whose residents run on this server, oldest first. Numbered villages and website
   * villages have separate capacities.
   */
  const pools = {
    visitors: {
      hosted: new Set<Village>(),
      capacity: limits.village.hosted,
      advice: "Add a server.",
    },
    guests: {
      hosted: new Set<Village>(),
      capacity: limits.website.hosted,
      advice: "Use `--embed-on URL` to restrict which websites may have one.",
    },
  };
  /** Undefined before `startHosting` and after `stopHosting`. */
  let startResidents: StartResidents | undefined;
  let stopReconciling: Cancel = () => {};

  const poolOf = (id: VillageId) => pools[villageKinds[id.kind].audience];
  const sizeOf = (id: VillageId): number => occupancy.count(labelOf(id));
  const isOccupied = (id: VillageId): boolean => id.kind === "first" || sizeOf(id) > 0;
  const isRecent = (atMs: number | undefined): boolean =>
    atMs !== undefined && clock.monotonicMs() - atMs < limits.hosting.idleMs;
  const hasCapacityFor = (village: Village): boolean => {
    const { hosted, capacity } = poolOf(village.id);
    const rank = hosted.has(village) ? [...hosted].indexOf(village) : hosted.size;
    return rank < capacity || village.id.kind === "first";
  };

  const tryHosting = async (village: Village, start: StartResidents): Promise<VillageState> => {
    const { id, plaza } = village;
    const lease = await deps.leases.take(labelOf(id));
    // Check again, because other villages may have used up the capacity while the lease was
    // requested.
    if (lease === undefined || !hasCapacityFor(village)) {
      await lease?.release();
      return { status: "standby" };
    }
    poolOf(id).hosted.add(village);
    try {
      const residents = await start(id, plaza);
      log({ level: "info", service: "plaza", text: `hosting the residents of ${labelOf(id)}` });
      return { status: "hosting", lease, residents };
    } catch (error) {
      poolOf(id).hosted.delete(village);
      await lease.release();
      throw error;
    }
  };
  const endHosting = async (
    { id }: Village,
    { lease, residents }: Extract<VillageState, { status: "hosting" }>,
  ): Promise<VillageState> => {
    if (!lease.isHeld()) warn("plaza", `lost the lease of ${labelOf(id)}`);
    await residents.stop(!lease.isHeld());
    await lease.release();
    return { status: "standby" };
  };
  const transition = (village: Village, next: Promise<VillageState>): void => {
    const done = next.then((state) => {
      village.state = state;
    });
    village.state = { status: "changing", done };
  };

  /**
   * Moves a village towards its desired state: stops its residents, closes it, or tries to start
   * its residents.
   */
  const reconcile = (village: Village): void => {
    const { id, state } = village;
    if (village.refCount > 0 || id.kind === "first") village.usedAtMs = clock.monotonicMs();
    if (isOccupied(id)) village.occupiedAtMs = clock.monotonicMs();
    const start = hasCapacityFor(village) ? startResidents : undefined;
    if (state.status === "hosting") {
      if (start && state.lease.isHeld() && isRecent(village.occupiedAtMs)) return;
      poolOf(id).hosted.delete(village);
      transition(village, endHosting(village, state));
    } else if (state.status === "standby" && !isRecent(village.usedAtMs)) {
      villages.delete(labelOf(id));
      village.releaseSlot();
      void village.plaza.stop();
    } else if (state.status === "standby" && start && isOccupied(id)) {
      const retryLater = onStoreError(({ message }): VillageState => {
        warn("plaza", `the residents of ${labelOf(id)} cannot start yet: ${message}`);
        return { status: "standby" };
      });
      transition(village, tryHosting(village, start).catch(retryLater));
    }
  };
  const reconcileAll = (): void => {
    for (const village of villages.values()) reconcile(village);
    stopReconciling = clock.after(reconcileIntervalMs, reconcileAll);
  };

  const add = (id: VillageId): Village => {
    const plaza = createVillagePlaza(deps, id, deps.uplinkOf(id));
    const village: Village = {
      id,
      plaza,
      releaseSlot() {},
      state: { status: "standby" },
      refCount: 0,
      usedAtMs: clock.monotonicMs(),
      occupiedAtMs: undefined,
    };
    villages.set(labelOf(id), village);
    return village;
  };
  const open = (id: VillageId, clientIp: ClientIp): Result<Village> => {
    const known = villages.get(labelOf(id));
    if (known !== undefined) return ok(known);
    if (villages.size >= limits.server.connections) return err(atCapacityText);
    if (!clientIp.mayRequest(limitsOf(id).cost)) return err(limitMessages.requests);
    return ok(add(id));
  };

  /**
   * Evicts an empty village if the server is at capacity. Returns false if there is no capacity for
   * the residents of village `id`.
   */
  const ensureCapacityFor = (id: VillageId): boolean => {
    const { hosted, capacity, advice } = poolOf(id);
    if (hosted.size < capacity) return true;
    const empty = [...hosted].find(
      (village) => village.state.status === "hosting" && !isOccupied(village.id),
    );
    if (empty === undefined) {
      warn("plaza", `reached the limit of ${hosted.size} hosted villages. ${advice}`);
      return false;
    }
    empty.occupiedAtMs = undefined;
    reconcile(empty);
    return true;
  };

  /** Increments the reference count of a village. Returns a function that decrements it again. */
  const retain = (village: Village, leaveSeat: Cancel = () => {}): Cancel => {
    village.refCount += 1;
    reconcile(village);
    return () => {
      reconcile(village);
      village.refCount -= 1;
      leaveSeat();
    };
  };

  const whenSettled = async (village: Village): Promise<VillageState> => {
    if (village.state.status === "changing") await village.state.done;
    return village.state;
  };

  /**
   * Opens a village that is inactive on all servers, and charges it to the quota of the client IP.
   */
  const activate = (id: VillageId, clientIp: ClientIp): Result<Village> => {
    const totalSlots = limitsOf(id).perClientIp / limits.clientIp.share;
    const { audience } = villageKinds[id.kind];
    const releaseSlot = clientIp.acquireSlot(`villages of ${audience}`, totalSlots);
    if (releaseSlot === undefined) return err("too many villages were opened from your address");
    const village = ensureCapacityFor(id) ? open(id, clientIp) : err(atCapacityText);
    if (village.ok) {
      village.value.releaseSlot();
      village.value.releaseSlot = releaseSlot;
    } else releaseSlot();
    return village;
  };

  const seat = (id: VillageId, clientIp: ClientIp, label = labelOf(id)): Result<Seat> => {
    const isActive = isOccupied(id) || villages.get(labelOf(id))?.state.status === "hosting";
    const village = isActive ? open(id, clientIp) : activate(id, clientIp);
    if (!village.ok) return village;
    return ok({
      plaza: village.value.plaza,
      leave: retain(village.value, occupancy.add(label)),
      async whenReady() {
        const state = await whenSettled(village.value);
        if (state.status === "hosting") await state.residents.joined;
      },
    });
  };

  const enter = (id: VillageId, clientIp: ClientIp): Result<Omit<Seat, "whenReady">> => {
    if (!villageKinds[id.kind].hasMesh) return seat(id, clientIp);
    const village = open(id, clientIp);
    return village.ok ? ok({ plaza: village.value.plaza, leave: retain(village.value) }) : village;
  };

  const all = (): readonly Village[] => [...villages.values()];

  return {
    first: add(villageNumbered(firstVillage)).plaza,
    plazaOf: (id: VillageId): RelayPlaza | undefined => villages.get(labelOf(id))?.plaza,
    sizeOf,
    seat,
    isAllowed,
    admit(id: VillageId, connection: Connection) {
      if (id.kind === "website" && !isAllowed(id)) {
        const allowed = `With --embed-on, its name must be one of: ${websites.join(", ")}.`;
        warn("plaza", `rejected the village ${JSON.stringify(id.site)}. ${allowed}`);
        return connection.close(closeCode.policy, "this server has no village with this name");
      }
      const entered = enter(id, connection.clientIp);
      if (!entered.ok) {
        warn(
          "plaza",
          `rejected a connection from ${connection.clientIp.network}: ${entered.error}`,
        );
        return connection.close(closeCode.tryLater, entered.error);
      }
      connection.onClose(entered.value.leave);
      entered.value.plaza.admit(connection);
    },
    hostAtMost(count: number) {
      pools.visitors.capacity = count;
    },
    gauges: () => ({
      villages_open: villages.size,
      villages_hosted: all().filter(({ state }) => state.status === "hosting").length,
      plaza_clients: all().reduce((sum, { plaza }) => sum + plaza.clientNames().length, 0),
    }),
    startHosting(start: StartResidents) {
      startResidents = start;
      reconcileAll();
    },
    async stopHosting(): Promise<void> {
      stopReconciling();
      await Promise.all(all().map(({ plaza }) => plaza.flush()));
      startResidents = undefined;
      const stopVillage = async (village: Village): Promise<void> => {
        await whenSettled(village);
        reconcile(village);
        await whenSettled(village);
      };
      await Promise.all(all().map(stopVillage));
    },
    async stop(): Promise<void> {
      await Promise.all(all().map(({ plaza }) => plaza.stop()));
    },
  };
}
