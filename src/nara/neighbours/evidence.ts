/**
 * Evidence: events by which others see that a nara is online. If they see none for 300 s, they call
 * the nara MISSING, and count its next newspaper as a restart. So a nara that nobody can ping sends
 * some regularly (docs/reference/protocol/presence-and-life.md §5; docs/explanation/trust-and-life.md).
 */

/**
 * Time between two pieces of evidence. One may be lost, and 30 s are left for slow timers and
 * networks.
 */
export const evidencePeriodMs = 125_000;
/**
 * Random difference in both directions, so that naras that started together do not send at the same
 * time.
 */
const jitterMs = 10_000;

/**
 * Milliseconds from one piece of evidence to the next.
 *
 * @param fraction random number in [0, 1), a new one for each piece of evidence
 */
export const evidenceDelayMs = (fraction: number): number =>
  evidencePeriodMs + (2 * fraction - 1) * jitterMs;
