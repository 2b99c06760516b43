/**
 * A plain tease has the reason `random`. Its jokes are texts of the page (src/ui/with-joke.ts), so the nara
 * only names the key of one.
 */

/** Each language has this many jokes for plain teases. */
const plainJokeCount = 40;

export const plainJokeKeyAt = (index: number): string => `joke-${index}`;

/** The key follows from the id of the event, so all devices show the same joke. */
export const plainJokeKey = (reason: string | undefined, eventId: string): string | undefined =>
  reason === "random"
    ? plainJokeKeyAt(Number.parseInt(eventId.slice(0, 8), 16) % plainJokeCount)
    : undefined;
