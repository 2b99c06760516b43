/**
 * A reader can keep the guest. It then moves to the reader's own page, as to another device. That page opens
 * in a window of its own, so the website cannot cover it, and asks before it accepts the nara.
 *
 * The guest stays here until then, because the reader may close that window. The residents of the server
 * meet it as soon as it lives there. Then this website gets a new guest. Otherwise everybody could see when
 * the nara of that page reads the website.
 */

import { createEffect, on, onCleanup } from "solid-js";
import type { Cancel } from "../../../nara/base/ports.ts";
import { shortName } from "../../../shared/short-name.ts";
import { followNews } from "../../base/follow-news.ts";
import type { PageContext } from "../../base/page-context.ts";
import type { CommandAnswer } from "../../components/answer.tsx";
import { addressOfFrame } from "../../components/embed-line.ts";
import { newLinkCode } from "../../features/devices/link-code.ts";
import { linkWithSecret } from "../../features/devices/sign-in-link.ts";
import { sendSoul } from "../../features/devices/wrapped-souls.ts";

export interface KeptGuest {
  /** Opens the reader's own page. Call it during a click, because browsers allow it only then. */
  keep(): Promise<void>;
}

/**
 * Call it in a component. If the reader wanted to keep the guest, it waits until the guest has moved, and then
 * replaces it. It does not wait while nobody sees the frame.
 */
export function createKeptGuest(
  page: Pick<PageContext, "client" | "flags" | "catalogue">,
  answer: CommandAnswer,
  isRunning: () => boolean,
): KeptGuest {
  const { client, flags, catalogue } = page;
  const texts = catalogue.village;
  let stopNews: Cancel | undefined;

  const replaceGuest = async (name: string): Promise<void> => {
    stopFollowing();
    if (!(await answer.waitFor(client.ask("start-anew", {}))).ok) return;
    flags.set("guest-kept", false);
    answer.show(texts.guestMoved(shortName(name)));
  };
  const stopFollowing = (): void => stopNews?.();
  const follow = (): void => {
    stopFollowing();
    if (!isRunning() || !flags.has("guest-kept") || document.visibilityState === "hidden") return;
    const { name, publicKey } = client.view.me;
    stopNews = followNews(addressOfFrame(name), (atHome) => {
      if (atHome?.publicKey === publicKey) void replaceGuest(name);
    });
  };
  createEffect(on(isRunning, follow));
  document.addEventListener("visibilitychange", follow);
  onCleanup(() => {
    document.removeEventListener("visibilitychange", follow);
    stopFollowing();
  });

  return {
    async keep() {
      const code = newLinkCode();
      window.open(linkWithSecret("keep", code), "_blank", "noopener");
      flags.set("guest-kept", true);
      const sending = sendSoul(page, code);
      if (!(await answer.waitFor(sending)).ok) return;
      answer.show(texts.continueInWindow(shortName(client.view.me.name)));
      follow();
    },
  };
}
