import type { Personality } from "../base/appearance.ts";
import { hash64 } from "../codec/hash-id.ts";
import { utf8 } from "../codec/utf8.ts";
import { createGoRand } from "./go-rand.ts";

/**
 * Derives the personality from the soul (docs/reference/protocol/identity.md §3). The order of the
 * three random numbers is part of the protocol.
 */
export function personalityOf(soulText: string): Personality {
  const random = createGoRand(hash64(utf8(soulText)));
  const agreeableness = random.intn(100);
  const sociability = random.intn(100);
  const chill = random.intn(100);
  return { agreeableness, sociability, chill };
}
