/**
 * A plain tease has the reason `random`. Its jokes are texts of the page (src/ui/components/with-joke.ts), so the nara
 * only names the key of one.
 */

/**
 * Each language has this many jokes for plain teases. The nara cannot count them, because only the page
 * has them. src/ui/components/with-joke.test.ts fails if the numbers differ.
 */
const plainJokeCount = 40;

export const jokeKeyOfIndex = (index: number): string => `joke-${index}`;

/** The key follows from the id of the event, so all devices show the same joke. */
export const jokeKeyOfReason = (reason: string | undefined, eventId: string): string | undefined =>
  reason === "random"
    ? jokeKeyOfIndex(Number.parseInt(eventId.slice(0, 8), 16) % plainJokeCount)
    : undefined;
