/**
 * The stamps that naras send to each other. This file has no imports, so that
 * the UI can use it without bundling the rest of the nara.
 */

/**
 * The stamps of postcards (docs/reference/protocol/mesh-runtime-checkpoints.md §2;
 * docs/reference/protocol/tables/stamps.json).
 */
export const stamps = ["🌟", "🎉", "🚀", "💫", "✨", "🌈", "🎊", "💖", "🌸", "🔥"] as const;

/**
 * An emoji with which a nara marks or answers a postcard.
 *
 * @category View
 */
export type Stamp = (typeof stamps)[number];
