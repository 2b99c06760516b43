/** What the page shows about the memories that a nara has fetched after its start. */
export interface RecoveryView {
  /** Number of new events that were verified. */
  readonly eventCount: number;
  /** Neighbours that have answered. */
  readonly sources: readonly string[];
}
