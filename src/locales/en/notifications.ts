/** Notifications. The service worker contains this file in all languages. */

export const notifications = {
  offer: "Should your nara tell you when a friend writes?",
  turnOn: "Yes, notify me",
  decline: "No, thanks",
  close: "Close",
  label: "Notifications",
  meaning: "For letters, moves and new friends. Never the text.",
  obstacles: {
    "not-installed": "To hear when a friend writes, first put your nara on the home screen.",
    unsupported: "This browser cannot show notifications for this page.",
    denied: "This browser blocks notifications for this page. You can allow them in its settings.",
    "no-server": "Notifications need a connection to a server that supports them.",
  },
  overQuota: "The server cannot add this device right now. Your nara will try again later.",
  notAllowed: "You have not allowed notifications, so they stay off.",
  failed: "This browser could not turn on notifications. Try again in a minute.",
  titles: {
    letter: (friend: string) => `A letter from ${friend}`,
    move: (friend: string) => `${friend} has made a move`,
    accepted: (friend: string) => `${friend} has accepted your invitation`,
  },
  bodies: {
    letter: "Sealed, only you can read it.",
    move: "In your game of rock, paper, scissors.",
    accepted: "You are friends now.",
  },
};
