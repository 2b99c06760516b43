/** Compares the version in a tunnel's URL with the server's (docs/reference/tunnel.md §7). */

import type { IncomingMessage } from "node:http";
import { findVersionMismatch, tunnelVersion, versionParameter } from "../../tunnel/version.ts";
import type { ClientIp } from "../admission/client-ips.ts";
import type { RequestRules } from "../admission/host-and-origin.ts";
import type { Warn } from "../base/warn.ts";

/**
 * Logs a mismatch, and returns the reason with which to close the tunnel, if any. The server's own
 * page is left to find the mismatch in the challenge, which makes it update itself.
 *
 * @param request a WebSocket handshake that `rules` have accepted
 */
export function checkVersion(
  { rules, warn }: { readonly rules: RequestRules; readonly warn: Warn },
  { url = "", headers }: IncomingMessage,
  clientIp: ClientIp,
): string | undefined {
  // Without a subprotocol, the client is no nara. The page probes for proxies in this way.
  if (headers["sec-websocket-protocol"] === undefined) return undefined;
  // Every nara sends a query, so a proxy has dropped it. The challenge states the version too.
  const [, query] = url.split("?");
  if (!query) return undefined;
  const nara = Number(new URLSearchParams(query).get(versionParameter));
  const reason = findVersionMismatch({ nara, server: tunnelVersion });
  if (reason === undefined) return undefined;
  // `warn` drops repetitions, so each text is the same for all attempts and all readers of a site.
  if (rules.isFromOwnPage(headers)) {
    const subject = "a page at this server's own address has another version";
    return void warn("mesh", `${subject}. The app updates itself. For any other page, ${reason}`);
  }
  const { origin } = headers;
  const client = origin
    ? `a page of ${new URL(origin).origin}`
    : `a program at ${clientIp.network}`;
  warn("mesh", `${client} cannot connect, because ${reason}`);
  return reason;
}
