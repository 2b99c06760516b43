import type { HostedNara } from "./hosted-nara.ts";

/**
 * Whether a nara can be discarded without loss: it has no user data, here or at the server, and its
 * plant shows that the user has not come back on a second day.
 */
export const isEmptyNewborn = ({ sync, plant }: ReturnType<HostedNara["view"]>): boolean =>
  !sync.hasUserData &&
  (sync.state === "empty" || sync.state === "unsupported") &&
  plant.steps === 0;
