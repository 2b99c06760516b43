/** Why the host of a nara does not carry out a command of a page. */
export const hostTexts = {
  error: "An error occurred. The browser's console has the details. Please try again.",
  invalidInput: (untranslatedDetail: string) =>
    `This is not possible: ${untranslatedDetail}. Change it and try again.`,
  starting: "Your nara is starting. Please wait.",
  noNara: "There is no nara yet. Import a soul or create a new nara first.",
  useOtherTab: (name: string) => `${name} runs in another tab. Use that tab, or close it.`,
  closeOtherTab: (name: string) => `${name} runs in another tab. Close that tab first.`,
  onOtherDevice: (name: string) => `${name} is on another device now. Bring it back first.`,
  storedMeanwhile: "Another tab has stored a soul in the meantime, so nothing was changed here.",

  emptySoul: "This is not a soul, because it is empty.",
  soulLength: (length: number) =>
    `This is not a soul. It has ${length} characters, but a soul has about 55.`,
  soulCharacter: (character: string) =>
    `This is not a soul. A soul cannot contain “${character}” (base58).`,
  badName: (name: string) =>
    `“${name}” cannot be a name. Use 1 to 63 small letters, digits and hyphens, and do not begin with a hyphen.`,
  genericName: (name: string) => `“${name}” is a name that many machines have. Choose another one.`,
  takenName: (name: string) => `One of your neighbours is called ${name}. Choose another name.`,
  hiddenName: (name: string) =>
    `Readers of websites only see generated names, so nobody would see ${name}.`,
  tooLate: "It is too late. The old nara was deleted. Import its soul if you saved it.",
  tooManyReplaced: (most: number) =>
    `This browser keeps ${most} replaced naras already, each for a day. Bring one of them back, or try again later.`,
  badParcel:
    "What arrived is not a nara, or this version of the page is older than the other one. Reload both pages and try again with a new code.",

  cannotRead: (untranslatedDetail: string) =>
    `The storage of this browser cannot be read: ${untranslatedDetail}.`,
  cannotWrite: (untranslatedDetail: string) =>
    `The storage of this browser cannot be written: ${untranslatedDetail}. Free some space and try again.`,
  lostSoul: "The storage of this browser lost a soul that was just written. Load the page again.",
  notASoul: "The stored value is not a soul with a name.",
  importStopped: (untranslatedDetail: string) =>
    `The import stopped before the end of the file: ${untranslatedDetail}. Please try again.`,
  outboxFull: (most: number) =>
    `There is no connection, and ${most} postcards wait already. Try again later.`,
  noOutbox: "There is no connection, and this browser cannot keep the postcard. Try again later.",

  badAddress: (untranslatedDetail: string) => untranslatedDetail,
  hashInAddress: (address: string) =>
    `The address "${address}" must not contain "#". Remove that part.`,
  insecureAddress: (address: string) =>
    `This page uses https, so the address "${address}" must begin with wss://.`,
};
