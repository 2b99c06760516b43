/**
 * The stamps of postcards (docs/reference/protocol/mesh-runtime-checkpoints.md §2;
 * docs/reference/protocol/tables/stamps.json).
 */
export const stamps = ["🌟", "🎉", "🚀", "💫", "✨", "🌈", "🎊", "💖", "🌸", "🔥"] as const;

export type Stamp = (typeof stamps)[number];
