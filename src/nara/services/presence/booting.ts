/**
 * During the first two minutes after its start, a nara collects information and does not judge
 * others.
 */

/** See docs/reference/protocol/presence-and-life.md §3. */
const bootingS = 120;

/**
 * Whether this nara is booting, by its start and its last newspaper or hey_there.
 *
 * @param self times in Unix seconds, 0 for never
 */
export function isBooting(self: {
  readonly lastSeenS: number;
  readonly lastRestartS: number;
}): boolean {
  return self.lastSeenS - self.lastRestartS < bootingS;
}
