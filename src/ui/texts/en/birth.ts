/** The animation of a nara's birth. */

export const birthTexts = {
  topic: "birth" as const,
  steps: {
    stirring: "somewhere, a nara is being born…",
    condensing: "light gathers around a brand-new soul",
    named: "it opens up, and it has a name",
    "in-character": "it already knows what it likes",
  },
  skip: "Skip the animation",
};
