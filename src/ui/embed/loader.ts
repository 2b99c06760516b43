/**
 * `/embed.js`, the script that other websites include. It defines the `<nara-embed>` custom
 * element, which shows naras in an iframe (docs/how-to/embedding.md). The element's children, such
 * as an image, are fallback content that stays visible until the iframe is ready.
 *
 * | markup | what it shows |
 * |---|---|
 * | `<nara-embed nara="NAME">` | that nara, or an egg if `nara-key` names another |
 * | `<nara-embed village="NAME">` | the website's current visitors as guest naras. The name defaults to the host name |
 * | only the script | the current visitors, at the position of the script |
 */

import { embedPathOf } from "../../shared/embed-paths.ts";
import { withLanguage } from "../navigation/embedding.ts";
import type { EmbedNews, NaraEmbedElement } from "./embed-types.ts";
import { embedTextsIn, type FromFrame, languageForFrame, type ToFrame } from "./host-page.ts";

const script = document.currentScript as HTMLScriptElement;
/**
 * The maximum height that the iframe can request, in CSS pixels, so that it cannot cover the
 * embedding page.
 */
const maxHeight = 1000;
/**
 * If the iframe posts no message within this time after loading, it is reloaded. The timeout
 * doubles with each attempt.
 */
const initialTimeoutMs = 10_000;

/**
 * The element's styles. It fills its column, unless the embedding page sets a size. The iframe
 * overlays the fallback content, so revealing the iframe causes no layout shift.
 *
 * The iframe's `color` is never visible, and serves to detect the embedding page's colour scheme:
 * `light-dark()` resolves to black or white, and the transition fires `transitionend` when the
 * scheme changes.
 */
const styles = `
:host { display: grid; width: 100%; max-width: 100%; min-height: 240px; text-align: center }
slot, iframe { display: block; grid-area: 1 / 1; min-width: 0 }
iframe { width: 100%; height: 100%; border: 0; border-radius: 16px; color: light-dark(#000, #fff); transition: color 1ms }
`;

