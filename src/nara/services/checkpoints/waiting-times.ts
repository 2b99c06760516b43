/** How long a nara must wait before it may ask for a checkpoint. The page shows these times. */

/**
 * After nearly eight minutes, neighbours have reported when a new nara started, so they can vote. A nara
 * that knows no such report does not ask earlier, unless it is a resident with enough guides.
 */
export const maxWaitForFirstReportMs = 470_000;
/**
 * Shortest time between two checkpoints about the same nara. A limit is needed, because checkpoints
 * are forgotten last. In the reference, an owner has to wait a day.
 */
export const minCheckpointIntervalS = 600;
