/**
 * Texts shown in another app's built-in browser. This module is loaded on demand, so index.ts does
 * not export it.
 */
export const inAppBrowser = {
  title: "Open this in your browser",
  reason:
    "You're about to get a nara, a little creature that lives in your browser. If it's born inside this app, it'll be hard to find again.",
  open: "Open in browser",
  otherWays: "If that doesn't work, use this app's ⋯ menu, or copy the link into your browser.",
  link: "Link to this page",
  copy: "Copy",
  copied: "Copied",
  continueHere: "Continue here anyway",
};
