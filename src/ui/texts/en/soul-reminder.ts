/** The notice that reminds a person to save the soul. */

export const soulReminderTexts = {
  topic: "soul-reminder" as const,
  warning: "If you stay away, the browser may delete your nara.",
  save: "Save its secret key",
  notNow: "Not now",
};
