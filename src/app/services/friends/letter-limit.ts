import type { TextLimit } from "../../../nara/codec/written-text.ts";

/**
 * The limit of a letter. The byte limit fits 1,000 characters of any script, or 1,000 country
 * flags. Pages share it, so it has a file of its own.
 */
export const letterLimit: TextLimit = { characters: 1000, bytes: 8000 };
