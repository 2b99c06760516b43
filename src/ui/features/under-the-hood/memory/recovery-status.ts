/** Chooses the text about fetching the events that the nara missed. */

import type { Catalogue } from "../../../../locales/catalogue.ts";
import type { MeshView } from "../../../../nara/view/view.ts";

/** Shown while missed events are fetched; undefined at other times. */
export function recoveryProgressText(
  texts: Catalogue["recovery"],
  { recoveryProgress }: Pick<MeshView, "recoveryProgress">,
): string | undefined {
  if (recoveryProgress === null) return undefined;
  const { eventCount, wanted, sources, isWaiting } = recoveryProgress;
  if (isWaiting) return texts.waiting(eventCount);
  return sources.length === 0 ? texts.starting : texts.progress(eventCount, wanted, sources.length);
}

/** The result of the last time that missed events were fetched; undefined before the first time. */
export function lastRecoveryText(
  texts: Catalogue["recovery"],
  { lastRecovery }: Pick<MeshView, "lastRecovery">,
): string | undefined {
  if (lastRecovery === null) return undefined;
  const { eventCount, sources } = lastRecovery;
  return sources.length === 0 ? texts.nothingMissed : texts.fetched(eventCount, sources.length);
}
