/** Starts and stops the naras that live in the server. They are the same program as in a page. */

import { noMesh } from "../../adapters/no-mesh.ts";
import type { Guide, MeshTransport } from "../../nara/base/mesh-transport.ts";
import type { Cancel, Clock, Crypto, Log, Plaza, Ports, Random } from "../../nara/base/ports.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import type { MemoryOwner } from "../../nara/sync/dump.ts";
import type { WebApi } from "../../nara/web-api/web-api.ts";
import type { AskedResident } from "./embedded-naras.ts";
import type { GuardedResident } from "./heap-guard.ts";
import { createResidentSharing } from "./resident-sharing.ts";
import type { Entertainer } from "./troupe.ts";

/** What the server needs from a nara. */
export interface Resident
  extends MemoryOwner,
    Omit<AskedResident, "runtime">,
    Entertainer,
    Pick<GuardedResident, "setMemory"> {
  /** Undefined while the web API is off. */
  readonly webApi?: WebApi | undefined;
  start(): void;
  /** Says chau and disconnects. */
  stop(): Promise<void>;
  stopWithoutChau(): Promise<void>;
}

export interface ResidentsParts {
  readonly identities: readonly Identity[];
  readonly clock: Clock;
  readonly random: Random;
  readonly crypto: Crypto;
  readonly plaza: Plaza;
  readonly log: Log;
  /** Whom the residents believe from the start. */
  readonly guides: readonly Guide[];
  create(identity: Identity, ports: Ports): Resident;
  /** Creates a resident's connection to the mesh. Without this function, residents have none. */
  meshOf?(identity: Identity): MeshTransport;
  /** Called before a resident joins, which waits for the result. */
  prepare?(resident: Resident): Promise<void>;
  /** Called when a resident has joined. */
  onJoined?(name: string, resident: Resident): void;
}

export interface Residents {
  readonly names: readonly string[];
  /** The residents that have joined. */
  joined(): readonly Resident[];
  /** Never resolves if they are stopped before. */
  readonly allJoined: Promise<unknown>;
  /** All residents say chau at the same time, unless they go on at another server. */
  stop(isReplaced?: boolean): Promise<void>;
}

/** Time between two residents that join, so that not all howdys come at the same time. */
const residentStaggerMs = 400;
/** All residents have joined after this time, however many there are. */
const maxJoinMs = 10_000;

export function startResidents(parts: ResidentsParts): Residents {
  const { identities, clock, random, crypto, plaza } = parts;
  const staggerMs = Math.min(residentStaggerMs, maxJoinMs / Math.max(1, identities.length));
  const joined: Resident[] = [];
  const sharing = createResidentSharing(() => joined.map(({ runtime }) => runtime.ledger));
  let isStopping = false;

  const join = async (identity: Identity): Promise<void> => {
    // Many villages may open at the same time, and each resident takes some milliseconds.
    await clock.yieldToEventLoop();
    if (isStopping) return;
    const log: Log = (line) => parts.log({ ...line, service: `${identity.name} ${line.service}` });
    const mesh = { ...(parts.meshOf?.(identity) ?? noMesh), guides: () => parts.guides };
    const resident = parts.create(identity, { clock, random, crypto, plaza, mesh, log, sharing });
    await parts.prepare?.(resident);
    if (isStopping) return;
    joined.push(resident);
    resident.start();
    parts.onJoined?.(identity.name, resident);
  };
  const scheduled: Cancel[] = [];
  const joinLater = (identity: Identity, index: number): Promise<void> =>
    new Promise((resolve) => {
      scheduled.push(clock.after(index * staggerMs, () => resolve(join(identity))));
    });
  return {
    names: identities.map(({ name }) => name),
    joined: () => joined,
    allJoined: Promise.all(identities.map(joinLater)),
    stop: async (isReplaced) => {
      isStopping = true;
      for (const cancel of scheduled) cancel();
      await Promise.all(joined.map((one) => (isReplaced ? one.stopWithoutChau() : one.stop())));
    },
  };
}
