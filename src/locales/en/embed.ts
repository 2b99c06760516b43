/** Naras on other websites. */

/** Frames on other websites. `/embed.js` contains these texts in all languages, so they must stay few. */
export const embed = {
  villageTitle: "Naras who read this website",
  notMet: (name: string) => `Nobody here has met ${name} yet.`,
  asleep: "asleep",
  unnamedTarget: "my friend",
};

/** The readers of a website as naras. */
export const village = {
  starting: "The readers of this website appear here…",
  readersHere: (count: number) => (count === 1 ? "1 reader is here" : `${count} readers are here`),
  you: "You",
  yourNaraNamed: (name: string) => `${name}, your nara`,
  offline: "No connection to the others. Trying again…",
  nobodyMet: "Looking for the others…",
  /** Two or more naras do the same. They can be readers or residents. */
  crowds: {
    greet: (count: number) => `${count} naras come to see you`,
    arrive: (count: number) => `${count} naras come online`,
    leave: (count: number) => `${count} naras say goodbye and leave`,
  },
  chooseNara: "Choose a nara to wave, tease or play",
  residentChosen: (name: string) => `${name} lives here. Wave, tease or play`,
  readerChosen: (name: string) => `${name} is a reader, too. Wave, tease or play`,
  waitingFor: (name: string) => `Waiting for ${name}…`,
  othersHidden: (name: string) => `The others are hidden. You are ${name}`,
  showOthers: "Show the others",
  hideOthers: "Hide the others",
  wave: "Wave",
  tease: "Tease",
  play: { rock: "Play rock", paper: "Play paper", scissors: "Play scissors" },
  back: "Back",
  whatIsThis: "What is this?",
  explanation: <Part>(name: Part) => [
    "Everybody who reads this website now is a small creature here, called a nara. Two more always live here. You are ",
    name,
    ". Tap the others to wave, tease or play.",
  ],
  keepExplanation:
    "If you keep your creature, it moves to a page of its own and meets others there.",
  keep: "Keep this creature",
  bringOwn: "Bring my own nara",
  continueInWindow: (name: string) => `Go on in the new window. Until then, ${name} stays here.`,
  guestMoved: (name: string) => `${name} lives on your own page now. Here, you are a new creature.`,
  meetReaders: <Part>(website: Part) => ["Meet the readers of ", website, "?"],
  meetExplanation: <Part>(name: Part) => [
    name,
    " leaves its neighbours and goes to those who read this website now. Its memories wait here.",
  ],
  meetWarning: "The readers and the website see its name, so they can recognise it elsewhere.",
  goThere: "Go there",
  amongReaders: <Part>(name: Part, website: Part) => [name, " is among the readers of ", website],
  keepPageOpen: "Keep this page open while you read there. Your nara goes home when you close it.",
  goHome: "Go home",
};
