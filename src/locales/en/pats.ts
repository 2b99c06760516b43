/** Pats that readers give to my nara on other websites. */
export const readerPats = {
  none: "Readers can pat your nara, also while it sleeps. You will see here how many did.",
  total: (count: number) =>
    count === 1
      ? "A reader has patted your nara."
      : `Readers have patted your nara ${count} times.`,
};
