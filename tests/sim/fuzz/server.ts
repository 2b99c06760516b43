/**
 * A server in the simulator, made of the production code for the relay's addresses, the last wills,
 * the appearances and the residents' persisted state. Only the sockets are simulated.
 */

import { postStoreService } from "../../../src/app/services/kept-postcards/post-events.ts";
import { nsOfMs } from "../../../src/nara/base/nanoseconds.ts";
import type {
  BootstrapPeer,
  Cancel,
  Clock,
  FindAppearances,
} from "../../../src/nara/base/ports.ts";
import { scopeClock } from "../../../src/nara/base/scoped-clock.ts";
import { chauTopic } from "../../../src/nara/events/presence.ts";
import type { Identity } from "../../../src/nara/identity/identity.ts";
import { createNara, type Nara } from "../../../src/nara/nara.ts";
import { createLastWills } from "../../../src/relay/plaza/last-wills.ts";
import { createMemoryBus } from "../../../src/server/cluster/bus.ts";
import { createAppearanceLookUps } from "../../../src/server/residents/appearances.ts";
import { startDailyLife } from "../../../src/server/residents/daily-life.ts";
import { createEntertainers } from "../../../src/server/residents/entertainers.ts";
import { openResidentState, scheduleWrites } from "../../../src/server/residents/persistence.ts";
import { mintResidents } from "../../../src/server/residents/souls.ts";
import { createWelcome } from "../../../src/server/residents/welcome.ts";
import { createMemoryStore } from "../../../src/server/store/memory-store.ts";
import { openNameRows } from "../../../src/server/store/name-rows.ts";
import type { SimulatedNara } from "../../../src/simulation/simulated-nara.ts";
import { firstVillage, tunnelGraceMs } from "../../../src/tunnel/handshake.ts";
import { createSimulatedRelay } from "../../support/simulated-relay.ts";
import type { CreateInstance, World } from "../world.ts";
import { cancelAll, type Process } from "./testbed.ts";

export interface SimulatedServer extends Process {
  /** Survives restarts. */
  readonly store: ReturnType<typeof createMemoryStore>;
  readonly residents: readonly SimulatedNara[];
  /** What the persistence has warned of, in all runs. */
  readonly warnings: readonly string[];
  /** The names and keys whose appearance the operator withholds. It does not disconnect them. */
  readonly blocked: Set<string>;
  /** Adds a nara in a browser that is connected to this server. */
  addPage(name: string, create?: CreateInstance): SimulatedNara;
  /** Cuts both of a nara's connections to this server, until it is cancelled. */
  disconnect(name: string): Cancel;
  /** Offsets the wall clock of the server and its residents from the true time. */
  skew(byMs: number): void;
}

export interface ServerSettings {
  readonly residentCount: number;
  /** With its own plaza, the residents are bootstrap peers. Otherwise, the mesh is a tailnet. */
  readonly plaza: "own" | "external";
  /** Whether the residents get souls as on a server, and entertain the naras with a browser's host. */
  readonly entertains?: boolean;
}

