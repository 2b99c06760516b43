/** Texts for gestures, games, clout, invitations, friendship and reports. */

import type { Hand } from "../../app/base/hands.ts";
import type { BlindSpot, CloutLimit, CloutOpinion, Score } from "../../app/view/view.ts";
import type { ShownName } from "../../shared/display-name.ts";
import { formatPoints } from "../formats.ts";
import { type Phrase, phrase, plain, type ShownText } from "../phrase.ts";
import { common } from "./common.ts";

const { ordinal } = common;

/** Confirmations of a tease or a wave. The wording reflects how the message was delivered. */
export const interactionResults = {
  whispered: (words: Phrase, name: ShownName) => phrase`“${words}”, you whisper to ${name}.`,
  notRemembered: (words: Phrase, name: ShownName) =>
    phrase`“${words}”, you whisper to ${name}. In one ear and out the other.`,
  called: (words: Phrase, name: ShownName) => phrase`“${words}”, you call out to ${name}.`,
  passedOn: (words: Phrase, name: ShownName) =>
    phrase`“${words}”. The neighbours will pass it on to ${name}.`,
  waved: (name: ShownName) => phrase`You wave at ${name}.`,
  waveOnItsWay: (name: ShownName) => phrase`You wave. ${name} will see it soon.`,
  teaseLeft: (words: Phrase, name: ShownName) =>
    phrase`“${words}”. A neighbour is keeping it until ${name} is back.`,
  teaseNotLeft: (words: Phrase, name: ShownName) =>
    phrase`“${words}”. No neighbour could take it, so ${name} may never hear it.`,
  nobodyToKeep: (name: ShownName) => phrase`No one who is here could pass it on to ${name}.`,
  waveLeft: (name: ShownName) => phrase`You wave. A neighbour is keeping it until ${name} is back.`,
  waveNotLeft: (name: ShownName) =>
    phrase`No neighbour could take your wave, so ${name} may never see it.`,
};

/** The verb for each winning hand, as in "rock blunts scissors". */
const beats = { rock: "blunts", paper: "wraps", scissors: "cut" };

/** Rock-paper-scissors. */
export const games = {
  title: <Part>(name: Part) => ["Game with ", name],
  choose: "Your move",
  play: "Play",
  playAgain: "Play again",
  waitingFor: (name: ShownName) => phrase`Waiting for ${name}…`,
  hands: { rock: "Rock", paper: "Paper", scissors: "Scissors" },
  won: (name: ShownName, mine: Hand, theirs: Hand) =>
    phrase`Your ${plain(mine)} ${plain(beats[mine])} ${name}'s ${plain(theirs)}.`,
  lost: (name: ShownName, mine: Hand, theirs: Hand) =>
    phrase`${name}'s ${plain(theirs)} ${plain(beats[theirs])} your ${plain(mine)}.`,
  drawn: (both: Hand) => `You both chose ${both}.`,
  forfeited: (name: ShownName) => phrase`${name} never showed its hand, so you win.`,
  /**
   * A neighbour's reaction, which is shown after the result of a game. The key is the user's
   * result.
   */
  reactions: {
    won: "It wants a rematch.",
    lost: "It's so proud. Let it have this one.",
    drawn: "Great minds think alike.",
  },
  score: ({ won, lost, drawn }: Score) => `This visit: ${won} won, ${lost} lost, ${drawn} drawn.`,
  turns: {
    "my turn": (name: ShownName) => phrase`${name} has made a move. Your turn.`,
    "their turn": (name: ShownName) => phrase`${name}'s turn.`,
  },
  turnNotes: { "my turn": "It's your turn to play.", "their turn": "It's their turn to play." },
  resultLater: (name: ShownName) => phrase`You'll see who won when ${name}'s back.`,
  lastGame: (result: ShownText) => phrase`Last game: ${plain(result)}`,
  standing: (name: ShownName, { won, lost }: Score) => {
    if (won === lost) return `It's ${won}–${lost}.`;
    return won > lost ? `You lead ${won}–${lost}.` : phrase`${name} leads ${lost}–${won}.`;
  },
};

