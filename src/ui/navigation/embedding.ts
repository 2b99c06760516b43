/**
 * Embedding naras in other websites: the HTML snippets, and the client for the server-sent events
 * that report the state of an embedded nara (docs/how-to/embedding.md).
 */

import type { EmbeddedNara } from "../../app/view/view.ts";
import type { Language } from "../../locales/languages.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import { createWatchdog, type Watchdog } from "../../nara/base/watchdog.ts";
import { type EmbedSubject, embedPathOf } from "../../shared/embed-paths.ts";
import { escapeHtml } from "../../shared/escape-html.ts";
import { timers } from "../../shared/watched-fetch.ts";

/**
 * Appends the language as a URL fragment. Fragments are not sent to the server, so all languages
 * share one cached response.
 */
export const withLanguage = (address: string, language: Language): string =>
  `${address}#${language}`;

/** How an embed is drawn. `corner` is bare, and stays in a corner of the window. */
export type EmbedLook = "landscape" | "bare" | "corner";

/**
 * The inline styles reserve the element's space until the script has loaded, which prevents a layout
 * shift. Unlike a `min-height`, the row gives way to a height that the website sets.
 */
const columnStyle = "display:grid;grid-auto-rows:minmax(0,240px);text-align:center";
const bareStyle = "display:grid;width:120px;height:120px";
const styleOf: Readonly<Record<EmbedLook, string>> = {
  landscape: columnStyle,
  bare: bareStyle,
  corner: `${bareStyle};position:fixed;right:8px;bottom:8px;z-index:100`,
};
const pictureStyle = "max-width:100%;max-height:100%;object-fit:contain;vertical-align:bottom";

const attributesOf = (attributes: Readonly<Record<string, string | undefined>>): string =>
  Object.entries(attributes)
    .map(([name, value]) => (value ? ` ${name}="${escapeHtml(value)}"` : ""))
    .join("");

/**
 * Returns the HTML snippet that embeds one nara, with its picture as the fallback. For a landscape,
 * browsers load the small SVG, and feed readers that lack `<picture>` load the PNG.
 *
 * @param nara its name is untrusted, because it may come from the URL. It is escaped here
 * @param origin the origin of the server
 * @param label the text alternative of the picture
 */
export function naraSnippet(
  nara: EmbedSubject,
  origin: string,
  label = nara.name,
  look: EmbedLook = "landscape",
): string {
  const bare = look === "landscape" ? undefined : "bare";
  const svg = origin + embedPathOf("svg", { ...nara, look: bare });
  const image = (src: string, width: string, height: string): string =>
    `<img${attributesOf({ src, width, height, style: pictureStyle, alt: label })}>`;
  const picture = bare
    ? image(svg, "120", "120")
    : `<picture><source type="image/svg+xml" srcset="${svg}">${image(origin + embedPathOf("png", nara), "320", "240")}</picture>`;
  const attributes = { nara: nara.name, "nara-key": nara.key, look: bare, style: styleOf[look] };
  return `<nara-embed${attributesOf(attributes)}><a href="${origin}${embedPathOf("profile", nara)}">${picture}</a></nara-embed>${scriptOf(origin)}`;
}

/**
 * Returns the HTML snippet that embeds a website's village, in which each visitor of the website
 * appears as a nara. The link is the fallback if the script fails.
 */
export function villageSnippet(
  origin: string,
  linkText: string,
  host?: EmbedSubject,
  look: EmbedLook = "landscape",
): string {
  const bare = look === "landscape" ? undefined : "bare";
  const attributes = { host: host?.name, "nara-key": host?.key, look: bare, style: columnStyle };
  const path = host ? embedPathOf("profile", host) : "/";
  return `<nara-embed${attributesOf(attributes)}><a href="${origin}${path}">${escapeHtml(linkText)}</a></nara-embed>${scriptOf(origin)}`;
}

/** Returns a badge that links to the nara's profile. Its width depends on the name and the clout. */
export function badgeSnippets(nara: EmbedSubject, origin: string, label: string) {
  const urlOf = (part: "badge" | "profile"): string =>
    origin + embedPathOf(part, nara).replaceAll("(", "%28").replaceAll(")", "%29");
  return {
    markdown: `[![${label.replace(/[\\[\]<>*_`&]/g, "\\$&")}](${urlOf("badge")})](${urlOf("profile")})`,
    html: `<a href="${urlOf("profile")}"><img${attributesOf({ src: urlOf("badge"), height: "20", alt: label })}></a>`,
  };
}

const scriptOf = (origin: string): string => `<script src="${origin}/embed.js" async></script>`;

/**
 * Minimum delay before reconnecting. Jitter is added, so that not all clients reconnect at once.
 */
const minRetryDelayMs = 3000;

/**
 * Subscribes to the server-sent events about one nara (src/server/web/embed-routes.ts), and
 * reconnects after errors and stalls. Returns a function that unsubscribes.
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
  let watchdog: Watchdog;
  let cancelRetry: Cancel | undefined;
  let serverMs: number | undefined;
  let errors = 0;
  const close = (): void => {
    cancelRetry?.();
    watchdog.stop();
    stream.close();
  };
  const reopenAfter = (delayMs: number): void => {
    close();
    // The first error also fires when a stream ends normally, so only a second one in a row means
    // that the connection is lost.
    errors += 1;
    if (errors > 1) onLost();
    cancelRetry = timers.after(delayMs, open);
  };
  const open = (): void => {
    stream = new EventSource(embedPathOf("news", subject));
    watchdog = createWatchdog({ clock: timers, onStalled: () => reopenAfter(0) });
    watchdog.expect();
    stream.addEventListener("time", ({ data }) => {
      watchdog.feed();
      errors = 0;
      serverMs = Number(data);
    });
    stream.addEventListener("message", ({ data }) =>
      onState(JSON.parse(data), serverMs ?? Date.now()),
    );
    stream.addEventListener("error", () => reopenAfter(minRetryDelayMs * (1 + Math.random())));
  };
  open();
  return close;
}

/** Like `subscribeToNara`, but only for the first state. */
export function lookUpNara(
  subject: EmbedSubject,
  onState: (nara: EmbeddedNara | null) => void,
  onLost?: () => void,
): Cancel {
  const receive = (nara: EmbeddedNara | null): void => {
    stop();
    onState(nara);
  };
  const stop = subscribeToNara(subject, receive, onLost);
  return stop;
}
