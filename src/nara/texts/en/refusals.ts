/** Why a nara does not do what its owner wants. */
export const refusalTexts = {
  readOnly: "Your nara only listens. You can change this in the settings, under Behaviour.",
  notConnected: "Your nara is not connected. Try again in a minute.",
  saidSame: "Your nara has just said the same. Try again later.",
  notSent: "Your nara could not send it. Try again later.",
  cannotReach: (name: string) => `Your nara cannot reach ${name}. Try again in a minute.`,
  notMet: (name: string) => `Your nara has not met ${name} yet. Try again when it is online.`,
  teasesItself: "Your nara cannot tease itself. Choose a neighbour.",
  justTeased: (name: string, minutes: number) =>
    `Your nara has teased ${name}. Try again in ${minutes} min.`,
  tooManyTeases: "Your nara has teased too often. Try again in a minute.",
  tooManyWaves: "Your nara has sent too many greetings. Try again in a minute.",
  nobodyKeepsNote: "Your note is not safe yet. Leave this page open until friends keep it.",

  emptyPostcard: "The postcard is empty. Write a message first.",
  longPostcard: (most: number, over: number) =>
    `A postcard holds ${most} characters. Shorten your message by ${over}.`,
  noWayHome: (untranslatedDetail: string) =>
    `Nobody could bring it home: ${untranslatedDetail || "Other naras cannot call yours."}`,
  noCarrier: "No neighbour can carry a postcard now. Try again in a minute.",
  notTaken: (name: string, untranslatedDetail: string) =>
    `${name} did not take the postcard (${untranslatedDetail}). Try again in a minute.`,
  forgottenPostcard: "Your nara has forgotten this postcard. Choose another one.",

  unknownPlayer: (name: string) => `Wait until your nara has met ${name}.`,
  stillPlaying: (name: string) => `Finish your present game with ${name} first.`,
  tooManyGames: "Too many games. Wait for a minute.",
  silentPlayer: (name: string) => `${name} does not answer. Play with another neighbour.`,
  unreachablePlayer: (name: string) => `${name} cannot be reached. Try again in a minute.`,
  unwillingPlayer: (name: string) => `${name} does not want to play now. Try again later.`,
  stopped: "Your nara has stopped. Load the page again.",

  stillVoting: "There is a vote about your nara already. Wait for its result.",
  justStarted: "Your nara has just started. Try again in a few minutes.",
  notReportedYet:
    "Your nara does not know yet when its neighbours first saw it. Try again in a few minutes.",
  wasDisconnected: "Your nara was disconnected. Try again in a few minutes.",
  hasCheckpoint: "Your nara has a new checkpoint already. Try again in ten minutes.",
  tooFewOnline: (needed: number, online: number) =>
    `A vote needs ${needed} neighbours, but ${online} are online. Try again later.`,
  // These follow "There is no new checkpoint:".
  voteCutOff: "the connection to the plaza was lost during the vote",
  notProposedAgain: "the second proposal was not sent",
  noVotes: "no trusted neighbour voted. Perhaps the neighbours do not know your nara yet",
  tooFewVotes: (votes: number, needed: number) =>
    `only ${votes} neighbours voted, but ${needed} are needed`,
  noAgreement: (votes: number, needed: number) =>
    `fewer than ${needed} of ${votes} votes were valid and the same, twice`,
  votersRememberOtherwise:
    "the neighbours disagree with your nara about its age, restarts or uptime",
  invalidResult: "the agreed result is not valid",
};
