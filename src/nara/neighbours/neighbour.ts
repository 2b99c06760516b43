/** What a nara knows about another one, and whether it can call it. Presence maintains these records. */

import { browserBadge } from "../identity/flair.ts";
import type { Life } from "../life/lives.ts";
import type { Keyring } from "../trust/keyring.ts";
import type { RoundTrip } from "./life-record.ts";
import type { NaraStatus } from "./status.ts";

export interface Neighbour {
  readonly name: string;
  /** What it has published about itself, without `observations`. `publicKey` is the pinned key. */
  readonly status: NaraStatus;
  /** A copy of `Lives.lifeOf` from its last change. The uptime changes each second, so it is left out. */
  readonly life: Omit<Life, "totalUptimeS">;
  /** Undefined until this nara has timed a request to it. */
  readonly roundTrip?: RoundTrip;
  /** It answered a hey_there of this nara. */
  readonly greetedMe: boolean;
}

export const isOnline = ({ life }: Pick<Neighbour, "life">): boolean => life.online === "ONLINE";

/** Whether it has sent its Status in a howdy or newspaper. Every Status contains a version. */
export const hasToldStatus = ({ status }: Neighbour): boolean => status.version !== "";

/**
 * Whether restarts and absence may be held against a nara. A browser nara stops whenever its user closes
 * the page, so they never are. A nara whose flair is not known yet may be a browser nara.
 * (docs/reference/differences.md, Social life)
 */
export const isExpectedToStayOnline = (neighbour: Neighbour | undefined): boolean =>
  neighbour !== undefined &&
  hasToldStatus(neighbour) &&
  !neighbour.status.flair.includes(browserBadge);

/** Reads the neighbours that the presence service knows. */
export interface Neighbours {
  neighbours(): readonly Neighbour[];
  neighbour(name: string): Neighbour | undefined;
}

/**
 * What is needed to decide whether a nara can be called. The context of a service has all of it.
 */
interface ReachabilityDeps {
  readonly keyring: Pick<Keyring, "keyOf">;
  readonly mesh: { readonly peers: { addressesOf(name: string): readonly string[] } };
}

export const canCall = ({ keyring, mesh }: ReachabilityDeps, name: string): boolean =>
  keyring.keyOf(name) !== undefined && mesh.peers.addressesOf(name).length > 0;

/** Neighbours that are online and can be called, in the order in which they became known. */
export const reachableNeighbours = (
  deps: ReachabilityDeps,
  { neighbours }: Pick<Neighbours, "neighbours">,
) => neighbours().filter((neighbour) => isOnline(neighbour) && canCall(deps, neighbour.name));
