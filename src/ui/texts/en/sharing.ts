/** Buttons that copy a text, share a nara, or embed it in a website. */

export const sharingTexts = {
  topic: "sharing" as const,
  copy: "Copy",
  copied: "Copied",
  share: "Share",
  linkCopied: "The link was copied.",
  embed: "Embed",
  preview: (name: string) => `Preview of ${name}`,
  copyLine: "Copy this line into any website:",
  sleepsWhileClosed: "While the page of a nara is closed, readers see it asleep.",
  villageLink: "Meet the naras",
  villageLine: <Part>(line: Part) => ["Or show the readers of your website as naras: ", line],
};
