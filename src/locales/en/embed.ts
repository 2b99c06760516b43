/** Naras on other websites. */

/** Frames on other websites. `/embed.js` contains these texts in all languages, so they must stay few. */
export const embed = {
  villageTitle: "Naras who read this website",
};

/** The frame and the picture of one nara. */
export const frame = {
  notMet: "Nobody here has met it yet.",
  noConnection: "No connection.",
  asleep: "asleep",
  visit: "Visit",
  touch: (name: string) => `Pat ${name}`,
  unnamedTarget: "my friend",
  /** What it says when a reader touches it in its sleep, by its temper. */
  stirring: {
    calm: ["mm. five more years.", "i was a hill just now.", "stay. it is warm here."],
    shy: ["…is somebody there?", "i am not here. i am a pillow.", "oh. that was nice."],
    proud: ["i am not asleep. i am thinking.", "do you have an appointment?", "you may go on."],
    lively: ["hee hee… the moon tickles", "i am up! i am… zzz", "wait, i was winning!"],
  },
  patted: {
    calm: ["mm. good hand.", "no hurry."],
    shy: ["oh! hello.", "nobody saw that, right?"],
    proud: ["a little to the left.", "i allow it."],
    lively: ["again! again!", "a reader! for me!"],
  },
  /** A nara that nobody has met is shown as an egg. */
  egg: ["knock knock?", "not yet.", "who is out there?"],
};

/** The readers of a website as naras. */
export const village = {
  starting: "The readers of this website appear here…",
  readersHere: (count: number) => (count === 1 ? "1 reader is here" : `${count} readers are here`),
  you: "You",
  yourNaraNamed: (name: string) => `${name}, your nara`,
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
  sayHello: "Say hello",
  wave: "Wave",
  tease: "Tease",
  play: { rock: "Play rock", paper: "Play paper", scissors: "Play scissors" },
  back: "Back",
  whatIsThis: "What is this?",
  explanation: <Part>(name: Part) => [
    "Everybody who reads this website now is a small creature here, called a nara. Two more are programs that live here. You are ",
    name,
    ".",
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
