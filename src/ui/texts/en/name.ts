/** The nickname, a new name, and the way back to replaced naras. */

export const nameTexts = {
  topic: "name" as const,
  nickname: "Nickname",
  nicknameHint: (most: number) =>
    `Others see it beside the name. Up to ${most} characters, or nothing.`,
  nicknameSaved: "Saved. Your neighbours see it within five minutes.",
  tooLong: (most: number) => `Use at most ${most} characters.`,
  badName: {
    empty: "Enter a name.",
    capitals: "Use small letters, digits and hyphens.",
    spaces: "Use hyphens (-) instead of spaces.",
    hyphenFirst: "Begin with a letter or a digit.",
    otherCharacters: "Use only a–z, 0–9 and hyphens (-).",
  },
  startOver: "Start over under a new name",
  whatChanges:
    "The body and the character of a nara follow from its name. With a new name, yours gets a new body, a new character and a new key. The others meet it as a stranger, and nobody can read the note that its friends keep.",
  newName: "New name",
  newNameHint: "Use small letters, digits and hyphens, like noisy-bear-189.",
  preview: "Preview",
  startOverAs: <Part>(name: Part) => ["Start over as ", name],
  undoHint: "You can undo this for a day, but the memories are lost. The album stays.",
  before: "Now",
  after: "Then",
  replacedNaras: "Replaced naras",
  aboutReplaced:
    "For a day, you can bring back a nara that was replaced here, but without its memories. If it lives on another device now, it stops there.",
  bringBack: <Part>(name: Part) => ["Bring back ", name],
  replacedWhen: (ago: string) => `replaced ${ago}`,
};
