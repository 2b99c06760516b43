/**
 * Villages (docs/explanation/villages.md). Each server opens the plaza of a village for its own clients. The
 * residents run on the one server that has the village's lease, while the village has naras at any server.
 *
 * | state | meaning |
 * |---|---|
 * | guest | no residents run here. If the village has naras, this server tries to take the lease |
 * | host | the residents run here, until the village has been empty for a while or the lease is lost |
 * | changing | the residents start or stop |
 *
 * The first village is always open. Any other one rests when it is empty, and then takes no memory and no time.
 */
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { firstVillage, type VillageWish } from "../../tunnel/handshake.ts";
import { limits } from "../base/limits.ts";
import type { Census } from "../cluster/census.ts";
import type { Lease, Leases } from "../cluster/leases.ts";
import { type Connection, closeCode } from "../entry/connection.ts";
import { overLimit, type Source } from "../entry/sources.ts";
import { readRegistration } from "../store/records.ts";
import { type Store, tables } from "../store/store.ts";
import {
  createPlaza,
  labelOf,
  limitsOf,
  type PlazaDeps,
  type ServerPlaza,
  type VillageId,
} from "./plaza.ts";
import type { Uplink } from "./uplink.ts";

export interface VillageResidents {
  /** Resolves when all are on the plaza. */
  readonly joined: Promise<unknown>;
  /** @param isReplaced another server may run them already. So they neither say chau nor write anything */
  stop(isReplaced: boolean): Promise<void>;
}

export type StartResidents = (village: VillageId, plaza: ServerPlaza) => Promise<VillageResidents>;

export interface VillagesDeps extends PlazaDeps {
  readonly leases: Leases;
  readonly census: Census;
  /** The only websites that may have a village. An empty list means all. */
  readonly websites: readonly string[];
  uplinkOf(village: VillageId): Uplink | undefined;
}

/** A nara counts for the size of its village, and keeps the residents there, until it leaves its seat. */
export interface Seat {
  readonly plaza: ServerPlaza;
  /** Resolves when the residents have joined, or when it is clear that they do not run here. */
  whenReady(): Promise<void>;
  /** Call it once. */
  leave(): void;
}

export type Villages = ReturnType<typeof createVillages>;

type VillageState =
  | { readonly is: "guest" }
  | { readonly is: "host"; readonly lease: Lease; readonly residents: VillageResidents }
  | { readonly is: "changing"; readonly done: Promise<void> };

interface Village {
  readonly id: VillageId;
  readonly plaza: ServerPlaza;
  /** The village counts for the source that has woken it last. */
  leavePlace: Cancel;
  state: VillageState;
  /** Seats and clients at this server. */
  users: number;
  /** When it last had a user here, and a seat anywhere. Monotonic. */
  usedAtMs: number;
  inhabitedAtMs: number;
}

const tendEveryMs = 2000;
/**
 * The census label of naras that can only live in the first village. They do not count for its size, because
 * they would otherwise fill it, and never meet a visitor. Clients without a tunnel are not counted at all.
 */
const unassignedLabel = "unassigned";
const noRoomText = "this server has no room for another village";

