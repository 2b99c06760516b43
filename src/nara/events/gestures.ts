/**
 * The gestures that naras send to each other: postcard stamps and teases. This file has no imports,
 * so that the UI can use it without bundling the rest of the nara.
 */

/**
 * The stamps of postcards (docs/reference/protocol/mesh-runtime-checkpoints.md §2;
 * docs/reference/protocol/tables/stamps.json).
 */
export const stamps = ["🌟", "🎉", "🚀", "💫", "✨", "🌈", "🎊", "💖", "🌸", "🔥"] as const;

export type Stamp = (typeof stamps)[number];

/**
 * The number of jokes per language for teases with the reason `random`. This file cannot import the
 * jokes to count them, so src/ui/naras/spoken-lines.test.ts checks the number.
 */
const plainJokeCount = 40;

export const jokeKeyOfIndex = (index: number): string => `joke-${index}`;

/**
 * Returns the translation key of the joke for a tease with the reason `random`, or undefined for
 * other reasons. The UI resolves the key (src/ui/naras/spoken-lines.ts). The key is derived from the
 * event id, so all devices show the same joke.
 */
export const jokeKeyOfReason = (reason: string | undefined, eventId: string): string | undefined =>
  reason === "random"
    ? jokeKeyOfIndex(Number.parseInt(eventId.slice(0, 8), 16) % plainJokeCount)
    : undefined;
