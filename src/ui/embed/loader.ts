/**
 * `/embed.js`, which runs in the pages of other websites. It defines `<nara-embed>`, which shows naras in a
 * frame (docs/how-to/embedding.md). Everything inside the element, such as a picture, stays visible until the frame
 * shows them.
 *
 * | element | what the frame shows |
 * |---|---|
 * | `<nara-embed nara="NAME">` | that nara |
 * | `<nara-embed village="NAME">` | the readers of this website, as naras. Without a name, it is that of the website |
 * | `<nara-embed count>` | how many they are |
 * | none, only the script | the readers, at the place of the script |
 */

import { withLanguage } from "../base/embedding.ts";
import type { EmbedNews, NaraEmbedElement } from "./embed-element.ts";
import { embedTextsIn, type FromFrame, languageForFrame, type ToFrame } from "./host-page.ts";

const script = document.currentScript as HTMLScriptElement;
/** CSS pixels. The frame cannot cover more of the host page. */
const maxHeight = 1000;
/** A frame that says nothing for this time has failed, and is loaded again. The time doubles. */
const firstPatienceMs = 10_000;

/**
 * The host page can change the size. The frame covers the other content, so that nothing moves. Its
 * colour is not visible. It shows whether the host page is dark, and the transition causes an event
 * when this changes.
 */
const styles = `
:host { display: inline-grid; width: 320px; max-width: 100%; min-height: 240px; vertical-align: bottom }
:host([count]) { display: inline-block; position: relative; width: auto; min-width: 7em; min-height: 0; vertical-align: baseline }
slot, iframe { display: block; grid-area: 1 / 1; min-width: 0 }
iframe { width: 100%; height: 100%; border: 0; border-radius: 16px; color: light-dark(#000, #fff); transition: color 1ms }
:host([count]) slot { display: inline }
:host([count]) iframe { position: absolute; inset: 0 auto auto 0; width: 1px; height: 1px }
`;

class NaraEmbed extends HTMLElement implements NaraEmbedElement {
  static readonly observedAttributes = ["nara", "village", "count", "lang"];
  readonly #content = document.createElement("slot");
  readonly #frame = document.createElement("iframe");
  #address = "";
  #frameOrigin = "";
  #news = "";
  #patienceMs = firstPatienceMs;
  #hasHeardFrame = false;
  #nextAttempt: number | undefined;

  constructor() {
    super();
    const root = this.attachShadow({ mode: "open" });
    // A strict content security policy forbids style elements, but not this.
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(styles);
    root.adoptedStyleSheets = [sheet];
    this.#frame.loading = "lazy";
    for (const event of ["load", "transitionend"]) {
      this.#frame.addEventListener(event, () => this.#tellFrame(false));
    }
    this.#frame.addEventListener("load", () => this.#loadAgainIfSilent());
    root.append(this.#content);
  }

  connectedCallback(): void {
    addEventListener("message", this.#receive);
    this.#load();
  }

  disconnectedCallback(): void {
    removeEventListener("message", this.#receive);
    clearTimeout(this.#nextAttempt);
  }

  attributeChangedCallback(): void {
    if (this.isConnected) this.#load();
  }

  #load(): void {
    const nara = this.getAttribute("nara");
    const village = this.getAttribute("village") || location.hostname || "file";
    const path =
      nara === null
        ? `village/${encodeURIComponent(village)}${this.hasAttribute("count") ? "?count" : ""}`
        : `embed/${encodeURIComponent(nara)}`;
    // Inside a shadow root, `closest` does not reach the document.
    const tag = this.closest("[lang]")?.getAttribute("lang") ?? document.documentElement.lang;
    const language = languageForFrame(window, tag);
    const { href, origin } = new URL(withLanguage(path, language), script.src);
    if (this.#address === href) return;
    this.#setVisible(false);
    this.#content.name = "";
    this.#frame.remove();
    this.#news = "";
    this.#hasHeardFrame = false;
    if (nara === "") return;
    this.#frame.title = nara ?? embedTextsIn[language].villageTitle;
    // A guest needs storage and a worker. The frame of another nara has no origin, so it has neither.
    this.#frameOrigin = nara === null ? origin : "null";
    this.#frame.setAttribute(
      "sandbox",
      `allow-scripts allow-popups allow-popups-to-escape-sandbox${nara === null ? " allow-same-origin" : ""}`,
    );
    this.#address = href;
    this.#frame.src = href;
    this.#content.after(this.#frame);
  }

  /** Browsers also report `load` for an error page. */
  #loadAgainIfSilent(): void {
    clearTimeout(this.#nextAttempt);
    this.#nextAttempt = window.setTimeout(() => {
      if (this.#hasHeardFrame || !this.#frame.isConnected) return;
      this.#patienceMs *= 2;
      // The browser's cache may keep a wrong answer for the last address.
      const next = new URL(this.#address);
      next.searchParams.set("try", String(Date.now()));
      this.#frame.remove();
      this.#frame.src = next.href;
      this.#content.after(this.#frame);
    }, this.#patienceMs);
  }

  wave(): void {
    this.#tellFrame(true);
  }

  #tellFrame(isWaving: boolean): void {
    const { color } = getComputedStyle(this.#frame);
    const colorScheme = color === "rgb(0, 0, 0)" ? "light" : "dark";
    const message: ToFrame = { colorScheme, isWaving };
    this.#frame.contentWindow?.postMessage(message, "*");
  }

  readonly #receive = ({ source, origin, data }: MessageEvent): void => {
    if (source !== this.#frame.contentWindow || origin !== this.#frameOrigin) return;
    this.#hasHeardFrame = true;
    // A frame that loads a translation does not listen yet at its `load` event.
    this.#tellFrame(false);
    const { height, news } = data as FromFrame;
    if (this.hasAttribute("count")) this.#showText(news);
    else {
      this.#frame.style.minHeight = `${Math.min(height, maxHeight)}px`;
      this.#setVisible(true);
    }
    if (news === this.#news) return;
    if (this.#news === "") this.dispatchEvent(new Event("ready"));
    this.#news = news;
    this.dispatchEvent(new CustomEvent<EmbedNews>("news", { detail: { text: news } }));
  };

  /** Shows the text in the font of the website. With a name, the slot shows its own text, not that of the website. */
  #showText(text: string): void {
    if (text === "") return;
    this.#content.name = "text";
    this.#content.textContent = text;
  }

  #setVisible(isFrameVisible: boolean): void {
    // Browsers do not draw frames with `visibility: hidden`.
    this.#frame.style.opacity = isFrameVisible ? "1" : "0";
    this.#frame.inert = !isFrameVisible;
    this.#content.style.visibility = isFrameVisible ? "hidden" : "visible";
  }
}

if (customElements.get("nara-embed") === undefined) customElements.define("nara-embed", NaraEmbed);

/** The script alone shows the readers of the website at its own place. */
const replaceMissingElement = (): void => {
  if (document.querySelector("nara-embed") === null && document.body.contains(script))
    script.after(document.createElement("nara-embed"));
};
const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
// Until then, the scripts of the website may still add an element.
const isPageComplete = navigation === undefined || navigation.domContentLoadedEventEnd > 0;
if (isPageComplete) replaceMissingElement();
else addEventListener("DOMContentLoaded", replaceMissingElement);