/** Creates a server that is down. */
export function createServer(world: World, settings: ServerSettings): SimulatedServer {
  const { crypto, plaza, mesh } = world;
  let skewNs = 0n;
  const clock = { ...world.clock, nowNs: () => world.clock.nowNs() + skewNs };
  const hasOwnPlaza = settings.plaza === "own";
  const relay = createSimulatedRelay(world, hasOwnPlaza ? "default" : "tailnet");
  const store = createMemoryStore(clock);
  const bootstrapPeers: BootstrapPeer[] = [];
  const warnings: string[] = [];
  const blocked = new Set<string>();
  const ours: SimulatedNara[] = [];
  const registeredWills = new Map<string, string | undefined>();
  const disconnections = new Map<string, number>();
  let run: ReturnType<typeof startRun> | undefined;
  let outage: Cancel[] = [];

  const disconnect = (name: string): Cancel => {
    const { meshIp = "" } = world.naraNamed(name);
    const count = (by: number): void => {
      const total = (disconnections.get(name) ?? 0) + by;
      disconnections.set(name, total);
      if (total > 0) mesh.unplug(meshIp);
      else mesh.plugIn(meshIp);
    };
    count(1);
    return cancelAll([plaza.block(name), () => count(-1)]);
  };

  const mayBeVisitor = (name: string): boolean =>
    !residents.some((resident) => resident.name === name) &&
    (hasOwnPlaza || ours.some((nara) => nara.name === name));

  const add = (
    name: string,
    role: "resident" | "page",
    create: CreateInstance,
    identity?: Identity,
  ) => {
    const nara: SimulatedNara = world.addNara(name, {
      identity,
      isPrivate: true,
      isPersisted: role === "resident",
      memory: "medium",
      bootstrapPeers,
      create(deps) {
        const transport = relay.connect({ name, publicKey: nara.publicKey }, deps.ports.mesh);
        const setLastWill = (will: string | undefined) => void registeredWills.set(name, will);
        const findOwners = async (names: readonly string[]) =>
          transport.unreachableReason() === undefined
            ? ours.filter((owner) => names.includes(owner.name)).map(toHint)
            : undefined;
        const mesh = {
          ...transport,
          findOwners,
          ...(role === "page" ? { setLastWill } : { mayBeVisitor }),
        };
        return create({ ...deps, ports: { ...deps.ports, mesh } });
      },
    });
    ours.push(nara);
    if (run === undefined) outage.push(disconnect(name));
    return nara;
  };

  /** The residents whose state has been restored, and which may therefore be written. */
  const joined = new Set<Nara>();
  const createResident: CreateInstance = (deps) => {
    const findAppearances: FindAppearances = async (names) => run?.lookUps.findAppearances(names);
    const ports = { ...deps.ports, findAppearances };
    const services = [postStoreService, ...(deps.services ?? [])];
    const resident = createNara({ ...deps, ports, services, checkpointSchedule: "early" });
    const start = async () => {
      await run?.state.restore(resident);
      joined.add(resident);
      run?.lookUps.add(resident);
      run?.welcome?.add(resident);
      return resident.start();
    };
    return { ...resident, start };
  };
  const random = world.random.fork("residents");
  const souls = settings.entertains ? mintResidents(settings.residentCount, random) : [];
  const residents = Array.from({ length: settings.residentCount }, (_, index) =>
    add(souls[index]?.name ?? `resident-${index + 1}`, "resident", createResident, souls[index]),
  );
  if (hasOwnPlaza) bootstrapPeers.push(...residents);

  function startEntertaining(runClock: Clock) {
    const entertainers = createEntertainers({
      clock: runClock,
      random,
      roster: residents,
      residents: () => [...joined],
      isQuiet: () => false,
    });
    const welcome = createWelcome(entertainers);
    startDailyLife(entertainers, welcome);
    return welcome;
  }

  function startRun() {
    const runClock = scopeClock(clock);
    const log = ({ level, text }: { readonly level: string; readonly text: string }): void => {
      if (level === "warn") warnings.push(text);
      if (level === "error") world.judge.report("error", `the server logged: ${text}`);
    };
    const rows = openNameRows({ store, clock });
    const state = openResidentState({ store, rows, clock: runClock, log, residents });
    const lookUps = createAppearanceLookUps({
      rows,
      clock,
      bus: createMemoryBus(),
      assignments: { assignedVillageOf: async () => undefined },
      blocklist: { hasNara: (...namesOrKeys) => namesOrKeys.some((entry) => blocked.has(entry)) },
    }).serveVillage(firstVillage, residents);
    const write = () => Promise.all([lookUps.write(), state.write([...joined])]);
    const publish = (chau: Uint8Array) => world.publishAs("server", chauTopic, chau);
    const lastWills = createLastWills({ clock: runClock, crypto, publish });
    joined.clear();
    scheduleWrites(runClock, write);
    const welcome = settings.entertains ? startEntertaining(runClock) : undefined;
    return { state, lookUps, write, lastWills, welcome, close: runClock.close };
  }

  plaza.onConnection(({ clientId: name, isOpen }) => {
    const will = registeredWills.get(name);
    if (will === undefined) return;
    if (isOpen) run?.lastWills.cancel(world.naraNamed(name));
    else void run?.lastWills.publishAfter(tunnelGraceMs, will);
  });

  const end = (): void => {
    run?.state.abandon();
    run?.close();
    run = undefined;
    registeredWills.clear();
    relay.stop();
    outage = ours.map(({ name }) => disconnect(name));
  };

  return {
    store,
    residents,
    warnings,
    blocked,
    addPage: (name, create = createNara) => add(name, "page", create),
    disconnect,
    skew(byMs) {
      skewNs = nsOfMs(byMs);
      for (const resident of residents) resident.skew(byMs);
    },
    state: () => (run === undefined ? "down" : "up"),
    start() {
      run = startRun();
      relay.start();
      cancelAll(outage.splice(0))();
      for (const resident of residents) resident.start();
    },
    async leave() {
      await run?.lastWills.flush();
      await Promise.all(residents.map((resident) => resident.leave()));
      await run?.write();
      end();
    },
    crash() {
      for (const resident of residents) resident.crash();
      end();
    },
  };
}

const toHint = ({ name, publicKey, meshIp = "" }: SimulatedNara) => ({ name, publicKey, meshIp });
