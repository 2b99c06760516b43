/** Answers for the pages about clout, the map, single naras and events. `Recall` loads them on first use. */
import type { Coordinate } from "../identity/barrio.ts";
import { type AcquaintanceParts, acquaintance } from "./acquaintance.ts";
import { type ChainParts, chainOf } from "./checkpoint-chain.ts";
import { cloutLadder } from "./clout-ladder.ts";
import { distances } from "./distances.ts";
import { createExplanations, type Explanations, type ExplanationsParts } from "./explanations.ts";
import { type LifeParts, lifeOf } from "./life.ts";
import { type MemoryPageParts, memoryPage } from "./memory-pages.ts";
import type {
  AcquaintanceView,
  CheckpointView,
  CloutView,
  DistanceView,
  LifeView,
  MemoryPage,
  MemoryQuery,
} from "./view.ts";

// Exported here so that the bundler puts it into this chunk. A separate chunk would make the download larger.
export { whileAwayFromLedger } from "./while-away.ts";

export interface Details extends Explanations {
  page(query: MemoryQuery): MemoryPage;
  /** The proven checkpoints about a nara, the latest first. */
  checkpoints(name: string): readonly CheckpointView[];
  clout(): CloutView;
  acquaintance(name: string): AcquaintanceView;
  life(name: string): LifeView;
  /** The online neighbours, the nearest first. */
  distances(): readonly DistanceView[];
}

export type DetailsParts = LifeParts &
  AcquaintanceParts &
  ChainParts &
  ExplanationsParts &
  MemoryPageParts & {
    /** The place of this nara on the map of round trips. */
    place(): Coordinate | undefined;
  };

export const createDetails = (parts: DetailsParts): Details => ({
  ...createExplanations(parts),
  page: (query) => memoryPage(query, parts),
  checkpoints: (name) => chainOf(parts, name),
  clout: () => cloutLadder(parts, parts.texts()),
  acquaintance: (name) => acquaintance(name, parts),
  life: (name) => lifeOf(name, parts),
  distances: () => distances(parts.place(), parts.neighbours()),
});
