import type { embedTexts } from "../en/embed.ts";

export const embed: typeof embedTexts = {
  topic: "embed",
  villageTitle: "Naras que leen este sitio",
  notMet: (name) => `Aquí nadie conoce a ${name} todavía.`,
  asleep: "dormido",
  unnamedTarget: "mi amigo",
};
