/** Offers to install the page as an app: after a minute of the first visit, or on the next one. */
import { createSignal, onCleanup, onMount, Show } from "solid-js";
import { Notice } from "../notice.tsx";
import { usePage, useTexts } from "../page-context.ts";
import { installTexts } from "../texts/en/install.ts";
import { HowToInstall } from "./how-to-install.tsx";

const offeredAfterMs = 60_000;

/** @param props.isHidden the page itself says how to install it, or has something more important to say */
export const InstallOffer = (props: { readonly isHidden: boolean }) => {
  const { flags, installer } = usePage();
  const texts = useTexts(installTexts);
  const [isOffered, setOffered] = createSignal(false);
  onMount(() => {
    if (flags.has("install-offer-closed")) return;
    const timer = window.setTimeout(
      () => setOffered(true),
      flags.has("introduced") ? 0 : offeredAfterMs,
    );
    onCleanup(() => window.clearTimeout(timer));
  });
  const close = (): void => {
    flags.set("install-offer-closed", true);
    setOffered(false);
  };
  return (
    <Show when={isOffered() && !props.isHidden && installer.way() !== "no"}>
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
