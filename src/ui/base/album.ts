/**
 * The album: the souvenirs that this browser keeps, of all naras that have lived in it. The nara has
 * its own memory, and forgets.
 */
import * as v from "valibot";
import type { KeyValues } from "../../worker/key-values.ts";

const aura = v.object({ primary: v.string(), secondary: v.string() });

const souvenir = v.object({
  /** Unique among all souvenirs. It starts with the kind. */
  id: v.string(),
  kind: v.picklist(["postcard", "stamp", "game", "checkpoint"]),
  /** The nara that it belongs to, as it was then. */
  nara: v.object({
    name: v.string(),
    id: v.string(),
    aura,
    personality: v.object({
      agreeableness: v.number(),
      sociability: v.number(),
      chill: v.number(),
    }),
  }),
  atMs: v.number(),
  /** When a postcard was sent; 0 for other kinds. */
  sentAtMs: v.number(),
  /**
   * The message of a postcard that returned, or that the person has answered; otherwise "".
   * Earlier versions stored an English text for games and checkpoints.
   */
  text: v.string(),
  /** Only checkpoints have them, except those that earlier versions stored. */
  figures: v.optional(
    v.object({ restarts: v.number(), uptimeS: v.number(), firstSeenAtMs: v.number() }),
  ),
  marks: v.array(
    v.object({
      nara: v.string(),
      /** Empty strings if it was unknown. */
      aura,
      stamp: v.string(),
      atMs: v.number(),
      /** "" for all kinds but postcards. */
      signature: v.string(),
    }),
  ),
});
export type Souvenir = v.InferOutput<typeof souvenir>;

/** If the browser refuses to store anything, all promises reject, except that of `read`. */
export interface Album {
  /** The latest souvenir first. Empty if the album cannot be read. */
  read(): Promise<readonly Souvenir[]>;
  /**
   * Adds those that are new. Several open pages can do this at the same time: the first one stores a
   * souvenir, and the others leave it as it is.
   */
  add(found: readonly Souvenir[]): Promise<void>;
  /** Adds all that this page has seen, after the browser has deleted them. */
  storeAgain(): Promise<void>;
  /** The souvenirs as text, for another device. If they are too many, the oldest ones are missing. */
  pack(): Promise<string>;
  /** Adds the souvenirs of another device. */
  unpack(packed: string): Promise<void>;
}

/** Of each kind, so that many games never displace a postcard. The oldest ones are deleted. */
export const maxOfKind = 500;
/** A parcel must hold them besides the nara (`maxParcelBytes`). */
const maxPackedCharacters = 600_000;

const albumKey = "souvenirs";

export const createAlbum = (values: Omit<KeyValues, "set">): Album => {
  let seen: readonly Souvenir[] = [];
  const read = async (): Promise<readonly Souvenir[]> => {
    const stored = parseAlbum(await values.get(albumKey));
    seen = withAdded(structuredClone(stored), seen);
    return stored;
  };
  const add = async (found: readonly Souvenir[]): Promise<void> => {
    const kept = new Set((await read()).map(({ id }) => id));
    if (found.every(({ id }) => kept.has(id))) return;
    await values.update(albumKey, (stored) => withAdded(parseAlbum(stored), found));
    await read();
  };
  return {
    read: () => read().catch(() => []),
    add,
    storeAgain: () => add(seen),
    async pack() {
      for (let packed = await read(); ; packed = packed.slice(0, packed.length * 0.9)) {
        const text = JSON.stringify(packed);
        if (text.length <= maxPackedCharacters) return text;
      }
    },
    async unpack(packed) {
      if (packed !== "") await add(parseAlbum(JSON.parse(packed)));
    },
  };
};

const withAdded = (kept: readonly Souvenir[], found: readonly Souvenir[]): readonly Souvenir[] => {
  const byId = new Map([...found, ...kept].map((one) => [one.id, one]));
  const counts = { postcard: 0, stamp: 0, game: 0, checkpoint: 0 };
  return [...byId.values()]
    .sort((one, other) => other.atMs - one.atMs)
    .filter(({ kind }) => ++counts[kind] <= maxOfKind);
};

/** Without those that cannot be read. */
const parseAlbum = (stored: unknown): readonly Souvenir[] =>
  (Array.isArray(stored) ? stored : []).filter((one) => v.is(souvenir, one));
