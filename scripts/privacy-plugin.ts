/** Publishes the privacy document with the page, so that Help can link to it on every host. */
import { readFileSync } from "node:fs";
import { marked } from "marked";
import type { Plugin } from "vite";
import { withBuildMarker } from "../src/shared/build-marker.ts";
import { privacyFile } from "../src/shared/privacy-file.ts";

/** The server's policy allows style attributes, but no style elements. */
const bodyStyle =
  "max-width: 46em; margin: auto; padding: 1em; font: 1rem/1.5 system-ui, sans-serif; overflow-wrap: break-word";
const cellStyle = "padding: 0.4em; border-top: 1px solid #8886; vertical-align: top";

export const writePrivacyPage = (buildId: number): Plugin => ({
  name: "privacy-page",
  applyToEnvironment: ({ name }) => name === "client",
  generateBundle() {
    const content = marked
      .parse(readFileSync("docs/reference/privacy.md", "utf8"))
      // The other documents are not published with the page.
      .replace(/<a href="(?!https:)[^"]*">(.*?)<\/a>/gs, "$1")
      .replaceAll("<td>", `<td style="${cellStyle}">`);
    const html = `<!doctype html><html lang="en"><meta charset="utf-8"><title>Privacy · nara</title>
<meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
<body style="${bodyStyle}"><main>${content}</main></body></html>\n`;
    this.emitFile({ type: "asset", fileName: privacyFile, source: withBuildMarker(html, buildId) });
  },
});
