/** What the page shows about zines. */

/** Counted since this nara started. Times are 0 for never. */
export interface ZineCounts {
  /** Zines that this nara has sent, counted once for each receiver. */
  readonly sent: number;
  /** Zines that this nara has received. */
  readonly received: number;
  readonly lastSentAtMs: number;
  readonly lastReceivedAtMs: number;
  /** The last tease that this nara first read in a zine, and the nara that sent the zine. */
  readonly lastTease?: { readonly eventId: string; readonly from: string };
}
