/** Conversations in a tunnel: the handshake, requests and responses. */
import { encodeBase64 } from "../../../../src/nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../../../src/nara/codec/utf8.ts";
import { closeCode } from "../../../../src/relay/admission/connection.ts";
import { unwrapOrThrow } from "../../../../src/relay/base/startup.ts";
import {
  decodeFrame,
  encodeFrame,
  type MessageFrame,
  type TunnelFrame,
} from "../../../../src/tunnel/frames.ts";
import {
  parseWelcome,
  respondToChallenge,
  type Welcome,
} from "../../../../src/tunnel/handshake.ts";
import {
  directoryTarget,
  lastWillPath,
  ownersTarget,
  relayAuthority,
} from "../../../../src/tunnel/relay-requests.ts";
import { tunnelVersion } from "../../../../src/tunnel/version.ts";
import { openWebSocket } from "../plaza-client.ts";
import { httpRequest } from "../relay.ts";
import { outcomeOfResponse } from "./http.ts";
import { type HttpMessage, lastWill, meshRequest } from "./messages.ts";
import { type Mutator, mutate } from "./mutator.ts";
import {
  type Attacker,
  type Attempt,
  type Outcome,
  responseTimeoutMs,
  type SendInput,
  within,
} from "./target.ts";

export interface OpenTunnel extends Welcome {
  send(messages: readonly Uint8Array[]): void;
  nextFrame(matches: (frame: TunnelFrame) => boolean): Promise<TunnelFrame>;
}

export const sendToTunnel: SendInput = (attempt) =>
  [sendHandshake, sendRequest, sendResponse][attempt.input.choices.at(-1)! % 3]!(attempt);

function respond(challenge: string, me: Attacker): string {
  const { host } = JSON.parse(challenge) as { host: string };
  const identity = { ...me, nextNames: ["eve"] };
  return unwrapOrThrow(
    respondToChallenge(challenge, identity, host, Date.now(), { village: 1, near: "alice" }),
  );
}

/** Opens a tunnel, and runs `talk` until it ends or the server closes the tunnel. */
export function withTunnel(
  { relay, from, me }: Attempt,
  talk: (tunnel: OpenTunnel) => Promise<Outcome>,
  responsesTo = (challenge: string): readonly Buffer[] => [Buffer.from(respond(challenge, me))],
): Promise<Outcome> {
  const at = `/tunnel?version=${tunnelVersion}`;
  const { socket, closed } = openWebSocket(relay.server, { at, from }, "nara-tunnel");
  const nextText = () => new Promise((resolve) => socket.once("message", resolve)).then(String);
  const converse = async (): Promise<Outcome> => {
    const responses = responsesTo(await nextText());
    if (responses.length === 0) return "unanswered";
    for (const response of responses) socket.send(response, { binary: false });
    return talk({
      ...unwrapOrThrow(parseWelcome(await nextText())),
      send(messages) {
        for (const message of messages) socket.send(message);
      },
      nextFrame: (matches) =>
        new Promise((resolve) =>
          socket.on("message", (bytes: Buffer) => {
            const frame = decodeFrame(bytes);
            if (frame.ok && matches(frame.value)) resolve(frame.value);
          }),
        ),
    });
  };
  const ended = closed.then(({ code, reason }): Outcome => {
    if (code === closeCode.tryLater) return "limited";
    return reason ? "rejected" : "unanswered";
  });
  return Promise.race([converse(), ended]).finally(() => socket.terminate());
}

const sendHandshake: SendInput = (attempt) =>
  withTunnel(
    attempt,
    async () => "accepted",
    (challenge) =>
      mutate(attempt.input, (m) => {
        const { name, id, keyPair } = attempt.me;
        const publicKey = m.bytes(keyPair.publicKey);
        const me = {
          name: m.text(name),
          id: m.text(id),
          publicKey: encodeBase64(publicKey),
          keyPair: { ...keyPair, publicKey },
        };
        return m.sequence([m.bytes(utf8(m.json(respond(challenge, me))))]);
      }),
  );

