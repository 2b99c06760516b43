/**
 * `/world/relay`: a postcard that this nara should send on
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §2).
 */

import { maxFrameBytes } from "../../base/limits.ts";
import { decodeGoStream } from "../../codec/go-types.ts";
import { methodNotAllowed, successAnswer, textAnswer } from "../wire/answers.ts";
import { postcard } from "../wire/postcard.ts";
import { costOfAdding, costOfReadingAndSending } from "./cost-of-events.ts";
import type { Endpoint, EndpointParts } from "./endpoint.ts";
import { lookUpKeys } from "./missing-keys.ts";

export const worldRelayEndpoint = (
  parts: Pick<EndpointParts, "me" | "carryPostcard" | "clock" | "lookUpKey" | "workBudget">,
): Endpoint => ({
  path: "/world/relay",
  isAuthenticated: true,
  onlyReads: false,
  maxBodyBytes: maxFrameBytes,
  cost: costOfReadingAndSending,
  async answer({ method, body, sender, isReplay, payer }) {
    if (method !== "POST") return methodNotAllowed();
    const read = decodeGoStream(postcard, body);
    if (!read.ok) return textAnswer(400, "Invalid JSON");
    if (parts.carryPostcard === undefined) return textAnswer(503, "World journey not initialized");
    const signers = read.value.hops?.map(({ nara }) => nara) ?? [];
    // Each hop has a signature like an event, but is much shorter.
    parts.workBudget.spend(payer, costOfAdding(signers.length, 0));
    // A nara that has just started does not know all signers. A Go nara would drop the postcard.
    await lookUpKeys(parts, [...signers, read.value.originator]);
    const carried = await parts.carryPostcard(read.value, sender, isReplay);
    return carried.ok ? successAnswer(parts.me.name, true) : textAnswer(400, carried.refusal);
  },
});
