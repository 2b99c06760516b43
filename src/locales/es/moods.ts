import type * as english from "../en/moods.ts";

export const buzz: typeof english.buzz = {
  quiet: "en calma",
  humming: "con chispa",
  buzzing: "con mucha energía",
  allAbuzz: "a todo gas",
};
