/** Why the page gets no answer from its nara. */

export const clientTexts = {
  topic: "client" as const,
  restarted: "Your nara restarted in the meantime. Please try again.",
  noAnswer: "Your nara did not answer. Please try again.",
  outdated:
    "This page is outdated, and loading it again did not help. Close all its tabs and open it again.",
  trouble: {
    unreachable: "The program of your nara could not be loaded. Check your connection.",
    outdated: "Your nara is being updated.",
    silent: "Your nara does not answer. Trying again…",
  },
};
