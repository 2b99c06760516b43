/**
 * `/embed.js`, the script that other websites include. It defines the `<nara-embed>` custom
 * element, which shows naras in an iframe (docs/how-to/embedding.md). The element's children, such
 * as an image, are fallback content that stays visible until the iframe is ready.
 *
 * | markup | what it shows |
 * |---|---|
 * | `<nara-embed nara="NAME">` | that nara, or an egg if `nara-key` names another |
 * | `<nara-embed village="NAME">` | the website's current visitors as guest naras. The name defaults to the host name |
 * | `<nara-embed host="NAME">` | the same, around that nara |
 * | only the script | the current visitors, at the position of the script |
 *
 * With `look="bare"`, both kinds have a transparent background instead of a landscape.
 */

import { embedPathOf } from "../../shared/embed-paths.ts";
import { withLanguage } from "../navigation/embedding.ts";
import { cardStyles, createCard } from "./card.ts";
import type { EmbedNews, NaraEmbedElement } from "./embed-types.ts";
import {
  type CardContent,
  embedTextsIn,
  type FromFrame,
  languageForFrame,
  type Theme,
  type ToFrame,
} from "./host-page.ts";

const script = document.currentScript as HTMLScriptElement;
/**
 * The maximum height that the iframe can request, in CSS pixels, so that it cannot cover the
 * embedding page.
 */
const maxHeight = 1000;
const defaultHeight = 240;
/**
 * An iframe that posts no message in this time is reloaded. Each attempt gets a little longer, so that
 * even a slow link succeeds, and a server that is down is asked ever less often.
 */
const timeoutMs = 20_000;

/** The properties of the iframe in which the browser resolves the website's theme. */
const probes = {
  background: "text-decoration-color",
  color: "column-rule-color",
  accent: "text-emphasis-color",
  radius: "border-top-left-radius",
};

/**
 * The element's styles. It fills its column, unless the embedding page sets a size. The iframe
 * overlays the fallback content, so revealing the iframe causes no layout shift.
 *
 * The preferred height is that of a spacer, so that any height from the website wins. For the same
 * reason, the `min-height` with which a snippet may reserve that space is lifted.
 *
 * The iframe's colours are never visible. They resolve the website's theme and its colour scheme
 * (`caret-color`), and their transition fires `transitionend` when either changes.
 */
const styles = `
:host{display:grid;grid-template:minmax(0,1fr)/minmax(0,1fr);width:100%;max-width:100%;text-align:center}
:host([style*="min-height:240px"]),:host([style*="min-height: 240px"]){min-height:0!important}
slot,iframe,i{display:block;grid-area:1/1;max-height:100%}
slot{overflow:clip;overflow-clip-margin:4px;pointer-events:auto}
.cramped::slotted(a){display:block;height:100%;max-width:100%;aspect-ratio:4/3;margin:auto}
iframe{width:100%;height:0;min-height:100%;border:0;border-radius:var(--nara-radius,16px);caret-color:light-dark(#000,#fff);
${probes.background}:var(--nara-background);${probes.color}:var(--nara-color);${probes.accent}:var(--nara-accent);
transition:1ms;transition-property:color,caret-color,${Object.values(probes)}}
:host([look=bare][nara]){pointer-events:none}
${cardStyles}`;

