/**
 * Starts and stops a group of residents, the naras that run in the server process. They run the
 * same code as a nara in a browser.
 */
import { isDeepStrictEqual } from "node:util";
import {
  type BootstrapPeer,
  type Cancel,
  type Log,
  type MeshTransport,
  noMesh,
  type Plaza,
  type Ports,
  type Random,
  type Sharing,
} from "../../nara/base/ports.ts";
import { errorMessage } from "../../nara/base/result.ts";
import { waitAtMost } from "../../nara/base/retry.ts";
import { type MemoryProfile, memoryProfile, minMemoryEvents } from "../../nara/identity/host.ts";
import { createIdentity, type Identity, mintIdentity } from "../../nara/identity/identity.ts";
import { villageResidentName } from "../../nara/identity/names.ts";
import { bindSoul } from "../../nara/identity/soul.ts";
import type { Ledger } from "../../nara/ledger/ledger.ts";
import type { Nara } from "../../nara/nara.ts";
import { limits } from "../base/limits.ts";
import type { VillageResidents } from "../villages/villages.ts";
import { type GuestWelcomeDeps, startGuestWelcome } from "./guest-welcome.ts";
import { scheduleWrites } from "./persistence.ts";
import type { SeenNara } from "./recent-guests.ts";
import { residentLabel } from "./resident-label.ts";

export interface ResidentsDeps
  extends Pick<Ports, "clock" | "random" | "crypto" | "plaza" | "log"> {
  readonly identities: readonly Identity[];
  /** Whether the page shows the residents as characters, which is then how the log names them. */
  readonly playsCharacters?: boolean;
  /** The naras that the residents trust from the start. */
  readonly bootstrapPeers: readonly BootstrapPeer[];
  create(identity: Identity, ports: Ports): Nara;
  /** Creates a resident's mesh transport. If omitted, residents have no mesh. */
  meshOf?(identity: Identity): MeshTransport;
  /** Called and awaited before a resident starts. */
  prepare?(resident: Nara): Promise<void>;
  /** Called when a resident has started. */
  onJoined?(resident: Nara): void;
}

/** The running residents of one village. */
export interface Residents {
  /** Returns the residents that have started. */
  joined(): readonly Nara[];
  /**
   * Resolves when all residents have started. It may never resolve if they are stopped before
   * that.
   */
  readonly allJoined: Promise<unknown>;
  /**
   * Stops all residents concurrently. They say chau, unless another server has taken them over
   * (`isReplaced`).
   */
  stop(isReplaced?: boolean): Promise<void>;
}

/** The delay between the starts of two residents, which spreads out their howdys. */
const residentStaggerMs = 400;
/** The time within which all residents start. The delay between starts shrinks to fit it. */
const maxJoinMs = 10_000;
/** How long a shutdown waits for the residents to empty their inboxes. */
const maxDrainMs = 1000;

export function startResidents(deps: ResidentsDeps): Residents {
  const { identities, clock, random, crypto, plaza } = deps;
  const staggerMs = Math.min(residentStaggerMs, maxJoinMs / Math.max(1, identities.length));
  const joined: Nara[] = [];
  const sharing = createResidentSharing(() => joined.map(({ runtime }) => runtime.ledger));
  let isStopping = false;

  const join = async (identity: Identity): Promise<void> => {
    // Yield first, because many villages may open at once, and creating a resident blocks for
    // several milliseconds.
    await clock.yieldToEventLoop();
    if (isStopping) return;
    const label = residentLabel(identity.name, deps.playsCharacters ? identities : []);
    const log: Log = (line) => deps.log({ ...line, service: `${label} ${line.service}` });
    const mesh = {
      ...(deps.meshOf?.(identity) ?? noMesh),
      bootstrapPeers: () => deps.bootstrapPeers,
    };
    let resident: Nara;
    try {
      resident = deps.create(identity, { clock, random, crypto, plaza, mesh, log, sharing });
    } catch (error) {
      // A plugin that passed its trial run at startup can still fail for a particular resident.
      const text = `The setup of a service failed: ${errorMessage(error)}`;
      return log({ level: "error", service: "nara", text, error });
    }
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
    joined: (): readonly Nara[] => joined,
    allJoined: Promise.all(identities.map(joinLater)),
    stop: async (isReplaced?: boolean): Promise<void> => {
      isStopping = true;
      for (const cancel of scheduled) cancel();
      if (!isReplaced) {
        // The plaza has just delivered the pending last wills. Without them, their naras would still
        // count as online after a restart.
        await waitAtMost(
          clock,
          maxDrainMs,
          Promise.all(joined.map(({ runtime }) => runtime.settled())),
        );
      }
      await Promise.all(
        joined.map((resident) => (isReplaced ? resident.stopWithoutChau() : resident.stop())),
      );
    },
  };
}

