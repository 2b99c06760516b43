/**
 * Texts for push notifications and their settings. The service worker bundles this file in every
 * language.
 */
import type { ShownName } from "../../shared/display-name.ts";

export const notifications = {
  offer: "Want to know when a friend writes?",
  turnOn: "Yes, notify me",
  decline: "No thanks",
  close: "Close",
  label: "Notifications",
  meaning: "For letters, games and new friends. Letters are never previewed.",
  obstacles: {
    "not-installed": "To get notifications, add your nara to your home screen first.",
    unsupported: "This browser doesn't support notifications.",
    denied: "Notifications are blocked. You can allow them in your browser settings.",
    "not-offered": "This site doesn't offer notifications.",
    "no-server": "Notifications aren't available right now.",
  },
  errors: {
    quota: "The server has no space to add this device. We'll try again later.",
    unusable: "The server can't reach this browser. Try turning notifications off and on again.",
  },
  notAllowed: "Notifications weren't allowed, so they're still off.",
  failed: "Couldn't turn on notifications. Try again in a minute.",
  /** For a push that cannot be understood, or whose sender is blocked. */
  general: "Open your nara to check for news",
  titles: {
    letter: (friend: ShownName) => `A letter from ${friend}`,
    move: (friend: ShownName) => `${friend} made a move`,
    accepted: (friend: ShownName) => `${friend} accepted your invitation`,
    pinned: () => "A postcard was pinned in your village",
  },
  bodies: {
    letter: "Tap to open it.",
    move: "Rock, paper, scissors…",
    accepted: "You're friends now.",
    pinned: "Tap to read it.",
  },
};
