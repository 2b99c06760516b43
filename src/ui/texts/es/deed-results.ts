import type { deedResultsTexts } from "../en/deed-results.ts";

export const deedResults: typeof deedResultsTexts = {
  topic: "deed-results",
  whispered: (words, name) => `«${words}», le susurras a ${name}.`,
  notRemembered: (words, name) =>
    `«${words}», le susurras a ${name}. Te ha oído, pero olvida pronto estas bromas.`,
  called: (words, name) => `«${words}», le gritas a ${name}.`,
  passedOn: (words, name) => `«${words}»: ${name} se enterará por tus vecinos.`,
  waved: (name) => `Saludas a ${name}.`,
  waveOnItsWay: (name) => `Saludas. ${name} lo verá pronto.`,
};
