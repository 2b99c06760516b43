/** The relay's end of a tunnel: the handshake, and then calls in both directions (docs/reference/tunnel.md). */

import { isCornerCase } from "../../adapters/crypto/encodings.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { encodeBase64 } from "../../nara/codec/base64.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import type { ChallengeAnswer } from "../../tunnel/handshake.ts";
import {
  type Challenge,
  challengeText,
  handshakeTimeoutMs,
  maxHandshakeBytes,
  readAnswer,
  type Welcome,
  welcomeText,
} from "../../tunnel/handshake.ts";
import { createStreams } from "../../tunnel/streams.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import { type Connection, closeCode } from "../entry/connection.ts";
import { overLimit } from "../entry/source.ts";
import type { NaraKey } from "../plaza/introductions.ts";
import { type Call, callThrough, serveCall } from "./calls.ts";

/**
 * Sends the challenge and checks the answer (§2). Undefined if the connection has closed, or was closed.
 *
 * @param host the `host:port` that the nara has called
 */
export async function proveKey(
  { clock, random, crypto }: ServerContext,
  connection: Connection,
  host: string,
): Promise<(NaraKey & Pick<ChallengeAnswer, "wish">) | undefined> {
  const refuse = (why: string, code: number = closeCode.policy): undefined =>
    void connection.close(code, why);
  if (!connection.source.mayRequest(limits.cost.proof))
    return refuse(overLimit.requests, closeCode.tryLater);
  const challenge: Challenge = { nonce: random.bytes(32), host, timeMs: msOf(clock.nowNs()) };
  connection.send(challengeText(challenge));
  connection.setDeadline(handshakeTimeoutMs, "no answer to the challenge in time");
  const text = await new Promise<string>((resolve) => {
    connection.onClose(() => resolve(""));
    connection.onMessage = (bytes, isBinary) => {
      connection.onMessage = () => refuse("frames before the welcome");
      resolve(isBinary || bytes.length > maxHandshakeBytes ? "" : bytes.toString());
    };
  });
  connection.setDeadline(0);
  if (text === "") return refuse("not an answer");
  const answer = readAnswer(text, challenge, msOf(clock.nowNs()));
  if (!answer.ok) return refuse(answer.refusal);
  const { name, publicKey, claim, wish } = answer.value;
  if (!isValidPeerName(name)) return refuse("not a name");
  if (isCornerCase(publicKey)) return refuse("a key with which anybody can sign");
  const [isProven] = await crypto.verify([claim]);
  if (isProven !== true) return refuse("a signature that does not hold");
  return connection.isOpen() ? { name, publicKey: encodeBase64(publicKey), wish } : undefined;
}

/**
 * Sends the welcome. From then on, `route` gets the requests of the nara.
 *
 * @returns calls the nara; undefined if the connection has closed
 */
export function openTunnel(
  { clock }: ServerContext,
  connection: Connection,
  welcome: Welcome,
  route: Call,
): Call | undefined {
  connection.send(welcomeText(welcome));
  if (!connection.isOpen()) return undefined;
  const streams = createStreams({
    side: "relay",
    clock,
    transport: {
      send: connection.send,
      unsentBytes: connection.unsentBytes,
      close: (reason) => connection.close(closeCode.policy, reason),
    },
    serve: (head, exchange) =>
      serveCall(exchange, connection.source, (...rest) => route(head, ...rest)),
    onClosed: () => {},
  });
  connection.onMessage = (bytes, isBinary) => {
    if (!isBinary) return streams.close("text in a tunnel");
    streams.receive(bytes);
    connection.keep(streams.unconsumedBytes());
  };
  connection.onClose(streams.connectionLost);
  return callThrough(streams);
}
