/** The note and the friends that keep it. */

export const notebookTexts = {
  topic: "notebook" as const,
  title: "Notebook",
  introduction:
    "Your friends keep this note for you. It is encrypted with your soul, so they cannot read it. It is not stored in this browser. With your soul you can read it anywhere. It is lost if all these friends stop while your nara is away, for example when their server restarts.",
  note: "Your note",
  tooLong: (bytes: number) => `The note is ${bytes === 1 ? "1 byte" : `${bytes} bytes`} too long.`,
  notSaved: "Not saved yet.",
  discard: "Discard changes",
  saving: "Saving…",
  saved: "Saved.",
  safety: {
    offline: "No connection. Your nara asks your friends for your note when it is back.",
    searching: "Asking your friends for your note…",
    noNote: "No friend keeps a note for you.",
    unreachable:
      "Your nara cannot reach its friends. Leave the page open, in case they have lost your note.",
    notKept:
      "No friend keeps your note at the moment. Leave the page open until one does, or the note will be lost.",
    keptByFew: (count: number, wanted: number) =>
      `${count} of ${wanted} friends ${count === 1 ? "keeps" : "keep"} your note. Looking for more.`,
    safe: "Your note is safe as long as one of these friends stays online.",
  },
  unsavedText: "Unsaved text of your notebook",
  beforeLoss: {
    draft: "Your notebook has unsaved text. Copy it first, or it may be lost.",
    earlier: "Your notebook shows an earlier note. Copy it first, or it may be lost.",
    onlyCopy:
      "Your nara may have the only copy of your note. Copy the text from the notebook first, or it may be lost.",
  },
  earlierFound: "An earlier note was found",
  earlierIsNotKept: "Use it or copy it. Otherwise it may be lost when you close the page.",
  useEarlier: "Use this note",
  friendsTitle: "Friends who keep it",
  friendsCount: (count: number, wanted: number) => `${count} of ${wanted}`,
  friendsList: "Friends who keep the note",
  noFriends: "None at the moment.",
  confirmed: (ago: string) => `confirmed ${ago}`,
  keptForOthers: (owners: number, room: number) => {
    if (owners === 0) return `Your nara keeps no notes of others. It has room for ${room}.`;
    const notes = owners === 1 ? "the note of 1 other" : `the notes of ${owners} others`;
    return `Your nara keeps ${notes}, which only the owner can read. It has room for ${room}.`;
  },
};
