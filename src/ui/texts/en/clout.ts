/** The ladder of clout. */

/** "1st", "2nd", "3rd", "11th". */
export const ordinal = (place: number): string => {
  const isTeen = Math.floor(place / 10) % 10 === 1;
  return `${place}${isTeen ? "th" : (["th", "st", "nd", "rd"][place % 10] ?? "th")}`;
};

export const cloutTexts = {
  topic: "clout" as const,
  title: "Clout",
  introduction:
    "Good teases and postcards that return bring clout. Leaving costs a little. Every nara has its own taste.",
  ignoresPostcards:
    "Your nara is too reserved to give clout for postcards, so they do not count here. More sociable naras count them, yours too.",
  ignoresMostTeases:
    "Your nara is too calm to care about most teases. Only those about a comeback or many restarts count here. Less calm naras count more of them.",
  ignoresUsualTeases:
    "Your nara only counts teases that have an occasion, such as a comeback. Those that people send with the button do not count here, not even yours. Other naras do count them.",
  ignoresSomeTeases:
    "Because of its character, your nara does not care about some kinds of teases, so they do not count here.",
  whoseOpinion: "Whose opinion",
  judges: { mine: "Your nara", neighbours: "Its neighbours" },
  nobodyToAsk: "No neighbour is online to ask.",
  roughGuess:
    "The neighbours count your teases and postcards, but your nara does not remember enough of them to guess its own place. For the others, this is a rough guess.",
  catchingUp: "Your nara has just started, and is still catching up.",
  nobodyHasClout: "Nobody has clout yet.",
  noOpinion: {
    mine: "Your nara has no opinion of itself yet.",
    neighbours: "Its neighbours give it no clout yet.",
    guessed: "Its neighbours probably have no opinion of it yet.",
  },
  ownPlace: {
    mine: (place: number, all: number) => `Your nara puts itself ${ordinal(place)} of ${all}.`,
    neighbours: (place: number, all: number) =>
      `Its neighbours put it ${ordinal(place)} of ${all}.`,
    guessed: (place: number, all: number) =>
      `Its neighbours probably put it ${ordinal(place)} of ${all}.`,
  },
  sharesPlace: "It shares this place.",
  you: "(your nara)",
  /** @param places negative if the nara went down */
  moved: (places: number) => {
    const count = Math.abs(places) === 1 ? "1 place" : `${Math.abs(places)} places`;
    return `${places > 0 ? "up" : "down"} ${count} in the last hour`;
  },
  noChanges: "Nothing has changed its clout yet.",
  changes: "Why your nara thinks so, mainly:",
  reportsAddUp:
    "Each report that your nara hears counts. So something weighs more once neighbours have told of it.",
  estimated: "Your nara guesses this from its own memories and the characters of its neighbours.",
  asked: (answered: number, guessed: number) =>
    `${answered === 1 ? "One neighbour has" : `${answered} neighbours have`} told your nara what they think.${guessed > 0 ? ` It guesses what ${guessed} more would say.` : ""}`,
  average:
    "This is an average, in which neighbours without an opinion count as 0. These neighbours have an opinion:",
  noOpinions: "No neighbour has an opinion of it yet.",
  guess: "(a guess)",
  changedWhen: (times: number, ago: string) =>
    times > 1 ? `${times} times, last ${ago}.` : `${ago}.`,
  reportedWhen: (reports: number, ago: string) =>
    `– ${reports} reports like this, the latest ${ago}.`,
  taste: {
    proud: "Your nara is proud of it.",
    sorry: "Your nara is sorry for it.",
    liked: "Your nara liked it.",
    disliked: "Your nara did not like it.",
  },
  visit: (name: string) => `Visit ${name}`,
  fans: "What they think of your nara",
  guessedFans: "What they probably think of your nara",
  likesMost: "likes your nara most",
  likesLeast: "likes your nara least",
};
