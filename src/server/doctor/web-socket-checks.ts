/**
 * The checks of both WebSockets. They publish nothing and leave the tunnel's challenge unanswered,
 * so the server never learns of a nara.
 */

import type { Packet } from "mqtt-packet";
import { mqttPacket } from "../../adapters/commonjs.ts";
import { keepAliveS } from "../../adapters/plaza/mqtt-plaza.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import { kb, limits } from "../../relay/base/limits.ts";
import { serverHeader } from "../../shared/proxies.ts";
import { parseBusyReason } from "../../tunnel/busy-reason.ts";
import {
  challengeSchema,
  findMismatchWith,
  tunnelProtocol,
  tunnelQuery,
} from "../../tunnel/handshake.ts";
import type { ProbeResponse, ProbeResult, ProbeSocket } from "./client.ts";
import type { Deployment } from "./deployment.ts";
import { explainResult, hostRemedy } from "./explanations.ts";
import { fail, pass, skip, type Verdict, warn } from "./verdict.ts";

export async function checkTunnel({ client, settings }: Deployment): Promise<Verdict> {
  const { host } = new URL(settings.origin);
  const socket = await client.connect(`/tunnel${tunnelQuery(host)}`, tunnelProtocol);
  if (!socket.ok) return judgeFailedUpgrade("/tunnel", socket.error);
  const message = await socket.value.receive();
  socket.value.close();
  if (!message.ok) return judgeClose("/tunnel", message.error);
  const challenge = parseJsonAs(challengeSchema, String(message.value));
  if (challenge === undefined)
    return fail("/tunnel leads to another service. Forward it to the server.");
  if (challenge.host !== host)
    return fail(
      `/tunnel identifies itself as ${challenge.host}, so naras refuse it. ${hostRemedy} It must forward Origin and the query string too.`,
    );
  const mismatch = findMismatchWith(challenge);
  return mismatch === undefined
    ? pass("The WebSocket at /tunnel works.")
    : warn(`/tunnel works, but not with the library of this doctor's version: ${mismatch}.`);
}

export async function checkPlaza(deployment: Deployment): Promise<Verdict> {
  const socket = await joinPlaza(deployment);
  if (!socket.ok) return socket.error;
  // About as large as the largest message of a nara, but without any effect.
  const packet: Packet = {
    cmd: "unsubscribe",
    messageId: 1,
    unsubscriptions: ["x".repeat(2 * kb)],
  };
  const length = Math.floor(limits.connection.packetBytes / mqttPacket.generate(packet).length);
  const reply = await exchange(socket.value, ...Array.from({ length }, () => packet));
  socket.value.close();
  return reply.ok
    ? pass("The WebSocket at /mqtt works.")
    : fail(
        `/mqtt drops large messages (${reply.error}). Raise the proxy's limit for WebSocket messages.`,
      );
}

/** A little more than the longest interval between a nara's heartbeats. */
export const idleS = keepAliveS + 2;

export async function checkIdleTimeout(deployment: Deployment): Promise<Verdict> {
  if (deployment.diagnostics.forwarding.route === "direct")
    return skip("Not checked, because there is no HTTP proxy.");
  const socket = await joinPlaza(deployment);
  if (!socket.ok) return skip("Not checked, because /mqtt does not work.");
  await new Promise<void>((resolve) => {
    const cancel = deployment.clock.after(idleS * 1000, resolve);
    void socket.value.closed.then(cancel).then(resolve);
  });
  const reply = await exchange(socket.value, { cmd: "pingreq" });
  socket.value.close();
  return reply.ok
    ? pass(`An idle WebSocket stays open for ${idleS} s.`)
    : fail(
        `An idle WebSocket was closed within ${idleS} s. Raise the proxy's timeout to 60 s or more (nginx: proxy_read_timeout).`,
      );
}

const accepted = mqttPacket.generate({ cmd: "connack", returnCode: 0, sessionPresent: false });

async function joinPlaza({ client }: Deployment): Promise<Result<ProbeSocket, Verdict>> {
  const socket = await client.connect("/mqtt", "mqtt");
  if (!socket.ok) return err(judgeFailedUpgrade("/mqtt", socket.error));
  const reply = await exchange(socket.value, { cmd: "connect", clientId: "", clean: true });
  if (reply.ok && reply.value.equals(accepted)) return ok(socket.value);
  socket.value.close();
  return err(
    reply.ok
      ? fail(
          "The broker at /mqtt refuses connections. Check --plaza and the server's log, and that the proxy forwards /mqtt to the server.",
        )
      : judgeClose("/mqtt", reply.error),
  );
}

/** Sends the packets in one WebSocket message, and returns the first reply. */
function exchange(socket: ProbeSocket, ...packets: readonly Packet[]): Promise<Result<Buffer>> {
  socket.send(Buffer.concat(packets.map((packet) => mqttPacket.generate(packet))));
  return socket.receive();
}

export function judgeFailedUpgrade(path: string, result: ProbeResult): Verdict {
  const failed = `The WebSocket at ${path} does not open.`;
  if (result.ok && lacksUpgrade(result.value))
    return fail(
      `${failed} The proxy must forward the Upgrade, Connection and Sec-WebSocket-* headers (nginx: proxy_http_version 1.1; proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection upgrade).`,
    );
  if (!result.ok && result.error.message.includes("subprotocol"))
    return fail(
      `${failed} The proxy must forward the subprotocol header, Sec-WebSocket-Protocol, in both directions.`,
    );
  return fail(`${failed} ${explainResult(result)}`);
}

/** The server rejects a WebSocket's origin with a close frame, so its 403 was for a plain request. */
const lacksUpgrade = ({ status, headers }: ProbeResponse): boolean =>
  status === 400 || status === 426 || (status === 403 && serverHeader in headers);

function judgeClose(path: string, reason: string): Verdict {
  if (parseBusyReason(reason) !== undefined)
    return warn(
      `${path} opens, but the server is too busy to complete the check. Try again later.`,
    );
  const remedy = /origin|host/i.test(reason)
    ? hostRemedy
    : "Check the logs of the server and the proxy.";
  return fail(`The WebSocket at ${path} opens, but then fails ("${reason}"). ${remedy}`);
}
