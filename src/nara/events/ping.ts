/**
 * The ping event: one nara has measured the round-trip time to another over the mesh
 * (docs/reference/protocol/events-and-ledger.md §1, §2).
 */

import { maxRttMs } from "../base/limits.ts";
import { goFixed } from "../codec/go-format.ts";
import { float64, omitEmpty, struct, text } from "../codec/go-types.ts";
import { eventKind } from "./event-kind.ts";

const payload = struct({
  observer: omitEmpty(text),
  observer_id: omitEmpty(text),
  target: omitEmpty(text),
  target_id: omitEmpty(text),
  /** Round-trip time in milliseconds. */
  rtt: float64,
});

export const ping = eventKind("ping", {
  payloadKey: "ping",
  payload,
  content: (p) => `${p.observer}:${p.target}:${goFixed(p.rtt, 1)}`,
  validate: (p) => {
    if (p.observer === "" || p.target === "") return "observer and target must not be empty";
    return p.rtt > 0 ? undefined : "rtt must be greater than 0";
  },
  isPossible: (p) => p.rtt <= maxRttMs,
  withoutUnsignedFields: (p) =>
    p.observer_id === "" && p.target_id === "" ? p : { ...p, observer_id: "", target_id: "" },
  actor: (p) => p.observer,
  target: (p) => p.target,
  priority: () => 4,
  // Five for each target, across all observers (§5, Ping retention).
  retention: () => ({ class: "replaceable", series: "ping", limit: 5, isShared: true }),
  determinesLives: false,
});
