/** Offers to install the page as an app: after two minutes of the first visit, or on the next one. */
import { createEffect, createSignal, onCleanup, onMount, Show } from "solid-js";
import { Notice } from "../notice.tsx";
import { usePage, useTexts } from "../page-context.ts";
import { installTexts } from "../texts/en/install.ts";
import { HowToInstall } from "./how-to-install.tsx";

/** Well after the line about the seed has appeared (scene/hint.tsx). */
const offeredAfterMs = 120_000;
/** Then the diary gets its room back. The page "Me" keeps the offer. */
const staysForMs = 60_000;

/** It stands above the diary, so it covers nothing. */
export const InstallOffer = () => {
  const { absence, flags, installer, lastLooks } = usePage();
  const texts = useTexts(installTexts);
  const [isOffered, setOffered] = createSignal(false);
  onMount(() => {
    if (flags.has("install-offer-closed")) return;
    const timer = window.setTimeout(
      () => setOffered(true),
      lastLooks === undefined ? offeredAfterMs - performance.now() : 0,
    );
    onCleanup(() => window.clearTimeout(timer));
  });
  const close = (): void => {
    flags.set("install-offer-closed", true);
    setOffered(false);
  };
  const isShown = (): boolean =>
    isOffered() && absence[0]() === undefined && installer.way() !== "no";
  createEffect(() => {
    if (!isShown()) return;
    const timer = window.setInterval(() => {
      const isInUse = document.querySelector(".install-offer:is(:hover, :focus-within)") !== null;
      if (!isInUse && document.visibilityState === "visible") setOffered(false);
    }, staysForMs);
    onCleanup(() => window.clearInterval(timer));
  });
  return (
    <Show when={isShown()}>
      <div class="install-offer">
        <Notice icon="📲">
          <HowToInstall />{" "}
          <button type="button" class="link" onClick={close}>
            {texts.decline}
          </button>
        </Notice>
      </div>
    </Show>
  );
};
