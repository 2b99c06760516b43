/** The lines of HTML that show naras on any website (docs/how-to/embedding.md). */
import type { Language } from "../../locales/languages.ts";
import { addressOf } from "../../shared/addresses.ts";
import { escapeHtml } from "../../shared/escape-html.ts";

/** The page that shows the nara in a frame. */
export const addressOfFrame = (name: string): string => `/embed/${encodeURIComponent(name)}`;

/** Browsers do not send what stands behind `#`, so all languages share one answer of the server. */
export const withLanguage = (address: string, language: Language): string =>
  `${address}#${language}`;

/**
 * @param name any text, because it comes from the address.
 * @param origin of the server.
 */
export const embedLine = (name: string, origin: string): string => {
  const subject = encodeURIComponent(name);
  const text = escapeHtml(name);
  return [
    `<nara-embed nara="${text}"><a href="${origin}${addressOf("nara", name)}">`,
    `<img src="${origin}/card/${subject}.png" width="320" height="240" style="max-width:100%;height:auto;vertical-align:bottom" alt="${text}"></a></nara-embed>`,
    scriptOf(origin),
  ].join("");
};

/**
 * Shows the readers of the website. The style keeps their place until the script has loaded, and the link stays
 * if it cannot load.
 */
export const villageLine = (origin: string, linkText: string): string =>
  `<nara-embed style="display:grid;min-height:240px"><a href="${origin}/">${escapeHtml(linkText)}</a></nara-embed>${scriptOf(origin)}`;

const scriptOf = (origin: string): string => `<script src="${origin}/embed.js" async></script>`;
