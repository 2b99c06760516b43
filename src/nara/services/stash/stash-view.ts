/** What the page shows about the stash. */

/**
 * The note that others keep for this nara, and the notes that it keeps for others
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §4). The page requests the text of the note with a
 * command.
 */
export interface StashView {
  /** Whether a note was found after the start of this nara. */
  readonly search: "searching" | "found" | "nothing";
  /** When the note was written; 0 if there is none. */
  readonly savedAtMs: number;
  /** An older note was recovered after a new one was written. */
  readonly hasEarlier: boolean;
  /** The naras that keep the current version of the note, sorted by name. */
  readonly confidants: readonly ConfidantView[];
  /** Number of naras that should keep it. */
  readonly wanted: number;
  /** Notes that are kept for others. `room` is the largest number of owners. */
  readonly keeping: { readonly owners: number; readonly bytes: number; readonly room: number };
}

export interface ConfidantView {
  readonly name: string;
  /** When it stored the note or confirmed to have it, for the last time; 0 if the connection was lost since. */
  readonly keptAtMs: number;
}
