/** Sample events, for tests and the development gallery. */
import type { EventActivity } from "../../app/activity/activity.ts";

const target = "noisy-bear-189";
const samples = [
  { kind: "hey-there", type: "arrival" },
  { kind: "chau", type: "goodbye" },
  { kind: "social", type: "tease", target, reason: "comeback", isOwnIdea: true },
  { kind: "observation", type: "restart", observer: target, restarts: 4 },
  { kind: "checkpoint", type: "checkpoint", signers: 5, restarts: 7, uptimeS: 43_200 },
  { kind: "ping", type: "ping", target, rttMs: 23.4 },
] as const;

/** @param seed determines the id and the type: 0 is an arrival, 1 a goodbye, 2 a tease, 3 a report */
export const sampleEvent = (seed: number, actor: string, atMs: number): EventActivity => ({
  ...(samples[seed % samples.length] ?? samples[0]),
  id: seed.toString(16).padStart(32, "0"),
  actor,
  atMs,
  isMine: false,
  isHearsay: seed % 9 === 8,
});
