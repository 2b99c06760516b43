/** Port of addresses without a port (docs/reference/protocol/mesh-runtime-checkpoints.md §1). */
const meshPort = 7433;

/** The URL that dashboards read first (docs/reference/server.md, Web API). @param address the mesh address. */
export const webApiUrl = (address: string): string =>
  `http://${address.includes(":") ? address : `${address}:${meshPort}`}/narae.json`;
