/** The messages of rock-paper-scissors. The reference has none of them. */
import { struct, text, type ValueOf } from "../../codec/go-types.ts";
import { meshRequest } from "../../runtime/message-patterns.ts";

/** `game` is a random text that identifies the game. `seal` is explained in rules.ts. */
const sealedHand = struct({ game: text, seal: text });
const shownHand = struct({ game: text, hand: text, nonce: text });
export type ShownHand = ValueOf<typeof shownHand>;

/** Games with one nara in a minute. A fast player needs at least six seconds for one. */
export const gamesPerMinute = 10;

/** Guests on websites have no mesh, and play too. */
const options = { perMinute: gamesPerMinute, maxAgeMs: 60_000, alsoOverPlaza: true };

// First both players send a seal. An opponent that does not want to play sends an empty one.
export const commit = meshRequest("rps:commit", sealedHand, options);
export const challenge = meshRequest("rps:challenge", sealedHand, { ...options, answer: commit });
// Then both show their hands.
export const result = meshRequest("rps:result", shownHand, options);
export const reveal = meshRequest("rps:reveal", shownHand, { ...options, answer: result });
