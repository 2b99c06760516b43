/** Shown in a browser without a nara if the person may want to bring one from another device. */
import { onCleanup, Show } from "solid-js";
import { italic } from "../emphasis.tsx";
import { isIosApp } from "../install/installer.ts";
import { useTexts } from "../page-context.ts";
import { movingTexts } from "../texts/en/moving.ts";
import { homeHref } from "../views/navigation.tsx";
import { BringHere } from "./bring-here.tsx";
import { isKeepAddress, takeCodeFromAddress } from "./moving-link.ts";
import { NewNara } from "./new-nara.tsx";
import "./moving.css";

export const NoNara = () => {
  const texts = useTexts(movingTexts);
  const isKeptGuest = isKeepAddress();
  // Until then, the page waits for the nara also after a reload.
  onCleanup(() => history.replaceState({ sheets: 0 }, "", homeHref));
  return (
    <main class="waking">
      <h1>{isKeptGuest ? texts.kept.title : texts.here.title}</h1>
      <p>{texts.noNara.introduction}</p>
      <Show
        when={isIosApp(window)}
        fallback={
          <>
            <div class="leaf">
              <BringHere code={takeCodeFromAddress()} isKeptGuest={isKeptGuest} />
            </div>
            <NewNara>{texts.startAnew}</NewNara>
          </>
        }
      >
        <NewNara>{texts.noNara.noneYet}</NewNara>
        <div class="leaf">
          <p>{texts.noNara.stillInSafari(italic)}</p>
          <BringHere isOnSameDevice />
        </div>
      </Show>
    </main>
  );
};