const cloutTopics = {
  postcard: "postcards",
  "lost-postcard": "lost postcards",
  tease: "this kind of teasing",
  "kept-note": "favours",
  news: "village news",
  unseen: "the rest",
};

const cloutCauses = {
  postcard: "thanks to postcards",
  "lost-postcard": "because of lost postcards",
  tease: "thanks to good teasing",
  "bad-tease": "because of teasing that fell flat",
  "kept-note": "thanks to favours",
  news: "thanks to village news",
  "bad-news": "because of absences",
  unseen: "because it remembers things differently",
  balanced: "because the good and the bad cancel out",
  nothing: "because nothing stands out yet",
};

const traits = { chill: "too chill", sociability: "too shy", agreeableness: "too agreeable" };

/** Formats the topics of a blind spot: "postcards or most teases". */
const listTopics = ({ trait, topics }: BlindSpot): string => {
  const tease = trait === "agreeableness" ? "teases about trends" : "most teases";
  const words = topics.map((topic) => ({ ...cloutTopics, tease })[topic]);
  return new Intl.ListFormat("en-GB", { type: "disjunction" }).format(words);
};

/** The clout ranking, and the explanation of an opinion. */
export const clout = {
  title: "Clout",
  /** Follows the title. */
  meaning: "is reputation.",
  subjective: "Each nara has its own opinion.",
  /** Says whose opinion the figure is. */
  ownOpinion: "says your nara",
  /** Replaces `ownOpinion` after a 0. */
  noneYet: "so far",
  /** Follows the title where there is no room for `ownOpinion`. */
  ownView: "in your nara's eyes",
  /** Replaces `ownOpinion` if the nara has ignored all that would have counted. */
  ownObjection: (trait: BlindSpot["trait"]) =>
    `says your nara, who's ${traits[trait]} to keep count`,
  notKnown: "not known",
  /** Replace `ownOpinion` and `ownView` while there is no current figure. */
  states: {
    lastKnown: "when last counted",
    counting: "being counted",
    offline: "counted once you're online",
  },
  /** Follows a change, as in "▼ 5.3 since Sunday". `time` is a time of today, a weekday or a date. */
  since: (daysAgo: number, time: string) => `since ${daysAgo === 1 ? "yesterday" : time}`,
  /** Follows `since`, if no deed explains the change. */
  byTime: { fading: ": it fades", earlier: ": earlier deeds count for more" },
  /** What the user can do to earn clout. */
  actions: {
    postcard: () => "Send a postcard",
    tease: (name: ShownName) => phrase`Tease ${name}`,
    invite: () => "Bring a friend",
  },
  /** Whose opinion the action will change. */
  actionNotes: {
    postcard: "A postcard that goes round earns clout.",
    tease: "A joke that lands earns clout.",
    invite: "Clout needs someone who enjoys a tease.",
    others: (trait: BlindSpot["trait"]) =>
      `Your neighbours will count it, though your own nara is ${traits[trait]} to care.`,
  },
  rank: (place: number, naras: number) => `You're ${ordinal(place)} of ${naras} people.`,
  unranked: (people: number, hasClout: boolean) =>
    `You're one of ${people} people. You get a place once you have more ${hasClout ? "clout than another person" : "than 0, and more than another person"}.`,
  alone:
    "You're the only person here so far. You get a place once there's someone to compare with.",
  away: "asleep",
  passersBy: { title: "Passers-by", help: "They get a place if they come back later." },
  programs: {
    title: "Residents and other naras",
    help: "They aren't ranked, because they run on their own. The residents' jokes and postcards for visitors earn nothing.",
  },
  explanation:
    "This is your nara's own ranking. Good teases and postcards earn clout, which fades over a few days.",
  explanationWithoutMesh:
    "This is your nara's own ranking. Good teases earn clout, which fades over a few days.",
  /** The title of the blind spots. Without a name, it says "your nara". */
  overlooked: (name: ShownName | undefined) =>
    phrase`What ${name ?? plain("your nara")} tends to miss`,
  /** Is about a nara that has just been mentioned. */
  blindSpot: (spot: BlindSpot) => `It is ${traits[spot.trait]} to remember ${listTopics(spot)}.`,
  catchingUp: "Catching up with the neighbours…",
  offline: "The ranking needs a connection.",
  nobodyHasClout: "No one has any clout with your nara yet.",
  you: "(you)",
  compare: "Compare with other opinions",
  visit: (name: ShownName) => phrase`Visit ${name}`,
  seeOpinions: "See who thinks what of you",
  givesYou: <Part>(name: Part, points: Part, isGuess: boolean) => [
    name,
    isGuess ? " may give you " : " gives you ",
    points,
  ],
  lastGaveYou: <Part>(name: Part, points: Part, isGuess: boolean) => [
    name,
    isGuess ? " may have given you " : " last gave you ",
    points,
  ],
  /** `subject` is undefined for a nara's opinion of itself. */
  verdict: (giver: ShownName, verdict: string, subject: ShownName | undefined, isGuess: boolean) =>
    phrase`${giver} ${plain(isGuess ? "probably " : "")}${plain(verdict)} ${subject ?? plain("itself")}`,
  verdicts: {
    poor: "thinks poorly of",
    neutral: "feels neutral about",
    mild: "thinks fairly well of",
    good: "thinks well of",
    high: "thinks highly of",
  },
  /** Follows a verdict or a figure, as in "6.7 thanks to postcards". Without `me`, it says "your nara". */
  because(
    {
      cause,
      ignores = "news",
      blindSpot,
    }: Pick<CloutOpinion, "cause"> & Partial<Pick<CloutOpinion, "ignores" | "blindSpot">>,
    isInferred: boolean,
    me?: ShownName,
  ): ShownText {
    if (cause === "ignored") return `because it ignores ${cloutTopics[ignores]}`;
    if (blindSpot)
      return phrase`probably because of events that ${me ?? plain("your nara")} missed`;
    return `${isInferred && cause !== "nothing" ? "probably " : ""}${cloutCauses[cause]}`;
  },
  topics: {
    postcard: (count: number) => (count === 1 ? "1 postcard" : `${count} postcards`),
    "lost-postcard": (count: number) =>
      `${count} ${count === 1 ? "postcard" : "postcards"} reported lost`,
    tease: (count: number) => (count === 1 ? "1 tease" : `${count} teases`),
    "kept-note": (count: number) => (count === 1 ? "1 favour" : `${count} favours`),
    news: () => "Village news",
    unseen: () => "Unexplained",
  },
  /** The difference between a figure and the sum of its rounded reasons. */
  rounding: "Rounding",
  /** The difference between a reported opinion and its estimate. */
  tasteAndUnseen: "Taste and different memories",
  /** How the giver weighs each topic. */
  notes: {
    postcard: () => "going round earns clout, for one postcard every four hours",
    "lost-postcard": () => "the sender gets the blame",
    tease: (giver: ShownName) =>
      phrase`${giver} rewards the jokes that it likes, and marks down the rest`,
    "guessed-tease": (giver: ShownName) => phrase`assuming that ${giver} laughed as often as usual`,
    "kept-note": () => "for keeping a neighbour's note safe",
    news: () => "gossip, arrivals and departures",
    unseen: (giver: ShownName) => phrase`${giver} may remember different events`,
  },
  /** Follows the reasons, if a limit has changed them. */
  limit({ source, effect, points }: CloutLimit) {
    const amount =
      points === 0
        ? "nothing"
        : `at most ${formatPoints(points)} ${points === 1 ? "point" : "points"}`;
    if (source === "strangers")
      return `A limit applies: what other visitors report ${effect === "gain" ? "or ask for adds" : "takes away"} ${amount}.`;
    const growth = points < 10 ? " Coming back on other days raises that, up to 10." : "";
    return `A limit applies: teases, and whatever else a visitor reports about itself, earn ${amount}.${growth}`;
  },
  objections: {
    chill: (giver: ShownName) => phrase`${giver} is too chill to care`,
    sociability: (giver: ShownName) => phrase`${giver} is too shy to care`,
    agreeableness: (giver: ShownName) => phrase`${giver} is too agreeable to join in`,
  },
};

