/** Explains nara to somebody who has never heard of it. */

export const aboutTexts = {
  topic: "about" as const,
  whatItIs: <Part>(nara: Part) => [
    "This is a ",
    nara,
    ", a small creature with a soul of its own. It lives in this page, and nobody else has this one. It goes to the plaza, says howdy, meets naras on other machines, and remembers what it hears, hazily.",
  ],
  howItLives: <Part>(chau: Part) => [
    "You need not do anything. It lives while the page is open. When you close the page, it says ",
    chau,
    ", keeps its soul, and forgets the rest until the others tell it again.",
  ],
  bringNara: "I already have a nara",
};
