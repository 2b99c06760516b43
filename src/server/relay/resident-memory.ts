/**
 * Limits the memory that all residents together use for the bodies of requests and answers, whoever
 * sent them. (docs/explanation/open-internet.md, rule 20)
 *
 * | a body | is in memory as | limit |
 * |---|---|---|
 * | arrives | bytes | the oldest is cancelled (arriving-bodies.ts) |
 * | is complete | bytes | large ones are refused first (byte-limit.ts) |
 * | is read, if it has a list of events | text and events, many times its size | it waits for a read permit (read-permits.ts) |
 */
import type { Clock } from "../../nara/base/ports.ts";
import { createAnswerLimit, type LimitAnswers } from "./answer-memory.ts";
import { type ArrivingBodies, createArrivingBodies } from "./arriving-bodies.ts";
import type { ResidentMemoryLimits } from "./limits.ts";
import { createReadPermits } from "./read-permits.ts";
import { createRequestLimit, type LimitRequests } from "./request-memory.ts";

export interface ResidentMemory extends ArrivingBodies {
  readonly limitRequests: LimitRequests;
  readonly limitAnswers: LimitAnswers;
}

export function createResidentMemory(
  clock: Pick<Clock, "after" | "monotonicMs">,
  limits: ResidentMemoryLimits,
): ResidentMemory {
  const takeReadPermit = createReadPermits(clock, limits);
  return {
    ...createArrivingBodies(limits.arrivingBytes),
    limitRequests: createRequestLimit(clock, limits, takeReadPermit),
    limitAnswers: createAnswerLimit(clock, limits, takeReadPermit),
  };
}
