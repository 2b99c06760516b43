/**
 * Converts the mesh address of a nara into the URL of its HTTP server
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 */

/** §1. */
export const meshPort = 7433;

/**
 * The base URL of a `MeshIP`; "" if there is none. An address with a colon is read as `host:port`.
 * So a bare IPv6 address gives an invalid URL, as in the reference (§1).
 */
export function meshUrl(meshIp: string): string {
  if (meshIp === "") return "";
  return meshIp.includes(":") ? `http://${meshIp}` : `http://${meshIp}:${meshPort}`;
}
