/**
 * The gestures that users send to each other: stamps, plain teases and the hands of a game. The page
 * imports this file without the nara, so it imports nothing.
 */

/**
 * The stamps of postcards (docs/reference/protocol/mesh-runtime-checkpoints.md §2;
 * docs/reference/protocol/tables/stamps.json).
 */
export const stamps = ["🌟", "🎉", "🚀", "💫", "✨", "🌈", "🎊", "💖", "🌸", "🔥"] as const;

export type Stamp = (typeof stamps)[number];

/**
 * Each language has this many jokes for plain teases. The nara cannot count them, because only the page
 * has them. src/ui/base/spoken-lines.test.ts fails if the numbers differ.
 */
const plainJokeCount = 40;

export const jokeKeyOfIndex = (index: number): string => `joke-${index}`;

/**
 * A plain tease has the reason `random`. Its jokes are texts of the page (src/ui/base/spoken-lines.ts), so the nara
 * only names the key of one.
 *
 * The key follows from the id of the event, so all devices show the same joke.
 */
export const jokeKeyOfReason = (reason: string | undefined, eventId: string): string | undefined =>
  reason === "random"
    ? jokeKeyOfIndex(Number.parseInt(eventId.slice(0, 8), 16) % plainJokeCount)
    : undefined;

/** The hands of rock-paper-scissors, and which one wins. */
export const hands = ["rock", "paper", "scissors"] as const;
export type Hand = (typeof hands)[number];

export const handIcons = { rock: "🪨", paper: "📄", scissors: "✂️" } as const;

const beats = { rock: "scissors", paper: "rock", scissors: "paper" } as const;

export const compareHands = (mine: Hand, theirs: Hand): "won" | "lost" | "drawn" =>
  mine === theirs ? "drawn" : beats[mine] === theirs ? "won" : "lost";
