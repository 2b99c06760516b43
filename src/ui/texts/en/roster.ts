/** Neighbours as windows. */

export const rosterTexts = {
  topic: "roster" as const,
  list: "Neighbours",
  cutOff: "No connection. Your neighbours appear here when it is back.",
  empty: "No neighbours yet. They appear here when they say howdy.",
  barrioTooltip: (name: string) => `Neighbourhood: ${name}`,
  barrio: (name: string) => `neighbourhood: ${name}`,
  badges: "Badges",
  lastSeen: <Part>(ago: string, hidden: (words: string) => Part) => [
    hidden("last "),
    `seen ${ago}`,
  ],
  greetedMe: "said howdy",
  keyConflict: "somebody else tried this name",
  keyConflictMeaning: "Another nara used this name with a different key, and was rejected.",
};
