/**
 * Random numbers that follow from the id of a nara, so that its avatar looks the same everywhere
 * (docs/reference/protocol/ui-and-api.md §a, Avatar).
 */

/** Seed of one stream (`geometry`, `noise`, `field`, `motion`): FNV-1a 32 over the UTF-16 units of `label:id`. */
export const avatarSeed = (label: string, id: string): number => {
  const text = `${label}:${id}`;
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) {
    hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  }
  return hash >>> 0;
};

/** mulberry32: each call returns the next number in [0, 1). */
export const createAvatarRandom = (seed: number): (() => number) => {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    const first = Math.imul(state ^ (state >>> 15), state | 1);
    const second = first ^ (first + Math.imul(first ^ (first >>> 7), first | 61));
    return ((second ^ (second >>> 14)) >>> 0) / 2 ** 32;
  };
};

/** The height, 0–1, of lattice point (x, y); integers. */
export const latticeNoise = (x: number, y: number, seed: number): number => {
  let hash = seed ^ Math.imul(x, 374761393) ^ Math.imul(y, 668265263);
  hash = Math.imul(hash ^ (hash >>> 13), 1274126177);
  return ((hash ^ (hash >>> 16)) >>> 0) / 4294967295;
};