class NaraEmbed extends HTMLElement implements NaraEmbedElement {
  static readonly observedAttributes = ["nara", "nara-key", "village", "host", "look", "lang"];
  readonly #content = document.createElement("slot");
  readonly #spacer = document.createElement("i");
  readonly #frame = document.createElement("iframe");
  /**
   * Inserts the iframe once the element is on the screen. `loading="lazy"` loads it several screens
   * earlier, so the residents' welcome would be over before the reader gets there.
   */
  readonly #lazyLoader = new IntersectionObserver((entries) => {
    if (!entries.at(-1)?.isIntersecting) return;
    this.#lazyLoader.disconnect();
    // The picture of a snippet may be unable to shrink to the element's height by itself.
    const { classList, scrollHeight, clientHeight } = this.#content;
    if (scrollHeight > clientHeight) classList.add("cramped");
    this.#insertFrame();
  });
  readonly #card = createCard(this, (action) => this.#postToFrame(action));
  #profileUrl = "";
  #address: string | undefined;
  #frameOrigin: string | undefined;
  #news = "";
  #hasReceivedMessage = false;
  #retryTimer: number | undefined;
  #retries = 0;

  constructor() {
    super();
    const root = this.attachShadow({ mode: "open" });
    // Use a constructed style sheet, because a strict content security policy blocks `<style>`
    // elements.
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(styles);
    root.adoptedStyleSheets = [sheet];
    for (const event of ["load", "transitionend"]) {
      this.#frame.addEventListener(event, () => this.#postToFrame());
    }
    this.#frame.addEventListener("load", () => this.#reloadIfUnresponsive(timeoutMs / 2));
    // The iframe learns the website's host name from its referrer, whatever the website's policy.
    this.#frame.referrerPolicy = "origin";
    this.#card.show(undefined, "");
    root.append(this.#spacer, this.#content, ...this.#card.elements);
  }

  connectedCallback(): void {
    addEventListener("message", this.#receive);
    this.#load();
  }

  disconnectedCallback(): void {
    removeEventListener("message", this.#receive);
    clearTimeout(this.#retryTimer);
    this.#card.show(undefined, "");
  }

  attributeChangedCallback(): void {
    if (this.isConnected) this.#load();
  }

  #load(): void {
    const nara = this.getAttribute("nara");
    const village = this.getAttribute("village") || location.hostname || "file";
    const key = this.getAttribute("nara-key");
    const host = nara === null && this.getAttribute("host");
    const isBare = this.getAttribute("look") === "bare";
    const query = String(
      new URLSearchParams({
        ...(host && { host }),
        ...(key && { key }),
        ...(isBare && { look: "bare" }),
      }),
    );
    const path =
      (nara === null
        ? `village/${encodeURIComponent(village)}`
        : embedPathOf("frame", { name: nara }).slice(1)) + (query && `?${query}`);
    // Fall back to the document's language, because `closest` does not cross the boundary of a
    // shadow root.
    const tag = this.closest("[lang]")?.getAttribute("lang") ?? document.documentElement.lang;
    const language = languageForFrame(window, tag);
    const { href, origin } = new URL(withLanguage(path, language), script.src);
    if (this.#address === href) return;
    this.#address = href;
    const subject = { name: nara ?? (host || ""), key: key ?? undefined };
    this.#profileUrl = origin + embedPathOf("profile", subject);
    this.#preferHeight(0);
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

  #insertFrame(): void {
    this.#content.after(this.#frame);
    this.#reloadIfUnresponsive(timeoutMs);
  }

  /**
   * Reloads the iframe if it posts no message in time. The `load` event does not prove success,
   * because browsers also fire it for an error page. A stalled download fires no event.
   */
  #reloadIfUnresponsive(delayMs: number): void {
    clearTimeout(this.#retryTimer);
    if (this.#hasReceivedMessage) return;
    this.#retryTimer = window.setTimeout(
      () => {
        if (!this.#frame.isConnected) return;
        // Add a cache-busting parameter, because the browser may have cached a bad response for the
        // previous URL.
        const next = new URL(this.#frame.src);
        next.searchParams.set("try", String(Date.now()));
        this.#retries += 1;
        this.#frame.remove();
        this.#frame.src = next.href;
        this.#insertFrame();
      },
      delayMs * (1 + this.#retries / 2),
    );
  }

  wave(): void {
    this.#postToFrame("wave");
  }

  /** Sets the height that the element has unless the website fixes one. */
  #preferHeight(requested: number): void {
    const hasOwnMinimum = Number.parseFloat(getComputedStyle(this).minHeight) > 0;
    const height = Math.max(hasOwnMinimum ? 0 : defaultHeight, Math.min(requested, maxHeight));
    this.#spacer.style.height = `${height}px`;
  }

  /** Many dark pages declare no colour scheme. Their light text tells a bare embed what is behind it. */
  #inferColorScheme(): void {
    const { color, colorScheme } = getComputedStyle(this);
    // The browser converts the colour, whatever its notation.
    this.#spacer.style.color = `lch(from ${color} l 0 0)`;
    const lightness = Number.parseFloat(getComputedStyle(this.#spacer).color.slice("lch(".length));
    const isDark = this.matches("[look=bare]") && colorScheme === "normal" && lightness > 60;
    for (const { style } of [this.#frame, ...this.#card.elements])
      style.colorScheme = isDark ? "dark" : "";
  }

  #postToFrame(action?: ToFrame["action"]): void {
    this.#inferColorScheme();
    const style = getComputedStyle(this.#frame);
    const theme = Object.fromEntries(
      Object.entries(probes).map(([name, probe]) => [
        name,
        style.getPropertyValue(`--nara-${name}`) && style.getPropertyValue(probe),
      ]),
    ) as Theme;
    const colorScheme = style.caretColor === "rgb(0, 0, 0)" ? "light" : "dark";
    const message: ToFrame = { colorScheme, theme, action };
    this.#frame.contentWindow?.postMessage(message, "*");
  }

  readonly #receive = ({ source, origin, data }: MessageEvent): void => {
    if (source !== this.#frame.contentWindow || origin !== this.#frameOrigin) return;
    this.#hasReceivedMessage = true;
    clearTimeout(this.#retryTimer);
    // Send the colour scheme again. The iframe misses the message sent at its `load` event if it is
    // still downloading a translation at that time.
    this.#postToFrame();
    const { height, news, card } = data as FromFrame;
    this.#preferHeight(height);
    this.#setVisible(true, card);
    if (news === this.#news) return;
    if (this.#news === "") this.dispatchEvent(new Event("ready"));
    this.#news = news;
    this.dispatchEvent(new CustomEvent<EmbedNews>("news", { detail: { text: news } }));
  };

  #setVisible(isFrameVisible: boolean, card?: CardContent): void {
    // Hide the iframe with opacity, because browsers suspend rendering in an iframe with
    // `visibility: hidden`.
    this.#frame.style.opacity = isFrameVisible ? "1" : "0";
    this.#frame.inert = !isFrameVisible || card !== undefined;
    this.#card.show(card, this.#profileUrl);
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
