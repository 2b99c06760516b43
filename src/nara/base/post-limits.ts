/** How long a village keeps a postcard or a stamp. */
export const postTtlMs = 7 * 86_400_000;
/** How many kept postcards and stamps a key can have. */
export const slotCounts = { cards: 3, stamps: 60 };
