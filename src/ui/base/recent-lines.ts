/** Remembers what was said on the hill, so that no line repeats within half an hour. */

export interface RecentLines {
  has(line: string): boolean;
  /** Chooses a line that was not said recently, and records it. Undefined if all of them were. */
  take(lines: readonly string[]): string | undefined;
}

const repeatAfterMs = 30 * 60_000;

export function createRecentLines(nowMs: () => number): RecentLines {
  const saidAtMs = new Map<string, number>();
  const isRecent = (atMs: number | undefined): boolean =>
    atMs !== undefined && nowMs() - atMs < repeatAfterMs;
  const has = (line: string): boolean => isRecent(saidAtMs.get(line));
  return {
    has,
    take(lines) {
      for (const [line, atMs] of saidAtMs) if (!isRecent(atMs)) saidAtMs.delete(line);
      const unused = lines.filter((line) => !has(line));
      // The clock varies the choice between visits.
      const line = unused[Math.floor(nowMs()) % unused.length];
      if (line !== undefined) saidAtMs.set(line, nowMs());
      return line;
    },
  };
}
