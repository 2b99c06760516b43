/**
 * `/mesh/message`: a runtime message. The answer is the same whether or not the message is accepted
 * (mesh-runtime-checkpoints §1, §3).
 */
import { maxFrameBytes } from "../../base/limits.ts";
import { emptyAnswer, methodNotAllowed, textAnswer } from "../wire/answers.ts";
import { readWireMessage } from "../wire/message.ts";
import { costOfReadingAndSending } from "./cost-of-events.ts";
import type { Endpoint, EndpointParts } from "./endpoint.ts";

type MeshMessageParts = Pick<EndpointParts, "receiveMessage" | "countDrop">;

export const meshMessageEndpoint = (parts: MeshMessageParts): Endpoint => ({
  path: "/mesh/message",
  isAuthenticated: true,
  onlyReads: false,
  maxBodyBytes: maxFrameBytes,
  cost: costOfReadingAndSending,
  async answer({ method, body, sender }) {
    if (method !== "POST") return methodNotAllowed();
    if (parts.receiveMessage === undefined) return textAnswer(503, "Runtime not ready");
    const read = readWireMessage(body);
    // The runtime counts messages that cannot be read.
    if (read.ok && read.value.from !== sender) parts.countDrop("not_its_author");
    else await parts.receiveMessage(body);
    return emptyAnswer(200);
  },
});
