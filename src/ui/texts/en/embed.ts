/** Frames on other websites. `/embed.js` contains these texts in all languages, so they must stay few. */

export const embedTexts = {
  topic: "embed" as const,
  villageTitle: "Naras who read this website",
  notMet: (name: string) => `Nobody here has met ${name} yet.`,
  asleep: "asleep",
  unnamedTarget: "my friend",
};
