/**
 * The page's copy of the host's state: one snapshot, then deltas without a gap
 * (src/worker/protocol.ts). Pure functions.
 */
import { type HostState, type ToPage, withDelta } from "../../worker/protocol.ts";

export interface HostCopy {
  /** "" until the host's first welcome. */
  readonly epoch: string;
  /** Number of the last state or delta. */
  readonly seq: number;
  readonly host: HostState;
}

export type ApplyResult =
  | { readonly kind: "same" }
  | { readonly kind: "changed"; readonly copy: HostCopy }
  /** A message is missing, or the host is another one: the page must say hello again. */
  | { readonly kind: "gap" };

export const emptyCopy: HostCopy = { epoch: "", seq: 0, host: { status: "starting" } };

export const applyMessage = (copy: HostCopy, message: ToPage): ApplyResult => {
  switch (message.type) {
    case "welcome":
      return message.epoch === copy.epoch
        ? { kind: "same" }
        : { kind: "changed", copy: { ...copy, epoch: message.epoch, seq: 0 } };
    case "state":
      return {
        kind: "changed",
        copy: { epoch: message.epoch, seq: message.seq, host: message.state },
      };
    case "delta": {
      if (message.epoch !== copy.epoch) return { kind: "gap" };
      if (message.seq <= copy.seq) return { kind: "same" };
      if (message.seq !== copy.seq + 1 || copy.host.status !== "running") return { kind: "gap" };
      const host = { ...copy.host, view: withDelta(copy.host.view, message.delta) };
      return { kind: "changed", copy: { ...copy, seq: message.seq, host } };
    }
    case "result":
      return { kind: "same" };
  }
};