export function createVillages(deps: VillagesDeps) {
  const { clock, log, warn, census, websites } = deps;
  const villages = new Map<VillageId, Village>();
  /** For each kind, the villages whose residents run here, the earliest first. */
  const own = { hosted: new Set<Village>(), room: limits.village.hosted };
  const ofWebsites = { hosted: new Set<Village>(), room: limits.website.hosted };
  /** Undefined while this server hosts no residents. */
  let startResidents: StartResidents | undefined;
  let stopTending: Cancel = () => {};

  const kindOf = (id: VillageId) => (typeof id === "number" ? own : ofWebsites);
  const sizeOf = (id: VillageId): number => census.count(labelOf(id));
  const isInhabited = (id: VillageId): boolean => id === firstVillage || sizeOf(id) > 0;
  const isRecent = (atMs: number): boolean => clock.monotonicMs() - atMs < limits.plaza.emptyMs;
  const hasRoomFor = (village: Village): boolean => {
    const { hosted, room } = kindOf(village.id);
    const rank = hosted.has(village) ? [...hosted].indexOf(village) : hosted.size;
    return rank < room || village.id === firstVillage;
  };

  const takeResidents = async (village: Village, start: StartResidents): Promise<VillageState> => {
    const { id, plaza } = village;
    const lease = await deps.leases.take(labelOf(id));
    // Other villages may have taken the last room meanwhile.
    if (lease === undefined || !hasRoomFor(village)) {
      await lease?.release();
      return { is: "guest" };
    }
    kindOf(id).hosted.add(village);
    log({ level: "info", service: "plaza", text: `the residents of ${labelOf(id)} run here` });
    return { is: "host", lease, residents: await start(id, plaza) };
  };
  const giveUpResidents = async (
    { id }: Village,
    { lease, residents }: Extract<VillageState, { is: "host" }>,
  ): Promise<VillageState> => {
    if (!lease.isHeld()) warn("plaza", `the lease of ${labelOf(id)} is lost`);
    await residents.stop(!lease.isHeld());
    await lease.release();
    return { is: "guest" };
  };
  const change = (village: Village, next: Promise<VillageState>): void => {
    const done = next.then((state) => {
      village.state = state;
    });
    village.state = { is: "changing", done };
  };

  /** Decides everything about one village. */
  const tend = (village: Village): void => {
    const { id, state } = village;
    if (village.users > 0 || id === firstVillage) village.usedAtMs = clock.monotonicMs();
    if (isInhabited(id)) village.inhabitedAtMs = clock.monotonicMs();
    const start = hasRoomFor(village) ? startResidents : undefined;
    if (state.is === "host") {
      if (start && state.lease.isHeld() && isRecent(village.inhabitedAtMs)) return;
      kindOf(id).hosted.delete(village);
      change(village, giveUpResidents(village, state));
    } else if (state.is === "guest" && !isRecent(village.usedAtMs)) {
      villages.delete(id);
      village.leavePlace();
      void village.plaza.stop();
    } else if (state.is === "guest" && start && isInhabited(id)) {
      change(village, takeResidents(village, start));
    }
  };
  const tendAll = (): void => {
    for (const village of villages.values()) tend(village);
    stopTending = clock.after(tendEveryMs, tendAll);
  };

  const add = (id: VillageId): Village => {
    const plaza = createPlaza(deps, id, deps.uplinkOf(id));
    const times = { usedAtMs: clock.monotonicMs(), inhabitedAtMs: Number.NEGATIVE_INFINITY };
    const village: Village = {
      id,
      plaza,
      leavePlace() {},
      state: { is: "guest" },
      users: 0,
      ...times,
    };
    villages.set(id, village);
    return village;
  };
  const open = (id: VillageId, source: Source): Outcome<Village> => {
    const known = villages.get(id);
    if (known !== undefined) return accept(known);
    if (villages.size >= limits.server.connections) return refuse(noRoomText);
    if (!source.mayRequest(limitsOf(id).cost)) return refuse(overLimit.requests);
    return accept(add(id));
  };

  /** An empty village gives way. @returns false if the residents of this one could run nowhere */
  const makeRoomFor = (id: VillageId): boolean => {
    const { hosted, room } = kindOf(id);
    if (hosted.size < room) return true;
    const empty = [...hosted].find((one) => one.state.is === "host" && !isInhabited(one.id));
    if (empty === undefined) {
      const advice =
        typeof id === "number" ? "Add a server." : "--embed-on limits who may have one.";
      warn("plaza", `${hosted.size} villages are open. ${advice}`);
      return false;
    }
    empty.inhabitedAtMs = Number.NEGATIVE_INFINITY;
    tend(empty);
    return true;
  };

  /** @returns ends the use */
  const use = (village: Village, leaveSeat: Cancel = () => {}): Cancel => {
    village.users += 1;
    tend(village);
    return () => {
      tend(village);
      village.users -= 1;
      leaveSeat();
    };
  };

  const whenSettled = async (village: Village): Promise<VillageState> => {
    if (village.state.is === "changing") await village.state.done;
    return village.state;
  };

  /** Opens a village that has no residents anywhere. */
  const wake = (id: VillageId, source: Source): Outcome<Village> => {
    const places = limitsOf(id).ofSource / limits.source.share;
    const leavePlace = source.takePlace(`villages of a ${typeof id}`, places);
    if (leavePlace === undefined) return refuse("too many villages were opened from your address");
    const village = makeRoomFor(id) ? open(id, source) : refuse(noRoomText);
    if (village.ok) {
      village.value.leavePlace();
      village.value.leavePlace = leavePlace;
    } else leavePlace();
    return village;
  };

  /**
   * Opens the village if it rests. A refusal is for the nara's person.
   *
   * @param label under which the census counts the nara
   */
  const seat = (id: VillageId, source: Source, label = labelOf(id)): Outcome<Seat> => {
    const isAwake = isInhabited(id) || villages.get(id)?.state.is === "host";
    const village = isAwake ? open(id, source) : wake(id, source);
    if (!village.ok) return village;
    return accept({
      plaza: village.value.plaza,
      leave: use(village.value, census.add(label)),
      async whenReady() {
        const state = await whenSettled(village.value);
        if (state.is === "host") await state.residents.joined;
      },
    });
  };

  const enter = (id: VillageId, source: Source): Outcome<Omit<Seat, "whenReady">> => {
    if (typeof id === "string") return seat(id, source);
    const village = open(id, source);
    return village.ok ? accept({ plaza: village.value.plaza, leave: use(village.value) }) : village;
  };

  const all = (): readonly Village[] => [...villages.values()];

  return {
    first: add(firstVillage).plaza,
    /** Undefined unless the village is open at this server. */
    plazaOf: (id: VillageId): ServerPlaza | undefined => villages.get(id)?.plaza,
    /** The naras with a seat, at all servers. */
    sizeOf,
    seat,
    /** Takes a WebSocket for a plaza. A reader of a website gets a seat. Other naras get theirs with their tunnel. */
    admit(id: VillageId, connection: Connection) {
      if (typeof id === "string" && websites.length > 0 && !websites.includes(id)) {
        const allowed = `With --embed-on, its name must be one of: ${websites.join(", ")}.`;
        warn("plaza", `Refused the village ${JSON.stringify(id)}. ${allowed}`);
        return connection.close(closeCode.policy, "this server has no village with this name");
      }
      const entered = enter(id, connection.source);
      if (!entered.ok) {
        warn("plaza", `refused a connection from ${connection.source.network}: ${entered.refusal}`);
        return connection.close(closeCode.tryLater, entered.refusal);
      }
      connection.onClose(entered.value.leave);
      entered.value.plaza.admit(connection);
    },
    /** Runs the residents of at most so many own villages, of which it keeps the earliest. */
    hostAtMost(count: number) {
      own.room = count;
    },
    gauges: () => ({
      villages_open: villages.size,
      villages_hosted: all().filter(({ state }) => state.is === "host").length,
      plaza_clients: all().reduce((sum, { plaza }) => sum + plaza.clientNames().length, 0),
    }),
    /** Before this, no residents run. */
    startHosting(start: StartResidents) {
      startResidents = start;
      tendAll();
    },
    /** The residents hear the chaus that still wait, and leave. Other servers can take them over. */
    async stopHosting(): Promise<void> {
      stopTending();
      await Promise.all(all().map(({ plaza }) => plaza.flush()));
      startResidents = undefined;
      const rest = async (village: Village): Promise<void> => {
        await whenSettled(village);
        tend(village);
        await whenSettled(village);
      };
      await Promise.all(all().map(rest));
    },
    /** Disconnects all clients. */
    async stop(): Promise<void> {
      await Promise.all(all().map(({ plaza }) => plaza.stop()));
    },
  };
}

