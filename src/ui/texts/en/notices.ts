/** Notices about the connection, the clock, a replaced nara, a new version, and the time away. */
import { commonTexts } from "./common.ts";

const { duration } = commonTexts;

export const noticesTexts = {
  topic: "notices" as const,
  notUpToDate: (why: string) => `This page is not up to date. ${why}`,
  offThePlaza: "Your nara is not on the plaza.",
  noConnection: "No connection.",
  noConnectionBecause: (reason: string) => `No connection: ${reason}.`,
  offlineOnPurpose: "You chose this in the settings.",
  nextTryIn: (offlineMs: number, waitMs: number) =>
    `Offline for ${duration(offlineMs)}. Next try in ${duration(waitMs)}.`,
  nextTryNow: (offlineMs: number) => `Offline for ${duration(offlineMs)}. Next try now.`,
  changePlazaChoice: "Change this",
  chooseAnotherPlaza: "Choose another plaza",
  /** @param skewMs negative if the clock of this device is behind */
  wrongClock: (skewMs: number) =>
    `The clock of this device is ${duration(Math.abs(skewMs))} ${skewMs > 0 ? "ahead of" : "behind"} the clocks of the neighbours. Please set the clock, because neighbours reject messages with a wrong time.`,
  replaced: <Part>(present: Part, former: Part) => [
    present,
    " lives here now, instead of ",
    former,
    ".",
  ],
  bringBack: <Part>(former: Part) => ["Bring back ", former],
  dismiss: "Dismiss",
  newVersion: "There is a new version.",
  update: "Update",
  updateAnyway: "Update anyway",
  updating: "Updating…",
  lastVisit: (ago: string) => `Your last visit, ${ago}`,
  onlineAtLastVisit: "These neighbours were online then:",
  newsOfLastVisit: "The latest news was:",
  whileAway: "While you were away…",
  listeningForNews: "Your nara is listening for news…",
  noNewsWhileAway: "Your nara has heard no news from that time.",
  myStyle: (wearer: string, wearers: number) =>
    wearers === 1
      ? `${wearer} now wears your style`
      : `your style has caught on: ${commonTexts.countInWords(wearers)} neighbours wear it`,
  newTrend: (wearer: string, founder: string) =>
    wearer === founder
      ? `${founder} has started a new trend`
      : `a new trend: ${wearer} wears ${founder}'s style`,
  newPostcard: (writer: string) => `your nara passed on ${writer}'s postcard`,
  closeWhileAway: "OK",
};
