/**
 * Accepts new tunnels: sends the challenge, checks the answer, and refuses those that break the
 * rules. (docs/reference/tunnel.md §2)
 */
import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import type { WebSocket } from "ws";
import { isCornerCase } from "../../adapters/crypto/encodings.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock, Crypto, Random } from "../../nara/base/ports.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import {
  type Challenge,
  challengeText,
  handshakeTimeoutMs,
  maxHandshakeBytes,
  readAnswer,
} from "../../tunnel/handshake.ts";
import { createClientCounter } from "../entry/client-counter.ts";
import { closeWebSocket } from "../entry/close-web-socket.ts";
import type { EntryRules } from "../entry/entry-rules.ts";
import type { NetworkSource } from "../entry/sources.ts";
import { closeCode } from "../plaza/client-connection.ts";
import { createSourceBudgets } from "./budgets.ts";
import { handshakes, type MeshLimits } from "./limits.ts";
import type { Metrics } from "./metrics.ts";

/** A nara that has proven its key. */
export interface ProvenNara {
  readonly name: string;
  readonly id: string;
  /** Base64. */
  readonly key: string;
  readonly source: NetworkSource;
  readonly socket: WebSocket;
  /** The TCP connection under the socket. */
  readonly connection: Duplex;
}

export interface TunnelHandshakes {
  admit(socket: WebSocket, request: IncomingMessage): void;
  /** Refuses all new tunnels. */
  refuseNew(): void;
  /** Closes all sockets that are still open. */
  closeAll(): void;
}

export interface TunnelHandshakesParts {
  readonly clock: Clock;
  readonly random: Random;
  readonly crypto: Crypto;
  readonly limits: MeshLimits;
  readonly metrics: Metrics;
  readonly entries: EntryRules;
  onProven(proven: ProvenNara): void;
}

export function createTunnelHandshakes(parts: TunnelHandshakesParts): TunnelHandshakes {
  const { clock, metrics } = parts;
  const nowMs = (): number => clock.monotonicMs();
  const sockets = new Set<WebSocket>();
  const counter = createClientCounter(parts.limits);
  const handshakeBudgets = createSourceBudgets(handshakes, nowMs);
  let isClosed = false;

  const refuse = (socket: WebSocket, code: number, counted: string, reason = counted): void => {
    metrics.refuse(counted);
    closeWebSocket(socket, code, reason);
  };
  const countError = (): void => metrics.refuse("not a WebSocket message");

  /** Removes all its listeners again, so that nothing of the handshake stays in memory. */
  const sendChallenge = (
    { source, socket, connection }: Pick<ProvenNara, "source" | "socket" | "connection">,
    host: string,
  ): void => {
    const stopWaiting = clock.after(handshakeTimeoutMs, () =>
      refuse(socket, closeCode.policy, "no answer to the challenge in time"),
    );
    socket.on("close", stopWaiting);
    const wallMs = (): number => msOf(clock.nowNs());
    const challenge: Challenge = { nonce: parts.random.bytes(32), host, timeMs: wallMs() };
    socket.once("message", (data: Buffer, binary: boolean) => {
      stopWaiting();
      socket.off("close", stopWaiting);
      if (binary || data.length > maxHandshakeBytes) {
        return refuse(socket, closeCode.policy, "not an answer");
      }
      // Naras must not send frames before the welcome.
      const refuseEarlyFrame = (): void =>
        refuse(socket, closeCode.policy, "frames before the welcome");
      socket.once("message", refuseEarlyFrame);
      const answer = readAnswer(data.toString("utf8"), challenge, wallMs());
      if (!answer.ok) return refuse(socket, closeCode.policy, answer.refusal);
      const { name, id, publicKey, claim } = answer.value;
      if (!isValidPeerName(name)) return refuse(socket, closeCode.policy, "not a name");
      if (isCornerCase(publicKey)) {
        return refuse(socket, closeCode.policy, "a key with which anybody can sign");
      }
      void parts.crypto.verify([claim]).then(([proven]) => {
        socket.off("message", refuseEarlyFrame);
        if (socket.readyState !== socket.OPEN) return;
        if (isClosed) return refuse(socket, closeCode.goingAway, goingAwayText);
        if (proven !== true)
          return refuse(socket, closeCode.policy, "a signature that does not hold");
        const key = Buffer.from(publicKey).toString("base64");
        parts.onProven({ name, id, key, source, socket, connection });
      });
    });
    socket.send(challengeText(challenge));
  };

  return {
    admit: (socket, request) => {
      // The listeners below must not use the request, or it would stay in memory as long as the tunnel.
      socket.on("error", countError);
      if (isClosed) return refuse(socket, closeCode.goingAway, goingAwayText);
      const called = parts.entries.calledHost(request.headers);
      if (!called.ok) {
        return refuse(socket, closeCode.policy, "not a host of ours", called.refusal.sentence);
      }
      const source = parts.entries.sourceOf(request);
      if (!handshakeBudgets.take(source)) {
        return refuse(socket, closeCode.tryLater, "too many tunnels at once");
      }
      const refuseForLackOfRoom = (): void =>
        refuse(socket, closeCode.tryLater, "no room for another tunnel");
      const release = counter.add(source, refuseForLackOfRoom);
      if (release === undefined) return refuseForLackOfRoom();
      sockets.add(socket);
      socket.on("close", () => {
        sockets.delete(socket);
        release();
      });
      sendChallenge({ source, socket, connection: request.socket }, called.value);
    },
    refuseNew: () => {
      isClosed = true;
    },
    closeAll: () => {
      for (const socket of sockets) closeWebSocket(socket, closeCode.goingAway, goingAwayText);
    },
  };
}

export const goingAwayText = "the relay is going away";
