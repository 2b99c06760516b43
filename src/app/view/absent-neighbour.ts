/** What the worker and the page both know about neighbours that have not described themselves. */
import type { NaraAppearance, NeighbourView } from "./view.ts";

/** The default values for a nara that is not among the nara's neighbours. */
export const absentNeighbour: Omit<
  NeighbourView,
  "name" | "publicKey" | "id" | "aura" | "personality" | "nickname" | "flair"
> = {
  online: "OFFLINE",
  barrio: { name: "", emoji: "" },
  trend: "",
  trendEmoji: "",
  buzz: 0,
  chattiness: 0,
  version: "",
  memoryMode: "",
  lastSeenAtMs: 0,
  firstSeenAtMs: 0,
  lastRestartAtMs: 0,
  restarts: 0,
  greetedMe: false,
  supports: { games: "unknown", friends: "supported" },
  userMayTeaseAtMs: 0,
  isBootstrapPeer: false,
  keyConflicts: 0,
};

/**
 * Returns whether the nara's newspaper with its personality has been received. Until then, all of
 * its personality traits are 0.
 */
export const isPersonalityKnown = ({ personality }: Pick<NaraAppearance, "personality">): boolean =>
  personality.agreeableness + personality.sociability + personality.chill > 0;
