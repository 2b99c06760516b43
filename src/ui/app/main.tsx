/**
 * The entry point and first stage of the app: connects to the host (the worker that runs the nara),
 * shows the nara, and then loads the rest of the page (docs/explanation/browser.md).
 *
 * Downloads share the bandwidth, so they start in the order in which they are needed: the worker's
 * runtime, then Home once the nara can be shown, and the MQTT client while the nara starts.
 */

import { children, createRoot, createSignal } from "solid-js";
import { withCanonicalPath, withDecodedHash } from "../../shared/addresses.ts";
import { tryDownload, watchDownload } from "../../shared/retry-download.ts";
import { findInvitationCode, findVillageCode } from "../../shared/secret-reader.ts";
import { mainWorkerName } from "../../worker/base/worker-names.ts";
import workerUrl from "../../worker/host/nara-worker.ts?worker&url";
import { connectToHost } from "../../worker/page/connect.ts";
import { afterNextFrame } from "../base/start-queue.ts";
import { createInstaller, isInAppBrowser, isInstalledWebKitApp } from "../browser/installer.ts";
import { preferredLanguage, startupTexts } from "../browser/page-language.ts";
import { createPageStorage } from "../browser/page-storage.ts";
import { takeUrlBeforeLogin } from "../connection/proxy-login.ts";
import { createCreatures, createLandscapeMotion } from "../naras/creatures.ts";
import { readLastAppearance } from "../naras/last-appearance.ts";
import { basePath, isSignInAddress, usesHashRouting } from "../navigation/page-address.ts";
import { type EarlyNara, nextPreview } from "./preview.ts";
import { StartingScreen } from "./starting-screen.tsx";

const opened = takeUrlBeforeLogin() ?? location.href;
const address = usesHashRouting ? withDecodedHash(opened) : withCanonicalPath(opened, basePath);
if (address !== location.href) history.replaceState(history.state, "", address);

// Created first, because the browser may fire `beforeinstallprompt` before the page is rendered.
const installer = createRoot(() => createInstaller(window));

const root = document.getElementById("page");
if (root !== null) void start(root);

async function start(root: HTMLElement): Promise<void> {
  const language = preferredLanguage(window);
  const texts = startupTexts[language];
  const pageStorage = createPageStorage(window);
  const lastAppearance = readLastAppearance(pageStorage);
  const { documentElement } = document;
  documentElement.lang = language;
  documentElement.toggleAttribute(
    "data-without-eyes",
    pageStorage.read("without-eyes") !== undefined,
  );
  if (
    lastAppearance === undefined &&
    !isInstalledWebKitApp(window) &&
    isInAppBrowser(navigator.userAgent)
  ) {
    // If the module fails to load, skip the suggestion and create the nara in the in-app browser.
    const screen = await tryDownload(import("./in-app-browser.tsx"));
    await screen?.suggestRealBrowser(root, language);
  }

  const hasNaraElsewhere = isSignInAddress() || isInstalledWebKitApp(window);
  const host = connectToHost(
    { url: workerUrl, name: mainWorkerName },
    hasNaraElsewhere,
    findVillageCode(location.hash) ?? findInvitationCode(location.hash),
  );
  const [nara, setNara] = createSignal<EarlyNara | undefined>(lastAppearance);
  const [appError, setAppError] = createSignal<string>();
  const [hostError, setHostError] = createSignal<string>();
  host.onMessage(
    (message) => message.type === "state" && setNara((shown) => nextPreview(shown, message.state)),
  );
  host.onError((error) => setHostError(error && texts.client.hostErrors[error.type]));
  host.hello();

  const creatures = createCreatures(window, createLandscapeMotion(document));
  const startingScreen = createRoot(() =>
    children(() => (
      <StartingScreen
        nara={nara()}
        error={appError() ?? hostError()}
        texts={texts.firstScreen}
        creatures={creatures}
      />
    ))(),
  ) as HTMLElement;
  root.replaceChildren(startingScreen);

  // Unless the nara is cached, it waits for the worker's requests, so leave the network to them.
  if (nara() === undefined)
    await new Promise((resolve) => {
      host.onMessage((message) => {
        if (message.type !== "state") return;
        if (message.state.status !== "starting" || message.state.me) resolve(undefined);
      });
      host.onError(resolve);
    });
  await new Promise<void>((resolve) => afterNextFrame(window, resolve));
  const app = await watchDownload(import("./app.tsx")).catch((error) => void reportError(error));
  if (app) return app.renderApp(root, language, { host, installer, creatures, startingScreen });
  setAppError(texts.broken.notLoaded);
}
