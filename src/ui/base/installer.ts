/** Whether and how this page can be installed as an app, in the browser that shows it. */

import { createEffect, createSignal } from "solid-js";
import { listen } from "./scoped.ts";

/**
 * | | |
 * |---|---|
 * | `button` | the browser can install it when the person presses a button |
 * | `ios` | only the person can do it, in the menu of the browser |
 * | `no` | it is installed, or the browser cannot install it |
 */
export type WayToInstall = "button" | "ios" | "no";

export type Installer = ReturnType<typeof createInstaller>;

/** Chromium sends this event soon after the page has loaded. The page must keep it. */
interface InstallPrompt extends Event {
  prompt(): Promise<unknown>;
}

export const createInstaller = (page: Window) => {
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
      // The browser may then delete the soul. The recovery cookie brings it back.
    });
  });
  return {
    way(): WayToInstall {
      if (isInstalled()) return "no";
      if (prompt() !== undefined) return "button";
      return isIos(page) ? "ios" : "no";
    },
    /** Asks the browser to install the page. The browser then asks the person. */
    async install(): Promise<void> {
      await prompt()?.prompt();
      // A prompt works only once.
      setPrompt(undefined);
    },
  };
};

/**
 * Whether this is an app on iOS. It does not share the storage of Safari, so the person may have a nara
 * there.
 */
export const isIosApp = (page: Window): boolean => isIos(page) && isStandalone(page);

/**
 * Whether the page is open inside another app, such as Instagram. Android marks a WebView with `wv`. On iOS, a
 * web view lacks the `Safari` token, and so does an installed app. Other apps add their own name.
 */
export const isInAppBrowser = (userAgent: string): boolean =>
  /; wv\)|FBAN|FB_IAB|Instagram|musical_ly|Bytedance|Snapchat|LinkedInApp|MicroMessenger| Line\/|\(iP(?!.*Safari)/.test(
    userAgent,
  );

const isStandalone = (page: Window): boolean =>
  page.matchMedia("(display-mode: standalone)").matches;

/** Only browsers on iOS have this property. */
const isIos = (page: Window): boolean => "standalone" in page.navigator;
