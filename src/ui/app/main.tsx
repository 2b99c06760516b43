/**
 * The entry point of the app: connects to the host (the worker that runs the nara) and renders the
 * page.
 */
import { createRoot } from "solid-js";
import { render } from "solid-js/web";
import { findInvitationCode, withDecodedHash } from "../../shared/addresses.ts";
import { mainWorkerName } from "../../worker/base/worker-names.ts";
import { connectToHost } from "../../worker/page/connect.ts";
import { readLastAppearance } from "../base/appearance-cache.ts";
import { createInstaller, isInAppBrowser, isIosApp } from "../base/installer.ts";
import { isSignInAddress } from "../base/navigation.tsx";
import { preferredLanguage, translateDocument } from "../base/page-context.ts";
import { createPageStorage } from "../base/page-storage.ts";
import { App } from "./app.tsx";

const address = withDecodedHash(location.href);
if (address !== location.href) history.replaceState(history.state, "", address);

// Created first, because the browser may fire `beforeinstallprompt` before the page is rendered.
const installer = createRoot(() => createInstaller(window));

/**
 * Yields to the event loop. Without yielding, evaluating the scripts, reading storage and rendering
 * would be one long task on a slow phone.
 */
const nextTask = () => new Promise((resolve) => setTimeout(resolve));

void translateDocument(window, preferredLanguage(window)).then(async (catalogue) => {
  await nextTask();
  const root = document.getElementById("page");
  if (root === null) return;
  const { language } = catalogue;
  const hasNaraElsewhere = isSignInAddress() || isIosApp(window);
  const hasNara = readLastAppearance(createPageStorage(window)) !== undefined;
  if (!hasNara && !isIosApp(window) && isInAppBrowser(navigator.userAgent)) {
    // If the module fails to load, skip the suggestion and create the nara in the in-app browser.
    const screen = await import("./in-app-browser.tsx").catch(() => undefined);
    await screen?.suggestRealBrowser(root, language);
  }
  await nextTask();
  const host = connectToHost(
    mainWorkerName,
    hasNaraElsewhere,
    language,
    findInvitationCode(location.hash),
  );
  root.replaceChildren();
  render(() => <App host={host} catalogue={catalogue} installer={installer} />, root);
});