/**
 * Creates the caches that the residents of one village share: memoized results save CPU, and
 * interned events save memory (see `Sharing` in nara/base/ports.ts).
 *
 * @param ledgers returns the residents' ledgers. They serve as the intern pool, so no separate
 *   cache of events is needed
 */
export function createResidentSharing(ledgers: () => readonly Pick<Ledger, "get">[]): Sharing {
  const results = new WeakMap<object, Map<string, unknown>>();
  return {
    once<Value>(purpose: string, key: object, compute: () => Value): Value {
      const ofKey = results.get(key) ?? new Map<string, unknown>();
      if (!ofKey.has(purpose)) results.set(key, ofKey.set(purpose, compute()));
      return ofKey.get(purpose) as Value;
    },
    internEvent(event) {
      for (const ledger of ledgers()) {
        const existing: unknown = ledger.get(event.id);
        // Compare the whole event, because the id covers neither the signer nor all fields.
        if (existing !== undefined && isDeepStrictEqual(existing, event))
          return existing as typeof event;
      }
      return event;
    },
  };
}

/**
 * The memory profile for the residents of a website village, where the visitors of an embedding
 * website meet. It is minimal, because they only need to know who is online.
 */
export const websiteMemory: MemoryProfile = {
  ...memoryProfile("custom"),
  maxEvents: minMemoryEvents,
};

/**
 * The estimated memory overhead of a received message, for the records that a nara derives from it.
 */
const bytesPerMessage = 2 * 1024;

interface WebsiteResidentsDeps
  extends Pick<ResidentsDeps, "clock" | "random" | "crypto" | "log" | "create">,
    Pick<GuestWelcomeDeps, "isQuiet"> {
  /** Called periodically, and when the village closes. */
  rememberGuests(neighbours: readonly SeenNara[]): Promise<void>;
}

/**
 * Starts the residents of a website village, where the visitors of an embedding website meet. To
 * bound their memory, the residents are replaced by new identities whenever they have received a
 * certain amount of data.
 */
export function startWebsiteResidents(deps: WebsiteResidentsDeps, plaza: Plaza): VillageResidents {
  /** The current generation of residents, or undefined after `stop`. */
  let current: Residents | undefined;
  let previousStopped: Promise<unknown> | undefined;

  const start = (): Residents => {
    let receivedBytes = 0;
    const residents = startResidents({
      ...deps,
      identities: mintWebsiteResidents(deps.random),
      bootstrapPeers: [],
      meshOf: () => ({ ...noMesh, villageKind: "website" }),
      plaza: withListener(plaza, (bytes) => {
        receivedBytes += bytes + bytesPerMessage;
        if (receivedBytes < limits.website.receivedBytes || current !== residents) return;
        current = start();
        previousStopped = Promise.all([previousStopped, residents.stop()]).then(() => {});
      }),
    });
    return residents;
  };

  current = start();
  const stopWelcome = startGuestWelcome(deps, () => current?.joined() ?? []);
  const rememberGuests = (residents: Residents | undefined): Promise<void> =>
    deps.rememberGuests(residents?.joined().flatMap((resident) => resident.neighbours()) ?? []);
  const stopWrites = scheduleWrites(deps.clock, () => rememberGuests(current));
  return {
    joined: current.allJoined,
    // Always say chau, even if another server takes over the village. That server creates its own
    // residents, so these ones are really leaving.
    async stop(isReplaced) {
      stopWelcome();
      stopWrites();
      const last = current;
      current = undefined;
      await Promise.all([previousStopped, last?.stop()]);
      if (!isReplaced) await rememberGuests(last);
    },
  };
}

/** Wraps a plaza so that `onMessage` is called with the size of each incoming message. */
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

/** Creates the residents of a website village. Their names have no number, but are still unique. */
export function mintWebsiteResidents(random: Random): readonly Identity[] {
  const byName = new Map<string, Identity>();
  while (byName.size < limits.website.residents) {
    const minted = mintIdentity(random.bytes(32));
    const name = villageResidentName(minted.name);
    byName.set(name, {
      ...createIdentity(bindSoul(minted.soul.seed, name), name),
      isNewborn: true,
    });
  }
  return [...byName.values()];
}
