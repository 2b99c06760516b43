/** What the page shows about the stash. */

/**
 * The note that others keep for this nara, and the notes that it keeps for others
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §4). The page requests the text of the note with a
 * command.
 */
export interface StashView {
  /** The nara still asks others for a note of an earlier run. */
  readonly isSearching: boolean;
  /** When the note was written; 0 if there is none. */
  readonly savedAtMs: number;
  /** There is an older version that the person has not replaced. */
  readonly hasEarlier: boolean;
  /** The naras that keep the current version of the note, sorted. */
  readonly confidants: readonly string[];
  /** Number of naras that should keep it. */
  readonly wanted: number;
  /** Notes that are kept for others. `room` is the largest number of owners. */
  readonly keeping: { readonly owners: number; readonly bytes: number; readonly room: number };
}
