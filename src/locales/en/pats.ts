/** Pats that my nara gets on its profile and on other websites. */
export const readerPats = {
  none: "Visitors can pat your nara, even while it's asleep. You'll see the count here.",
  total: (count: number) =>
    `Visitors have patted your nara ${count === 1 ? "once" : `${count} times`}.`,
};
