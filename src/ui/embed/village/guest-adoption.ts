/** "Keep this nara" in the iframe of a website village (docs/explanation/embedding.md). */

import { createEffect, on, onCleanup } from "solid-js";
import type { Cancel } from "../../../nara/base/ports.ts";
import { listen } from "../../base/scoped.ts";
import type { CommandFeedback } from "../../components/feedback.tsx";
import { newLinkCode, sendSoul } from "../../features/devices/link-code.ts";
import { subscribeToNara } from "../../navigation/embedding.ts";
import { linkWithSecret } from "../../navigation/page-address.ts";
import type { GuestPage } from "./guest-page.ts";

/**
 * Lets the visitor adopt the guest as their nara in the app ("Keep this nara"). Must be called in a
 * component.
 * 1. `keep` encrypts the soul with a one-time code, and uploads it. It opens the app in a new
 *    window, where the visitor confirms. A separate window prevents clickjacking by the website.
 * 2. The guest keeps running in the iframe, because the visitor may close that window without
 *    confirming.
 * 3. The iframe waits until the server reports the guest on the app's plaza. The adoption is then
 *    complete.
 * 4. The iframe creates a new guest. Reusing the adopted nara would let anybody see when its owner
 *    visits the website.
 */
export function createGuestAdoption(
  page: GuestPage,
  feedback: CommandFeedback,
  isRunning: () => boolean,
) {
  const { client, flags, catalogue } = page;
  const texts = catalogue.village;
  let stopNews: Cancel | undefined;

  const replaceGuest = async (name: string): Promise<void> => {
    stopFollowing();
    if (!(await feedback.request("startAnew", [])).ok) return;
    flags.set("guest-kept", false);
    feedback.show(texts.guestMoved(page.names.shownName(name)));
  };
  const stopFollowing = (): void => stopNews?.();
  const follow = (): void => {
    stopFollowing();
    if (!isRunning() || !flags.has("guest-kept") || document.visibilityState === "hidden") return;
    const { name, publicKey } = client.view.me;
    stopNews = subscribeToNara({ name }, (atHome) => {
      if (atHome?.publicKey === publicKey) void replaceGuest(name);
    });
  };
  createEffect(on(isRunning, follow));
  listen(document, "visibilitychange", follow);
  onCleanup(stopFollowing);

  return {
    /** Starts the adoption. Must be called during a click, or the browser blocks the new window. */
    async keep(): Promise<void> {
      const code = newLinkCode();
      window.open(linkWithSecret("keep", code), "_blank", "noopener");
      flags.set("guest-kept", true);
      const sending = sendSoul(page, code);
      if (!(await feedback.waitFor(sending)).ok) return;
      feedback.show(texts.continueInWindow(page.names.shownName(client.view.me.name)));
      follow();
    },
  };
}
