/** The frame of the settings, and the tab with the badges. */

export const settingsTexts = {
  topic: "settings" as const,
  title: "Settings",
  tabs: {
    soul: "Backup",
    name: "Name",
    devices: "Devices",
    flair: "Badges",
    manners: "Behaviour",
    connection: "Connection",
    memory: "Memory",
  },
  cannotInstall:
    "Your browser cannot install this page as an app, because its address does not begin with https. Ask the operator of this server for such an address.",
  saved: "Saved.",
  aboutBadges: <Part>(strong: (words: string) => Part) => [
    "All neighbours see the ",
    strong("badges"),
    " of your nara. They change by themselves.",
  ],
  noBadges: "It has no badges yet.",
};
