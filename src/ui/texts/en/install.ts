/** How the page is installed as an app. */

export const installTexts = {
  topic: "install" as const,
  offer: "Put your nara on the home screen?",
  install: "Install",
  decline: "No, thanks",
  /** @param label marks the name of a page or a button */
  howToOnIos: <Part>(label: (text: string) => Part) => [
    "To put your nara on the home screen, tap Share, then “Add to Home Screen”. The new app asks for a code: copy it here from ",
    label("Me"),
    ", ",
    label("Devices"),
    ", ",
    label("Move to another device"),
    ".",
  ],
};