/** Creating, sharing and accepting friend invitations. */
export const inviting = {
  invite: "Invite a friend",
  introduction:
    "Share this invitation with a friend. You don't have to be online at the same time.",
  bothOnline: "On this site, invitations, letters and games only arrive while you're both online.",
  nicknameHint: "Optional, so your friend knows it's you.",
  making: "Creating an invitation…",
  makeNew: "Create an invitation",
  qrCode: "Invitation QR code",
  send: "Share link",
  message: (name: ShownName) => `${name} wants to be your friend on nara.`,
  link: "Invitation link",
  validUntil: (time: string) => `Anyone with this link can accept until ${time}.`,
  accepted: (count: number) =>
    count === 1 ? "1 person has accepted." : `${count} people have accepted.`,
  withdraw: "Withdraw",
  earlierWithdrawn: "The earlier invitation is withdrawn. The link above still works.",
  withdrawn: "Invitation withdrawn. Anyone who already accepted is still your friend.",
  earlier: "Earlier invitations",
  haveOne: "I have an invitation",
  invitation: "Invitation",
  paste: "Paste the link, or the whole message it came in.",
  opening: "Opening the invitation…",
  wantsToBeFriends: <Part>(name: Part) => [name, " wants to be your friend."],
  whatIsThis: "A nara is a little creature that lives in a web page, and now you have one too.",
  whatFriendsDo: "Friends can send each other sealed letters, even while one of them is away.",
  haveNaraElsewhere:
    "Already have a nara in the app or another browser? Copy this link and paste it there, under Invite a friend › I have an invitation.",
  alreadyAccepted: <Part>(name: Part) => [name, " invited you, and you've already accepted."],
  worksOnce:
    "An invitation works once for each person. If your letters aren't delivered, ask for a new one.",
  noRoom: (max: number) =>
    `You have ${max} friends, which is the limit. No one can accept your invitations until you remove a friend.`,
  accept: "Accept",
  connecting: "Waiting for a connection…",
  accepting: "Letting your friend know…",
  decline: "Decline",
};

