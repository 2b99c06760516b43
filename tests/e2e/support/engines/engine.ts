import { existsSync } from "node:fs";

/** The browser operations that the cross-engine tests need. Each engine has its own driver. */
export interface Engine {
  /**
   * Opens each tab in its own window, so that all tabs are visible pages, as in Playwright.
   * @param screen defaults to `laptop`
   */
  openTab(url: string, screen?: ScreenSettings): Promise<Tab>;
  /** Closes the browser and deletes its profile. */
  close(): Promise<void>;
}

/** The value of `prefers-reduced-motion`. */
export type MotionPreference = "reduce" | "no-preference";

/** The size of the viewport, and the default font size in the browser's settings, in CSS pixels. */
export interface ScreenSettings {
  readonly width: number;
  readonly height: number;
  readonly fontSize: number;
}

export const laptop: ScreenSettings = { width: 1280, height: 800, fontSize: 16 };
export const phone: ScreenSettings = { width: 320, height: 640, fontSize: 16 };

/** An expression for the iframe element of the page's `<nara-embed>`. */
export const embedFrame = `document.querySelector("nara-embed").shadowRoot.querySelector("iframe")`;

/** A tab or an iframe. */
export interface BrowsingContext {
  /**
   * Evaluates a JavaScript expression. The value must be JSON-serialisable, or a promise of such a
   * value.
   */
  evaluate(expression: string): Promise<unknown>;
}

export interface Tab extends BrowsingContext {
  /** The iframe of the page's `<nara-embed>`. Evaluation fails while there is none. */
  readonly embed: BrowsingContext;
  /** May resolve before the page sees the change. In Firefox, all tabs share the font size. */
  setScreen(screen: ScreenSettings): Promise<void>;
  /** Returns a PNG image of the viewport. */
  screenshot(): Promise<Buffer>;
  reload(): Promise<void>;
  close(): Promise<void>;
}

/**
 * Returns `path` if the program exists.
 * @throws if it is missing, because a skipped engine must never look like a passed test.
 */
export function requireProgram(path: string, debianPackage: string): string {
  if (!existsSync(path)) {
    throw new Error(
      `${path} is missing. On Debian, install it with: apt-get install ${debianPackage}`,
    );
  }
  return path;
}
