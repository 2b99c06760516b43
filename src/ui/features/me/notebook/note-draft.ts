/** Text in the notebook that is not saved yet. */
export interface NoteDraft {
  readonly text: string;
  /** The saved text that the person saw while typing. */
  readonly basedOn: string;
}

/**
 * The draft after the saved text was read again. A note can come back from friends, or from another tab, while
 * the person types. It is put above the draft, because saving would otherwise replace a text that nobody has seen.
 *
 * @param sentText what this notebook has saved last
 */
export function updatedDraft(
  draft: NoteDraft | undefined,
  savedText: string,
  sentText: string,
): NoteDraft | undefined {
  if (draft === undefined || draft.text === savedText) return undefined;
  const isSeen = ["", draft.basedOn, sentText].includes(savedText);
  return { text: isSeen ? draft.text : `${savedText}\n\n${draft.text}`, basedOn: savedText };
}
