/**
 * Embedding naras in other websites: the HTML snippets, and the client for the server-sent events
 * that report the state of an embedded nara (docs/how-to/embedding.md).
 */

import type { EmbeddedNara } from "../../app/view/view.ts";
import type { Language } from "../../locales/languages.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import { type EmbedSubject, embedPathOf } from "../../shared/embed-paths.ts";
import { escapeHtml } from "../../shared/escape-html.ts";

/**
 * Appends the language as a URL fragment. Fragments are not sent to the server, so all languages
 * share one cached response.
 */
export const withLanguage = (address: string, language: Language): string =>
  `${address}#${language}`;

/** Reserves the element's space until the script has loaded, which prevents a layout shift. */
const placeholderStyle = "display:grid;min-height:240px;text-align:center";

/**
 * Returns the HTML snippet that embeds one nara. Browsers load the small SVG as its fallback, and
 * feed readers that lack `<picture>` load the PNG.
 *
 * @param nara its name is untrusted, because it may come from the URL. It is escaped here
 * @param origin the origin of the server
 * @param label the text alternative of the picture
 */
export const naraSnippet = (nara: EmbedSubject, origin: string, label = nara.name): string => {
  const key = nara.key ? ` nara-key="${escapeHtml(nara.key)}"` : "";
  return [
    `<nara-embed nara="${escapeHtml(nara.name)}"${key} style="${placeholderStyle}"><a href="${origin}${embedPathOf("profile", nara)}">`,
    `<picture><source type="image/svg+xml" srcset="${origin}${embedPathOf("svg", nara)}">`,
    `<img src="${origin}${embedPathOf("png", nara)}" width="320" height="240" style="max-width:100%;height:auto;vertical-align:bottom" alt="${escapeHtml(label)}"></picture></a></nara-embed>`,
    scriptOf(origin),
  ].join("");
};

/**
 * Returns the HTML snippet that embeds a website's village, in which each visitor of the website
 * appears as a nara. The link is the fallback if the script fails.
 */
export const villageSnippet = (origin: string, linkText: string): string =>
  `<nara-embed style="${placeholderStyle}"><a href="${origin}/">${escapeHtml(linkText)}</a></nara-embed>${scriptOf(origin)}`;

const scriptOf = (origin: string): string => `<script src="${origin}/embed.js" async></script>`;

/**
 * Minimum delay before reconnecting. Jitter is added, so that not all clients reconnect at once.
 */
const minRetryDelayMs = 5000;

/**
 * Subscribes to the server-sent events about one nara (src/server/web/embed-routes.ts), and
 * reconnects after errors. Returns a function that unsubscribes.
 *
 * @param onState called with the nara's state and the server's time. The state is null if no
 *   resident of the server has met the nara
 * @param onLost called when reconnecting has failed
 */
export function subscribeToNara(
  subject: EmbedSubject,
  onState: (nara: EmbeddedNara | null, nowMs: number) => void,
  onLost: () => void = () => {},
): Cancel {
  let stream: EventSource;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let serverMs: number | undefined;
  let errors = 0;
  const open = (): void => {
    stream = new EventSource(embedPathOf("news", subject));
    stream.addEventListener("open", () => {
      errors = 0;
    });
    stream.addEventListener("time", ({ data }) => {
      serverMs = Number(data);
    });
    stream.addEventListener("message", ({ data }) =>
      onState(JSON.parse(data), serverMs ?? Date.now()),
    );
    stream.addEventListener("error", () => {
      // The first error also fires when a stream ends normally, so only a second one in a row means
      // that the connection is lost.
      errors += 1;
      if (errors > 1) onLost();
      // `EventSource` reconnects automatically, except after an HTTP error status such as a proxy's
      // 502.
      if (stream.readyState !== EventSource.CLOSED) return;
      timer = setTimeout(open, minRetryDelayMs * (1 + Math.random()));
    });
  };
  open();
  return () => {
    clearTimeout(timer);
    stream.close();
  };
}