class NaraEmbed extends HTMLElement implements NaraEmbedElement {
  static readonly observedAttributes = ["nara", "nara-key", "village", "lang"];
  readonly #content = document.createElement("slot");
  readonly #frame = document.createElement("iframe");
  /**
   * Inserts the iframe once the element is on the screen. `loading="lazy"` loads it several screens
   * earlier, so the residents' welcome would be over before the reader gets there.
   */
  readonly #lazyLoader = new IntersectionObserver((entries) => {
    if (!entries.at(-1)?.isIntersecting) return;
    this.#lazyLoader.disconnect();
    this.#content.after(this.#frame);
  });
  #address: string | undefined;
  #frameOrigin: string | undefined;
  #news = "";
  #timeoutMs = initialTimeoutMs;
  #hasReceivedMessage = false;
  #retryTimer: number | undefined;

  constructor() {
    super();
    const root = this.attachShadow({ mode: "open" });
    // Use a constructed style sheet, because a strict content security policy blocks `<style>`
    // elements.
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(styles);
    root.adoptedStyleSheets = [sheet];
    for (const event of ["load", "transitionend"]) {
      this.#frame.addEventListener(event, () => this.#postToFrame(false));
    }
    this.#frame.addEventListener("load", () => this.#reloadIfUnresponsive());
    root.append(this.#content);
  }

  connectedCallback(): void {
    addEventListener("message", this.#receive);
    this.#load();
  }

  disconnectedCallback(): void {
    removeEventListener("message", this.#receive);
    clearTimeout(this.#retryTimer);
  }

  attributeChangedCallback(): void {
    if (this.isConnected) this.#load();
  }

  #load(): void {
    const nara = this.getAttribute("nara");
    const village = this.getAttribute("village") || location.hostname || "file";
    const path =
      nara === null
        ? `village/${encodeURIComponent(village)}`
        : embedPathOf("frame", {
            name: nara,
            key: this.getAttribute("nara-key") ?? undefined,
          }).slice(1);
    // Fall back to the document's language, because `closest` does not cross the boundary of a
    // shadow root.
    const tag = this.closest("[lang]")?.getAttribute("lang") ?? document.documentElement.lang;
    const language = languageForFrame(window, tag);
    const { href, origin } = new URL(withLanguage(path, language), script.src);
    if (this.#address === href) return;
    this.#address = href;
    this.#setVisible(false);
    this.#lazyLoader.disconnect();
    this.#frame.remove();
    this.#news = "";
    this.#hasReceivedMessage = false;
    if (nara === "") return;
    this.#frame.title = nara ?? embedTextsIn[language].villageTitle;
    // A village embed runs a nara for the visitor, which needs storage and a worker, and therefore
    // `allow-same-origin`. The embed of a single nara needs neither, so it gets an opaque origin.
    this.#frameOrigin = nara === null ? origin : "null";
    this.#frame.setAttribute(
      "sandbox",
      `allow-scripts allow-popups allow-popups-to-escape-sandbox${nara === null ? " allow-same-origin" : ""}`,
    );
    this.#frame.src = href;
    this.#lazyLoader.observe(this);
  }

  /**
   * Reloads the iframe if it posts no message in time. The `load` event does not prove success,
   * because browsers also fire it for an error page.
   */
  #reloadIfUnresponsive(): void {
    clearTimeout(this.#retryTimer);
    this.#retryTimer = window.setTimeout(() => {
      if (this.#hasReceivedMessage || !this.#frame.isConnected) return;
      this.#timeoutMs *= 2;
      // Add a cache-busting parameter, because the browser may have cached a bad response for the
      // previous URL.
      const next = new URL(this.#frame.src);
      next.searchParams.set("try", String(Date.now()));
      this.#frame.remove();
      this.#frame.src = next.href;
      this.#content.after(this.#frame);
    }, this.#timeoutMs);
  }

  wave(): void {
    this.#postToFrame(true);
  }

  #postToFrame(isWaving: boolean): void {
    const { color } = getComputedStyle(this.#frame);
    const colorScheme = color === "rgb(0, 0, 0)" ? "light" : "dark";
    const message: ToFrame = { colorScheme, isWaving };
    this.#frame.contentWindow?.postMessage(message, "*");
  }

  readonly #receive = ({ source, origin, data }: MessageEvent): void => {
    if (source !== this.#frame.contentWindow || origin !== this.#frameOrigin) return;
    this.#hasReceivedMessage = true;
    // Send the colour scheme again. The iframe misses the message sent at its `load` event if it is
    // still downloading a translation at that time.
    this.#postToFrame(false);
    const { height, news } = data as FromFrame;
    this.#frame.style.minHeight = `${Math.min(height, maxHeight)}px`;
    this.#setVisible(true);
    if (news === this.#news) return;
    if (this.#news === "") this.dispatchEvent(new Event("ready"));
    this.#news = news;
    this.dispatchEvent(new CustomEvent<EmbedNews>("news", { detail: { text: news } }));
  };

  #setVisible(isFrameVisible: boolean): void {
    // Hide the iframe with opacity, because browsers suspend rendering in an iframe with
    // `visibility: hidden`.
    this.#frame.style.opacity = isFrameVisible ? "1" : "0";
    this.#frame.inert = !isFrameVisible;
    this.#content.style.visibility = isFrameVisible ? "hidden" : "visible";
  }
}

if (customElements.get("nara-embed") === undefined) customElements.define("nara-embed", NaraEmbed);

/**
 * If the page includes the script but no `<nara-embed>`, inserts a village embed at the position of
 * the script.
 */
const insertDefaultElement = (): void => {
  if (document.querySelector("nara-embed") === null && document.body.contains(script))
    script.after(document.createElement("nara-embed"));
};
const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
// Wait for `DOMContentLoaded`, because the website's scripts may add an element until then.
const isPageComplete = navigation === undefined || navigation.domContentLoadedEventEnd > 0;
if (isPageComplete) insertDefaultElement();
else addEventListener("DOMContentLoaded", insertDefaultElement);
