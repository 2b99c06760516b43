/**
 * The record that a nara has of each neighbour, and predicates on it, such as reachability over the
 * mesh. The presence service maintains the records.
 */

import { kindByFlair } from "../identity/nara-kind.ts";
import type { Life } from "../life/lives.ts";
import type { Keyring } from "../trust/keyring.ts";
import type { RoundTrip } from "./life-record.ts";
import type { NaraStatus } from "./status.ts";

/**
 * Another nara, as a service sees it.
 *
 * @category Services
 */
export interface Neighbour {
  readonly name: string;
  /**
   * The Status (the self-description in howdys and newspapers) that the neighbour has published,
   * without `observations`. `publicKey` is the key that is pinned for the neighbour's name.
   */
  readonly status: NaraStatus;
  /**
   * The neighbour's online state, start time and restarts, as of their last change. The uptime is
   * omitted, because it changes every second.
   */
  readonly life: Omit<Life, "totalUptimeS">;
  /** Undefined until this nara has measured the round-trip time to the neighbour. */
  readonly roundTrip?: RoundTrip;
  /** The address in its latest message on the plaza, where the relay checks addresses. */
  readonly plazaAddress?: string;
  /** Whether the neighbour has responded to a hey_there of this nara. */
  readonly greetedMe: boolean;
}

export const isOnline = ({ life }: Pick<Neighbour, "life">): boolean => life.online === "ONLINE";

/**
 * Returns whether the neighbour has sent its Status in a howdy or newspaper. Every real Status has
 * a version, so an empty version means that none has arrived.
 */
export const hasSentStatus = ({ status }: Neighbour): boolean => status.version !== "";

/**
 * Returns whether a neighbour may be penalised for restarts and downtime. A nara in a browser is
 * exempt, because it stops whenever its user closes the page. Such a nara is recognised by an emoji
 * in the `flair` of its Status. A neighbour without a Status might be in a browser, so it is exempt
 * too (docs/reference/differences.md, Social life).
 */
export const isExpectedToStayOnline = (neighbour: Neighbour | undefined): boolean =>
  neighbour !== undefined && hasSentStatus(neighbour) && kindByFlair(neighbour.status) !== "person";

/** Read access to the neighbours that the presence service knows. */
export interface Neighbours {
  neighbours(): readonly Neighbour[];
  neighbour(name: string): Neighbour | undefined;
}

/** The dependencies of `canReach`. A service's context satisfies this type. */
interface ReachabilityDeps {
  readonly keyring: Pick<Keyring, "keyOf">;
  readonly mesh: { readonly peers: { addressesOf(name: string): readonly string[] } };
}

/**
 * Returns whether both the key and an address of a nara are known, so that a mesh request can be
 * sent.
 */
export const canReach = ({ keyring, mesh }: ReachabilityDeps, name: string): boolean =>
  keyring.keyOf(name) !== undefined && mesh.peers.addressesOf(name).length > 0;

/**
 * Returns the neighbours that are online and reachable over the mesh, in the order in which they
 * became known.
 */
export const reachableNeighbours = (
  deps: ReachabilityDeps,
  { neighbours }: Pick<Neighbours, "neighbours">,
) => neighbours().filter((neighbour) => isOnline(neighbour) && canReach(deps, neighbour.name));

/** Returns whether there has been a sign of a neighbour during the current connection to the plaza. */
export const isHeardSinceConnecting = (
  { life }: Pick<Neighbour, "life">,
  plaza: { readonly state: string; readonly sinceMs?: number },
): boolean => plaza.state === "open" && life.lastSeenS >= Math.floor((plaza.sinceMs ?? 0) / 1000);
