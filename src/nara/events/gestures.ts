/**
 * The gestures that users send to each other: postcard stamps, teases and rock-paper-scissors
 * hands. This file has no imports, so that the UI can use it without bundling the rest of the nara.
 */

/**
 * The stamps of postcards (docs/reference/protocol/mesh-runtime-checkpoints.md §2;
 * docs/reference/protocol/tables/stamps.json).
 */
export const stamps = ["🌟", "🎉", "🚀", "💫", "✨", "🌈", "🎊", "💖", "🌸", "🔥"] as const;

export type Stamp = (typeof stamps)[number];

/**
 * The number of jokes per language for teases with the reason `random`. This file cannot import the
 * jokes to count them, so src/ui/base/spoken-lines.test.ts checks the number.
 */
const plainJokeCount = 40;

export const jokeKeyOfIndex = (index: number): string => `joke-${index}`;

/**
 * Returns the translation key of the joke for a tease with the reason `random`, or undefined for
 * other reasons. The UI resolves the key (src/ui/base/spoken-lines.ts). The key is derived from the
 * event id, so all devices show the same joke.
 */
export const jokeKeyOfReason = (reason: string | undefined, eventId: string): string | undefined =>
  reason === "random"
    ? jokeKeyOfIndex(Number.parseInt(eventId.slice(0, 8), 16) % plainJokeCount)
    : undefined;

/** The hands of rock-paper-scissors. */
export const hands = ["rock", "paper", "scissors"] as const;
/**
 * A hand in rock-paper-scissors.
 *
 * @category Nara
 * @useDeclaredType
 */
export type Hand = (typeof hands)[number];

export const handIcons = { rock: "🪨", paper: "📄", scissors: "✂️" } as const;

const beats = { rock: "scissors", paper: "rock", scissors: "paper" } as const;

export const compareHands = (mine: Hand, theirs: Hand): "won" | "lost" | "drawn" =>
  mine === theirs ? "drawn" : beats[mine] === theirs ? "won" : "lost";
