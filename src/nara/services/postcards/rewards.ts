/** The rewards for a postcard, which only the web API shows (docs/reference/protocol/mesh-runtime-checkpoints.md §2). */
import type { Postcard } from "../../mesh/wire/postcard.ts";
import { hopsOf, isComplete } from "./chain.ts";

/** Rewards as the reference shows them. Clout is computed from events instead (§2). */
const originatorReward = 10;
const carrierReward = 2;

/** The reward of each nara by name; empty until the postcard has come home. */
export function rewardsOf(card: Postcard): ReadonlyMap<string, number> {
  if (!isComplete(card)) return new Map();
  const carriers = hopsOf(card).filter((hop) => hop.nara !== card.originator);
  return new Map([
    [card.originator, originatorReward],
    ...carriers.map((hop): [string, number] => [hop.nara, carrierReward]),
  ]);
}
