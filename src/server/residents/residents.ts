/** Starts and stops the naras that live in the server. They are the same program as in a page. */
import { isDeepStrictEqual } from "node:util";
import {
  type Cancel,
  type Guide,
  type Log,
  type MeshTransport,
  noMesh,
  type Plaza,
  type Ports,
  type Sharing,
} from "../../nara/base/ports.ts";
import { type MemoryProfile, memoryProfile, minMemoryEvents } from "../../nara/identity/host.ts";
import { createIdentity, type Identity, mintIdentity } from "../../nara/identity/identity.ts";
import { villageResidentName } from "../../nara/identity/names.ts";
import { bindSoul } from "../../nara/identity/soul.ts";
import type { Ledger } from "../../nara/ledger/ledger.ts";
import type { Nara } from "../../nara/nara.ts";
import { limits } from "../base/limits.ts";
import type { VillageResidents } from "../plaza/villages.ts";

export interface ResidentsDeps
  extends Pick<Ports, "clock" | "random" | "crypto" | "plaza" | "log"> {
  readonly identities: readonly Identity[];
  /** Whom the residents believe from the start. */
  readonly guides: readonly Guide[];
  create(identity: Identity, ports: Ports): Nara;
  /** Creates a resident's connection to the mesh. Without this function, residents have none. */
  meshOf?(identity: Identity): MeshTransport;
  /** Called before a resident joins, which waits for the result. */
  prepare?(resident: Nara): Promise<void>;
  /** Called when a resident has joined. */
  onJoined?(resident: Nara): void;
}

export type Residents = ReturnType<typeof startResidents>;

/** Time between two residents that join, so that not all howdys come at the same time. */
const residentStaggerMs = 400;
/** All residents have joined after this time, however many there are. */
const maxJoinMs = 10_000;

export function startResidents(deps: ResidentsDeps) {
  const { identities, clock, random, crypto, plaza } = deps;
  const staggerMs = Math.min(residentStaggerMs, maxJoinMs / Math.max(1, identities.length));
  const joined: Nara[] = [];
  const sharing = createResidentSharing(() => joined.map(({ runtime }) => runtime.ledger));
  let isStopping = false;

  const join = async (identity: Identity): Promise<void> => {
    // Many villages may open at the same time, and each resident takes some milliseconds.
    await clock.yieldToEventLoop();
    if (isStopping) return;
    const log: Log = (line) => deps.log({ ...line, service: `${identity.name} ${line.service}` });
    const mesh = { ...(deps.meshOf?.(identity) ?? noMesh), guides: () => deps.guides };
    const resident = deps.create(identity, { clock, random, crypto, plaza, mesh, log, sharing });
    await deps.prepare?.(resident);
    if (isStopping) return;
    joined.push(resident);
    resident.start();
    deps.onJoined?.(resident);
  };
  const scheduled: Cancel[] = [];
  const joinLater = (identity: Identity, index: number): Promise<void> =>
    new Promise((resolve) => {
      scheduled.push(clock.after(index * staggerMs, () => resolve(join(identity))));
    });
  return {
    /** The residents that have joined. */
    joined: (): readonly Nara[] => joined,
    /** Never resolves if they are stopped before. */
    allJoined: Promise.all(identities.map(joinLater)),
    /** All residents say chau at the same time, unless they go on at another server. */
    stop: async (isReplaced?: boolean): Promise<void> => {
      isStopping = true;
      for (const cancel of scheduled) cancel();
      await Promise.all(joined.map((one) => (isReplaced ? one.stopWithoutChau() : one.stop())));
    },
  };
}

/**
 * What the residents of one village share (nara/base/ports.ts).
 *
 * @param ledgers of the residents. They are the only place in which events are kept
 */
export function createResidentSharing(ledgers: () => readonly Pick<Ledger, "get">[]): Sharing {
  const results = new WeakMap<object, Map<string, unknown>>();
  return {
    once<Value>(purpose: string, key: object, compute: () => Value): Value {
      const ofKey = results.get(key) ?? new Map<string, unknown>();
      if (!ofKey.has(purpose)) results.set(key, ofKey.set(purpose, compute()));
      return ofKey.get(purpose) as Value;
    },
    keptCopyOf(event) {
      for (const ledger of ledgers()) {
        const kept: unknown = ledger.get(event.id);
        // An id covers neither the signer nor all fields.
        if (kept !== undefined && isDeepStrictEqual(kept, event)) return kept as typeof event;
      }
      return event;
    },
  };
}

/** They only need to know who is there. */
export const websiteMemory: MemoryProfile = {
  ...memoryProfile("custom"),
  maxEvents: minMemoryEvents,
};

/** Each message counts more than its length, because of the records that it causes. */
const bytesPerMessage = 2 * 1024;

/** The residents of the village of a website. New ones replace them before they remember too much. */
export function startWebsiteResidents(
  deps: Pick<ResidentsDeps, "clock" | "random" | "crypto" | "log" | "create">,
  plaza: Plaza,
): VillageResidents {
  /** Undefined after the stop. */
  let present: Residents | undefined;
  let previousStopped: Promise<unknown> | undefined;

  const start = (): Residents => {
    let heardBytes = 0;
    const residents = startResidents({
      ...deps,
      identities: Array.from({ length: limits.website.residents }, () =>
        mintVillageResident(deps.random.bytes(32)),
      ),
      guides: [],
      plaza: withListener(plaza, (bytes) => {
        heardBytes += bytes + bytesPerMessage;
        if (heardBytes < limits.website.heardBytes || present !== residents) return;
        present = start();
        previousStopped = Promise.all([previousStopped, residents.stop()]).then(() => {});
      }),
    });
    return residents;
  };

  present = start();
  return {
    joined: present.allJoined,
    // Those of another server have other souls, so these always say chau.
    async stop() {
      const last = present;
      present = undefined;
      await Promise.all([previousStopped, last?.stop()]);
    },
  };
}

/** The same plaza, which also reports the length of each message that arrives. */
const withListener = (plaza: Plaza, onMessage: (bytes: number) => void): Plaza => ({
  address: plaza.address,
  connect: (attempt) =>
    plaza.connect({
      ...attempt,
      onFrame(frame) {
        attempt.onFrame(frame);
        onMessage(frame.payload.length);
      },
    }),
});

/** @param fingerprint 32 random bytes */
function mintVillageResident(fingerprint: Uint8Array): Identity {
  const minted = mintIdentity(fingerprint);
  const name = villageResidentName(minted.name);
  return { ...createIdentity(bindSoul(minted.soul.seed, name), name), isNewborn: true };
}
