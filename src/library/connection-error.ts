/** The error with which `nara.start` rejects, and the diagnosis of a failed connection. */
import type { TunnelClient } from "../adapters/mesh/tunnel-client.ts";
import type { PlazaView } from "../app/view/view.ts";
import { errorText } from "../nara/base/failure.ts";
import { connectionErrors } from "../shared/connection-errors.ts";

/**
 * Why a nara could not connect.
 *
 * | code | meaning |
 * |---|---|
 * | `UNREACHABLE` | No nara server accepted the connection at this URL |
 * | `TIMEOUT` | The server did not complete the handshake in time |
 * | `BUSY` | The server is busy, and the nara's turn did not come within `timeoutMs`. To try again, create a new nara |
 * | `REJECTED` | The server rejected the nara, for example because it is full. The message says why |
 * | `NAME_TAKEN` | Another nara owns the name. See {@link StartOptions.acceptNewName} |
 * | `INCOMPATIBLE` | The server uses another version of the protocol |
 * | `ERASED` | This nara has been deleted from the server |
 * | `STOPPED` | `stop` was called before the nara had connected |
 *
 * @category Nara
 */
export type ConnectionErrorCode =
  | "UNREACHABLE"
  | "TIMEOUT"
  | "BUSY"
  | "REJECTED"
  | "NAME_TAKEN"
  | "INCOMPATIBLE"
  | "ERASED"
  | "STOPPED";

/**
 * A failure to connect to the server. On Node, `cause` is the socket's error, if there was one,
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
 * succeeded. A nara has two sockets: MQTT to the plaza, and a tunnel for the mesh and for mail.
 */
export function findConnectionFailure(
  plaza: PlazaView,
  tunnel: TunnelClient,
): ConnectionFailure | undefined {
  if (tunnel.lastCloseReason() === "busy") return undefined;
  const reason = tunnel.unreachableReason();
  if (reason !== undefined) {
    if (tunnel.isErased()) return { code: "ERASED", reason };
    if (tunnel.nameRefusal() === "taken") return { code: "NAME_TAKEN", reason };
    if (tunnel.needsUpdate()) return { code: "INCOMPATIBLE", reason };
    if (tunnel.lastCloseReason() !== "lost") return { code: "REJECTED", reason };
  }
  if (plaza.state !== "offline") return undefined;
  return {
    code: plaza.isRejected ? "REJECTED" : "UNREACHABLE",
    reason: errorText(connectionErrors, plaza.error),
  };
}
