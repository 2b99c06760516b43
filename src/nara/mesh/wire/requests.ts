/**
 * All paths of the mesh protocol, and the method with which naras request them. Endpoints and
 * requests use the paths in this table, so the compiler reports a missing one. A relay only
 * forwards these requests. (docs/reference/protocol/mesh-runtime-checkpoints.md §1, Endpoints)
 */
export const meshRequests = {
  "/ping": "GET",
  "/coordinates": "GET",
  "/peer/query": "GET",
  "/api/checkpoints/all": "GET",
  /** Only for naras of this program (docs/explanation/trust-and-life.md). */
  "/acquaintances": "GET",
  /** Only for naras of this program (docs/explanation/layout.md, Clout). */
  "/clout": "GET",
  "/events/sync": "POST",
  "/gossip/zine": "POST",
  "/dm": "POST",
  "/world/relay": "POST",
  "/mesh/message": "POST",
  /** Only the tools of a nara's owner send this. */
  "/api/events/import": undefined,
} as const;

export type MeshPath = keyof typeof meshRequests;
/** The paths that naras request with this method. */
export type PathOf<Method extends "GET" | "POST"> = {
  [Path in MeshPath]: (typeof meshRequests)[Path] extends Method ? Path : never;
}[MeshPath];

/**
 * The longest query is `/peer/query`'s. It names 11 naras (resolution.ts), each with at most 63
 * letters (names.ts) of at most 12 characters in percent-encoding.
 */
const maxQueryLength = 11 * 63 * 12 + "target=&asked=,,,,,,,,,".length;

/**
 * Whether this is a request that naras send to each other.
 *
 * @param target path and query, as sent
 */
export function isMeshRequest(method: string, target: string): boolean {
  const [path = ""] = target.split("?", 1);
  const isSent = Object.hasOwn(meshRequests, path) && meshRequests[path as MeshPath] === method;
  return isSent && target.length - path.length - 1 <= maxQueryLength;
}
