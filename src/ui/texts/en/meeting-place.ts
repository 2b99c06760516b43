/** Why the server did not pass on a nara. */

export const meetingPlaceTexts = {
  topic: "meeting-place" as const,
  noConnection: "The server cannot be reached. Check the connection, and try again.",
  notSupported:
    "The server of this page cannot pass on naras. Save the secret key (soul) of your nara as a file, and import it on the other device (Me, Backup).",
  codeUsed: "This code was used already. Take a new one.",
  tooManyFromNetwork: "Too many naras moved from this network. Try again in a few minutes.",
  tooManyNow: "Too many naras are moving at the moment. Try again in a few minutes.",
};
