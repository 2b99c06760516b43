/**
 * Decides which neighbours may be sent an extension: a direct message that the protocol does not
 * define, such as a game's or a custom service's. A Go nara logs a warning for each one, and any
 * other nara without the service drops it.
 *
 * Our naras list the extensions that they handle in their Status (docs/reference/differences.md).
 */

import { type GoNaraEvidence, looksLikeGoNara } from "../life/go-naras.ts";
import { hasSentStatus, type Neighbour } from "./neighbour.ts";

/**
 * Whether a neighbour has a feature. It is `unknown` until the first Status or heartbeat arrives.
 *
 * @category View
 */
export type Support = "supported" | "unsupported" | "unknown";

/** A service's context satisfies this type. */
interface SupportDeps extends GoNaraEvidence {
  readonly neighbourStore: { get(name: string): Neighbour | undefined };
}

/** Returns whether the nara `name` handles a kind of extension. */
export function findSupport(deps: SupportDeps, name: string, kind: string): Support {
  const neighbour = deps.neighbourStore.get(name);
  if (neighbour === undefined) return "unknown";
  const { extensions } = neighbour.status;
  if (extensions !== undefined) return extensions.includes(kind) ? "supported" : "unsupported";
  // The list may never arrive, for example in gossip mode. An attempt harms only a Go nara.
  if (!looksLikeGoNara(deps, neighbour)) return "supported";
  return hasSentStatus(neighbour) ? "unsupported" : "unknown";
}

/** Returns whether `findSupport` has a definite result for the neighbour. */
export const isSupportKnown = (deps: SupportDeps, neighbour: Neighbour): boolean =>
  hasSentStatus(neighbour) || !looksLikeGoNara(deps, neighbour);
