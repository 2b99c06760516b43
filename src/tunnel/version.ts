/**
 * The one version of everything that a nara and its server must agree on
 * (docs/reference/tunnel.md §7). They connect only if their versions are equal.
 *
 * Other releases read and write the query parameter and the reasons below, so these never change.
 */

/**
 * Increment it with any change that the previous release would misread, or lacks: to the handshake,
 * the frames, the server API or our extensions of the mesh, such as the changes feed.
 */
export const tunnelVersion = 6;

/** The parameter of the tunnel's URL in which a nara states its version. */
export const versionParameter = "version";

/** The close reasons, each with its remedy. A close frame has space for 123 bytes. */
const mismatchReasons = {
  serverIsNewer:
    "the server is newer. Upgrade the nara-tab library to its version, and replace a website's copy of browser.js",
  serverIsOlder:
    "the server is older. Upgrade it, or use its version of the nara-tab library and of a website's copy of browser.js",
};

/** Returns why a nara and a server cannot work together, or undefined if they can. */
export function findVersionMismatch(versions: {
  readonly nara: number;
  readonly server: number;
}): string | undefined {
  if (versions.nara === versions.server) return undefined;
  return versions.nara > versions.server
    ? mismatchReasons.serverIsOlder
    : mismatchReasons.serverIsNewer;
}

export const isVersionMismatch = (reason: string | undefined): boolean =>
  Object.values(mismatchReasons).some((mismatch) => mismatch === reason);
