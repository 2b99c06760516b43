/**
 * Detects whether and how the page can be installed as a progressive web app, and triggers the
 * installation.
 */

import { createEffect, createSignal } from "solid-js";
import { listen } from "../base/scoped.ts";

/**
 * How the app can be installed.
 *
 * | value | meaning |
 * |---|---|
 * | `button` | the page can open the browser's install prompt |
 * | `ios` | the user must install it manually from the browser's menu |
 * | `no` | it is already installed, or the browser does not support installation |
 */
export type InstallMethod = "button" | "ios" | "no";

/** Installs the page as an app. */
export interface Installer {
  /** Returns how the app can currently be installed. */
  way(): InstallMethod;
  /** Opens the browser's install prompt. */
  install(): Promise<void>;
}

/**
 * Chromium's `beforeinstallprompt` event. It fires soon after the page has loaded, and must be
 * retained to open the prompt later.
 */
interface InstallPrompt extends Event {
  prompt(): Promise<unknown>;
}

export const createInstaller = (page: Window): Installer => {
  const [prompt, setPrompt] = createSignal<InstallPrompt>();
  const [isInstalled, setInstalled] = createSignal(isStandalone(page));
  listen(page, "beforeinstallprompt", (event: InstallPrompt) => {
    event.preventDefault();
    setPrompt(event);
  });
  listen(page, "appinstalled", () => setInstalled(true));
  createEffect(() => {
    if (!isInstalled()) return;
    page.navigator.storage?.persist?.().catch(() => {
      // Without persistent storage, the browser may evict the soul. The recovery cookie then
      // restores the soul.
    });
  });
  return {
    way(): InstallMethod {
      if (isInstalled()) return "no";
      if (prompt() !== undefined) return "button";
      return isIos(page) ? "ios" : "no";
    },
    async install(): Promise<void> {
      await prompt()?.prompt();
      // The event's `prompt()` can be called only once.
      setPrompt(undefined);
    },
  };
};

/**
 * Returns whether the page runs as an installed app on iOS, or in a Mac's Dock. Such an app does not
 * share Safari's storage, so the user may already have a nara in Safari.
 */
export const isInstalledWebKitApp = (page: Window): boolean =>
  isAppleWebKit(page) && isStandalone(page);

/**
 * Returns whether the page is open in the built-in browser of a native app, such as Instagram. The
 * user agent of such a browser contains `wv` (Android) or the native app's name, or lacks `Safari`
 * (iOS).
 *
 * The installed PWA on iOS is a false positive, because it also lacks `Safari`. Exclude it with
 * `isInstalledWebKitApp`.
 */
export const isInAppBrowser = (userAgent: string): boolean =>
  /; wv\)|FBAN|FB_IAB|Instagram|musical_ly|Bytedance|Snapchat|LinkedInApp|MicroMessenger| Line\/|\(iP(?!.*Safari)/.test(
    userAgent,
  );

/** In an installed app on iOS, the media query can be false (WebKit bug 264218). */
const isStandalone = (page: Window): boolean =>
  ("standalone" in page.navigator && page.navigator.standalone === true) ||
  page.matchMedia("(display-mode: standalone)").matches;

/** Only browsers on iOS, and Safari on a Mac, define `navigator.standalone`. */
const isAppleWebKit = (page: Window): boolean => "standalone" in page.navigator;

/** An iPad has the user agent of a Mac, but a Mac has no touch screen. */
const isIos = (page: Window): boolean => isAppleWebKit(page) && page.navigator.maxTouchPoints > 0;
