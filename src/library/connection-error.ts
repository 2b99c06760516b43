/** The error with which `nara.start` rejects, and the diagnosis of a failed connection. */

import { stalledReason } from "../adapters/mesh/open-tunnel.ts";
import type { TunnelClient } from "../adapters/mesh/tunnel-client.ts";
import { serverUnavailable } from "../adapters/plaza/mqtt-plaza.ts";
import type { PlazaView } from "../app/view/view.ts";
import { errorText } from "../nara/base/failure.ts";
import { isStall } from "../nara/runtime/plaza-connection.ts";
import { connectionErrors } from "../shared/connection-errors.ts";

/**
 * Why a nara could not connect.
 *
 * | code | meaning |
 * |---|---|
 * | `unreachable` | No server or broker accepted the connection at this URL |
 * | `timeout` | The server did not complete the handshake in time |
 * | `busy` | The server is busy, and the nara's turn did not come within `timeoutMs` |
 * | `rejected` | One side refused the handshake, for example because the server is full, the password is wrong, or the server is not a nara server. The message says why |
 * | `name-taken` | Another nara owns the name. See {@link StartOptions.acceptNewName} |
 * | `incompatible` | The library and the server have versions that cannot work together. The message says which to upgrade |
 * | `erased` | This nara has been deleted from the server |
 * | `stopped` | Before the nara had connected, `stop` was called, or another tab or device took it over |
 *
 * @category Nara
 */
export type ConnectionErrorCode =
  | "unreachable"
  | "timeout"
  | "busy"
  | "rejected"
  | "name-taken"
  | "incompatible"
  | "erased"
  | "stopped";

/**
 * A failure to connect. With `server` on Node, `cause` is the socket's error, if there was one,
 * such as `ECONNREFUSED`.
 *
 * @category Nara
 */
export class ConnectionError extends Error {
  override readonly name = "ConnectionError";
  readonly code: ConnectionErrorCode;

  constructor(code: ConnectionErrorCode, message: string, options?: { readonly cause?: unknown }) {
    super(message, options);
    this.code = code;
  }
}

export interface ConnectionFailure {
  readonly code: ConnectionErrorCode;
  readonly reason: string;
}

/**
 * Returns why the first connection has failed, or undefined if it is still pending or has
 * succeeded. A stalled attempt is repeated until the start times out. A nara has two sockets: MQTT to the plaza, and a tunnel for the mesh and for mail.
 */
export function findConnectionFailure(
  plaza: PlazaView,
  tunnel: TunnelClient,
): ConnectionFailure | undefined {
  const [closeReason, reason] = [tunnel.lastCloseReason(), tunnel.unreachableReason()];
  if (closeReason === "busy" || reason === stalledReason) return undefined;
  if (closeReason !== undefined && reason !== undefined) {
    if (tunnel.isErased()) return { code: "erased", reason };
    if (tunnel.nameRefusal() === "taken") return { code: "name-taken", reason };
    if (tunnel.needsUpdate()) return { code: "incompatible", reason };
    if (closeReason !== "lost") return { code: "rejected", reason };
    // A nara has an address from its first welcome on.
    if (tunnel.address() === undefined) return { code: "unreachable", reason };
  }
  return findPlazaFailure(plaza);
}

/** Returns why the connection to the plaza has failed, or undefined if it has not. */
export function findPlazaFailure(plaza: PlazaView): ConnectionFailure | undefined {
  if (plaza.state !== "offline" || isStall(plaza.error)) return undefined;
  const isRefused = plaza.error.code === "refused" && plaza.error.returnCode !== serverUnavailable;
  return {
    code: plaza.isRejected || isRefused ? "rejected" : "unreachable",
    reason: errorText(connectionErrors, plaza.error),
  };
}