/** Decides in which village a nara lives, and remembers it (docs/explanation/villages.md). */
export type Homes = ReturnType<typeof createHomes>;

export interface HomesDeps {
  readonly store: Store;
  readonly villages: Pick<Villages, "seat" | "sizeOf">;
  /** Undefined: all naras live in the first village. */
  readonly villageSize: number | undefined;
}

export function createHomes({ store, villages, villageSize }: HomesDeps) {
  const table = store.table(tables.homes);

  /** Undefined for a nara that was given no village, such as a Go nara. It can only be in the first one. */
  const homeOf = async (name: string): Promise<number | undefined> => {
    if (villageSize === undefined) return undefined;
    const stored = await table.get(name);
    return (stored && Number(fromUtf8(stored))) || (await readRegistration(store, name))?.village;
  };
  const keep = (name: string, village: number): Promise<unknown> =>
    table.put(name, utf8(String(village)));

  const forNewcomer = (size: number, present: number, ofFriend: number | undefined): number => {
    // It is running, and the store has lost its home. Anybody can say so, so the number must be a small one.
    if (present > 0 && present <= limits.village.hosted) return present;
    if (ofFriend && villages.sizeOf(ofFriend) < size * limits.village.invitedFactor)
      return ofFriend;
    let village = firstVillage;
    while (villages.sizeOf(village) >= size) village += 1;
    return village;
  };

  const seatIn = (village: number, source: Source, label?: string) => {
    const seat = villages.seat(village, source, label);
    return seat.ok ? accept({ ...seat.value, village }) : seat;
  };

  return {
    homeOf,
    keep,
    /** @param wish undefined for a nara that cannot follow the relay to another village */
    async seat(
      name: string,
      wish: VillageWish | undefined,
      source: Source,
    ): Promise<Outcome<Seat & { readonly village: number }>> {
      if (wish === undefined || villageSize === undefined)
        return seatIn(firstVillage, source, unassignedLabel);
      const home = await homeOf(name);
      const ofFriend = home === undefined && wish.near !== "" ? await homeOf(wish.near) : undefined;
      // Nothing waits between the choice and the seat, so a crowd does not choose the same last place.
      const seat = seatIn(home ?? forNewcomer(villageSize, wish.village, ofFriend), source);
      const kept = seat.ok && keep(name, seat.value.village);
      // A known home is only renewed, and a returning crowd need not wait for that.
      if (home === undefined) await kept;
      return seat;
    },
  };
}