/** The actions, history and mail errors of a friendship. */
export const friendship = {
  friends: {
    title: "Friends",
    help: "You can write to them even while they're asleep.",
    helpWithoutMailboxes: "Your letters arrive when you're both online.",
  },
  isFriend: "Your friend.",
  isInvited: "Your friend, though they haven't heard yet that you accepted.",
  sendRequest: "Ask to be friends",
  requestSent: "Request sent.",
  requestSentWhileAway: (name: ShownName) =>
    phrase`Request sent. It'll be waiting when ${name}'s back.`,
  withdrawRequest: "Cancel request",
  pat: "Pat",
  patted: (name: ShownName) => phrase`${name} will find out that someone stopped by.`,
  writeLetter: "Write a letter",
  unread: (count: number) => `${count} unread`,
  wasAsleep: "They were asleep.",
  notSentYet: "Not sent yet. It will go out once your nara can send again.",
  since: (date: string) => `Friends since ${date}.`,
  counts: {
    letter: (mine: number, theirs: number) => `Letters: ${mine} sent, ${theirs} received.`,
    wave: (mine: number, theirs: number) => `Waves: ${mine} sent, ${theirs} received.`,
    tease: (mine: number, theirs: number) => `Teases: ${mine} sent, ${theirs} received.`,
  },
  score: ({ won, lost, drawn }: Score) => `Games: ${won} won, ${lost} lost, ${drawn} drawn.`,
  mailErrors: {
    serverFull: (name: ShownName) =>
      `The server is full, so mail from ${name} may not reach you yet. Your nara will keep trying.`,
    none: (name: ShownName) => `On this site, mail only reaches ${name} while you're both online.`,
    busy: (name: ShownName) =>
      `The server is busy. Your mail to ${name} will be sent automatically.`,
    unreachable: (name: ShownName) =>
      `Can't reach the server. Your mail to ${name} will be sent when you're back online.`,
    "no-mailbox": (name: ShownName) =>
      `This site can't hold mail for ${name}, so yours will only arrive while you're both online.`,
    full: (name: ShownName) =>
      `${name}'s mailbox is full. Your mail will be sent when there's room.`,
    "too-many-friends": (name: ShownName) =>
      `${name} has reached the limit of friends. Your mail will be sent when they have room.`,
    quota: () => "Your network has reached its daily limit for mail. Yours will be sent tomorrow.",
    "server-full": () => "The server is full. Your mail will be sent when there's room.",
    erased: (name: ShownName) =>
      `${name} has been deleted and can't receive mail any more. You can still read your letters.`,
    rejected: (name: ShownName) =>
      `${name} wasn't accepting your mail when you last wrote. They may have blocked you, or removed you as a friend.`,
  },
  relations: { deleted: "Deleted" },
  block: "Block",
  unblock: "Unblock",
  blocked: "Blocked naras",
  byOperator: "Blocked by the operator",
  isBlockedByOperator:
    "The operator of this server has blocked this nara. Your letters are kept, and come back if the block ends.",
  isBlocked: "Blocked. You won't see anything from this nara, or get their mail.",
  remove: "Remove friend",
  removeWarning: (name: ShownName) =>
    `This deletes all your letters with ${name} on all your devices, and ${name} won't be able to write to you. It can't be undone.`,
  confirmRemove: "Remove and delete letters",
  removed: "You're no longer friends.",
};

