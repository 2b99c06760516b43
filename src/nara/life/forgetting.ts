/** When an absent nara is forgotten (docs/reference/protocol/presence-and-life.md §5, Prune). */
import type { Life } from "./lives.ts";

type LastSeenLife = Pick<Life, "online" | "startTimeS" | "lastSeenS">;

const dayS = 86_400;
const weekS = 7 * dayS;

/** Whether a nara has been absent for too long to be a neighbour. The older it is, the longer it stays one. */
export function isLongGone({ online, startTimeS, lastSeenS }: LastSeenLife, nowS: number): boolean {
  if (online === "ONLINE") return false;
  const ageS = startTimeS > 0 ? nowS - startTimeS : 0;
  return nowS - lastSeenS > (ageS < 2 * dayS ? dayS : weekS) && ageS < 30 * dayS;
}

/**
 * Its key, life and events stay for at least a week, so that it finds its name and its clout when it returns. Old
 * naras get three months. The reference keeps them for ever, but it has no limit that they could fill.
 */
export const isForgettable = (life: LastSeenLife, nowS: number): boolean =>
  nowS - life.lastSeenS > (isLongGone(life, nowS) ? weekS : 90 * dayS);
