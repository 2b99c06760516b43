/**
 * Estimates how long it takes to read and add events. A sender pays this in advance, and the
 * difference later if reading (router.ts) or adding a zine (gossip-zine.ts) takes longer. Reading, verifying and adding an event of 500
 * bytes takes 0.1 ms. Signing the answer takes about 1 ms.
 */
export const costOfEvents = (bodyBytes: number): number => 1 + bodyBytes / 5_000;
/** The same for a message that makes this nara sign and send a request of its own. */
export const costOfReadingAndSending = (bodyBytes: number): number => 5 + costOfEvents(bodyBytes);
/** The time for reading. 4 MB take about 200 ms. */
export const costOfReading = (bodyBytes: number): number => 1 + bodyBytes / 20_000;
/**
 * The time for verifying and adding.
 *
 * @param signatures one for each event, for each vote of a checkpoint, or for each hop of a postcard
 * @param arrivals how many of the events are new hey_theres and chaus. Each brings a key, and changes
 * what the nara knows about a neighbour
 */
export const costOfAdding = (signatures: number, arrivals: number): number =>
  0.08 * signatures + 0.5 * arrivals;