const sendRequest: SendInput = (attempt) =>
  withTunnel(attempt, async (tunnel) => {
    const { frames, isIntact } = mutate(attempt.input, (m) => {
      const { name, address } = attempt.resident;
      const [authority, request] = m.pick<[string, () => HttpMessage]>([
        [m.pick([address, address, address, "127.0.0.1:1"]), () => meshRequest(m, attempt)],
        [
          relayAuthority,
          () => ({
            method: "POST",
            target: lastWillPath,
            fields: [],
            body: m.json(lastWill(m, attempt)),
          }),
        ],
        [
          relayAuthority,
          () => ({
            method: "GET",
            target: m.text(
              m.pick([directoryTarget(), directoryTarget(name), ownersTarget([name, "alice"])]),
            ),
            fields: [],
            body: "",
          }),
        ],
      ]);
      const { body, ...rest } = request();
      const head = { ...rest, authority: m.text(authority) };
      return encode(m, { type: "request", id: 1, head, body: utf8(body), chunkedBytes: 0 });
    });
    tunnel.send(frames);
    return outcomeOfFrame(
      await within(
        responseTimeoutMs(isIntact),
        tunnel.nextFrame(({ id }) => id === 1),
      ),
    );
  });

/** Calls the attacker's own address on the mesh port, and responds to that request. */
const sendResponse: SendInput = (attempt) =>
  withTunnel(attempt, async (tunnel) => {
    const path = "/echo";
    const address = attempt.relay.reachableAt(tunnel.address, tunnel.village);
    const called = httpRequest(address, { path, from: attempt.from }).catch(() => undefined);
    const request = await Promise.race([
      tunnel.nextFrame((frame) => frame.type === "request" && frame.head.target === path),
      called.then(() => undefined),
    ]);
    if (request === undefined) {
      const { status = 0, text = "no response" } = (await called) ?? {};
      if (outcomeOfResponse(status, text) === "limited") return "limited";
      throw new Error(`A valid request did not reach ${address}: ${text}`);
    }
    const { frames, isIntact } = mutate(attempt.input, (m) => {
      const fields = [
        ["content-type", m.text("application/json")],
        [m.text("x-nara-name"), m.text(attempt.me.name)],
        ["retry-after", "5"],
      ] as const;
      const head = { status: m.pick([200, 200, 204, 307, 404]), fields };
      return encode(m, {
        type: "response",
        id: request.id,
        head,
        body: utf8('{"t":1}'),
        chunkedBytes: 0,
      });
    });
    tunnel.send(frames);
    const response = await within(responseTimeoutMs(isIntact), called);
    if (response === undefined) return "unanswered";
    return response.status === 502 ? "rejected" : "accepted";
  });

/** Encodes a message whole or in chunks, and sometimes adds a control frame. */
function encode(m: Mutator, message: MessageFrame) {
  const { id, body } = message;
  const start = { ...message, body: new Uint8Array(), chunkedBytes: body.length };
  const chunks = [body.subarray(0, 3), body.subarray(3)]
    .filter(({ length }) => length > 0)
    .map((part): TunnelFrame => ({ type: "chunk", id, body: part }));
  const control = m.pick<readonly TunnelFrame[]>([
    [],
    [],
    [],
    [{ type: m.pick(["ping", "ack"]), id: 0 }],
    [{ type: "cancel", id, reason: "gone" }],
  ]);
  const valid = [...m.pick([[message], [start, ...chunks]]), ...control].map(encodeFrame);
  const frames = m.sequence(valid.map(m.bytes));
  return {
    frames,
    isIntact: control[0]?.type !== "cancel" && Buffer.concat(frames).equals(Buffer.concat(valid)),
  };
}

export function outcomeOfFrame(frame: TunnelFrame | undefined): Outcome {
  if (frame?.type === "response") return outcomeOfResponse(frame.head.status, fromUtf8(frame.body));
  if (frame?.type !== "cancel") return "unanswered";
  return frame.reason === "busy" ? "limited" : "rejected";
}
