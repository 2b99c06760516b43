/** Answers for the pages about clout, the map, single naras and events. */
import type { Coordinate } from "../identity/barrio.ts";
import { isOnline } from "../neighbours/neighbour.ts";
import { type AcquaintanceParts, acquaintance } from "./acquaintance.ts";
import { type ChainParts, chainOf } from "./checkpoint-chain.ts";
import { type CloutLadderParts, cloutLadder } from "./clout-ladder.ts";
import { createGuideOpinions, type GuideOpinionsParts } from "./clout-of-others.ts";
import { distances } from "./distances.ts";
import { createExplanations, type Explanations, type ExplanationsParts } from "./explanations.ts";
import { type LifeParts, lifeViewOf } from "./life.ts";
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

export interface Details extends Explanations {
  page(query: MemoryQuery): MemoryPage;
  /** The proven checkpoints about a nara, the latest first. */
  checkpoints(name: string): readonly CheckpointView[];
  clout(): Promise<CloutView>;
  acquaintance(name: string): Promise<AcquaintanceView>;
  life(name: string): LifeView;
  /** The online neighbours, the nearest first. */
  distances(): readonly DistanceView[];
}

export type DetailsParts = LifeParts &
  AcquaintanceParts &
  ChainParts &
  CloutLadderParts &
  ExplanationsParts &
  GuideOpinionsParts &
  MemoryPageParts & {
    /** The place of this nara on the map of round trips. */
    place(): Coordinate | undefined;
  };

export function createDetails(parts: DetailsParts): Details {
  const askGuidesAmong = createGuideOpinions(parts);
  const onlineNames = () =>
    parts
      .neighbours()
      .filter(isOnline)
      .map(({ name }) => name);
  return {
    ...createExplanations(parts),
    page: (query) => memoryPage(query, parts),
    checkpoints: (name) => chainOf(parts, name),
    clout: async () => cloutLadder(parts, parts.texts(), await askGuidesAmong(onlineNames())),
    acquaintance: async (name) => acquaintance(name, parts, await askGuidesAmong([name])),
    life: (name) => lifeViewOf(name, parts),
    distances: () => distances(parts.place(), parts.neighbours()),
  };
}
