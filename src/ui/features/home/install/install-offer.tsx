/** Offers to install the page as an app: after two minutes of the first visit, or on the next one. */
import { createEffect, createSignal, onCleanup, onMount, Show } from "solid-js";
import { Link } from "../../../base/navigation.tsx";
import { usePage, useTexts } from "../../../base/page-context.ts";
import { HowToInstall } from "./how-to-install.tsx";

/** Well after the line about the seed has appeared (scene/hint.tsx). */
const offeredAfterMs = 120_000;
/** The offer hides after this time, unless it is in use. It stays on the page "Me". */
const staysForMs = 60_000;

/** It stands above the diary, so it covers nothing. */
export const InstallOffer = () => {
  const { flags, installer, lastLooks } = usePage();
  const texts = useTexts("install");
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
  const isShown = (): boolean => isOffered() && installer.way() !== "no";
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
        <p class="notice">
          <Show when={installer.way() === "ios"} fallback={<HowToInstall />}>
            {texts.offer}{" "}
            <Link view="me" class="link">
              {texts.showHow}
            </Link>
          </Show>{" "}
          <button type="button" class="link" onClick={close}>
            {texts.decline}
          </button>
        </p>
      </div>
    </Show>
  );
};