/** Blocking a nara, reporting abuse, and contacting the server's operator. */
export const moderation = {
  unfold: "Show message",
  blockOrReport: "Block or report",
  blockHelp:
    "Blocking hides this nara and everything from it, and stops their letters and friend requests. They aren't notified, but a friend who writes to you will see “Not delivered”. You can unblock them in Settings.",
  blockHelpWithoutMailboxes:
    "Blocking hides this nara and everything from it, and stops their mail and friend requests. They aren't notified. You can unblock them in Settings.",
  report: "Report",
  titles: {
    letter: "Report this letter",
    postcard: "Report this postcard",
    event: "Report this message",
    profile: "Report this profile",
  },
  disclosures: {
    letter:
      "Whoever runs this site will see this letter, who wrote it, and your nara's name. Your other letters stay private. The sender isn't notified.",
    postcard:
      "Whoever runs this site will see this postcard, who sent it, and your nara's name. The sender isn't notified.",
    event:
      "Whoever runs this site will see this message, who sent it, and your nara's name. The sender isn't notified.",
    profile:
      "Whoever runs this site will see this nara's name and nickname, and your nara's name. Its owner isn't notified.",
  },
  onlyForwarded:
    "This nara passed the postcard on, but may not have written it. The author is unknown.",
  evidence: "Report something they wrote",
  onlyProfile: "Only the profile",
  comment: "What's wrong? (optional)",
  send: "Send report",
  sending: "Sending…",
  sent: "Thanks. Your report has been sent.",
  gone: "This item can no longer be reported.",
  operator: "Who runs this site?",
  contact: "Contact:",
  terms: "Terms of use",
};
