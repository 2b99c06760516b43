/**
 * Naras on other websites: the HTML snippets that embed them, and the stream of their news
 * (docs/how-to/embedding.md).
 */
import type { Language } from "../../locales/languages.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import type { EmbeddedNara } from "../../nara/view/view.ts";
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

/** Shortest pause after an error. A random time is added, so that not all readers reconnect at once. */
const minPauseMs = 5000;

/**
 * Follows what the server knows about one nara (`src/server/web/embed-routes.ts`).
 *
 * @param onNews gets null while no resident has met the nara, and the time of the server.
 */
export function followNews(
  frameAddress: string,
  onNews: (nara: EmbeddedNara | null, nowMs: number) => void,
  onLost: () => void = () => {},
): Cancel {
  let news: EventSource;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let serverMs: number | undefined;
  let errors = 0;
  const open = (): void => {
    news = new EventSource(`${frameAddress}/news`);
    news.addEventListener("open", () => {
      errors = 0;
    });
    news.addEventListener("time", ({ data }) => {
      serverMs = Number(data);
    });
    news.addEventListener("message", ({ data }) =>
      onNews(JSON.parse(data), serverMs ?? Date.now()),
    );
    news.addEventListener("error", () => {
      // One error is only the end of a stream.
      errors += 1;
      if (errors > 1) onLost();
      // Browsers reconnect by themselves, but not after an error status such as the 502 of a proxy.
      if (news.readyState !== EventSource.CLOSED) return;
      timer = setTimeout(open, minPauseMs * (1 + Math.random()));
    });
  };
  open();
  return () => {
    clearTimeout(timer);
    news.close();
  };
}
