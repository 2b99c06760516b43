/** The port through which the relay reports its traffic (docs/reference/metrics.md). */

export type TrafficCounter =
  | "ingress_requests"
  | "ingress_request_bytes"
  | "ingress_response_bytes"
  | "internal_requests"
  | "egress_requests"
  | "egress_bytes"
  | "deferred_connections";

export interface RelayMetrics {
  add(name: TrafficCounter, amount: number): void;
  /** Counts a rejected connection, request or message. `reason` becomes a label value. */
  countRejection(reason: string): void;
  /** Counts an exception that an error boundary has caught. */
  countInternalError(boundary: string): void;
  /** Records the duration of a mesh request. */
  observeMs(durationMs: number): void;
}

export const noMetrics: RelayMetrics = {
  add() {},
  countRejection() {},
  countInternalError() {},
  observeMs() {},
};
