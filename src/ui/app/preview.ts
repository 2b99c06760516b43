/**
 * Decides which nara the page shows before the nara runs. A nickname is user data, which only the
 * runtime can read. So a nara is shown only if it is newborn or the last visit has cached its names,
 * and never under a name that the user has replaced.
 */
import type { CreatureAppearance } from "../../shared/creature/drawing.ts";
import type { HostState } from "../../worker/protocol.ts";

export interface EarlyNara extends CreatureAppearance {
  readonly nickname?: string | undefined;
  readonly isNewborn?: boolean;
}

/** Returns the nara to show in place of `shown` once the host has reported its state. */
export function nextPreview(shown: EarlyNara | undefined, state: HostState): EarlyNara | undefined {
  if (state.status === "running") return state.view.me.id === shown?.id ? shown : undefined;
  if (state.status !== "starting") return undefined;
  if (state.me === undefined || state.me.id === shown?.id) return shown;
  return state.me.isNewborn ? state.me : undefined;
}
