/** Shown in a browser without a nara if the person may want to bring one from another device. */
import { onCleanup, Show } from "solid-js";
import { homeHref } from "../../../app/navigation.tsx";
import { useTexts } from "../../../app/page-context.ts";
import { italic } from "../../../components/emphasis.tsx";
import { isIosApp } from "../../home/install/installer.ts";
import { BringHere } from "./bring-here.tsx";
import { isKeepAddress, takeCodeFromAddress } from "./moving-link.ts";
import { NewNara } from "./new-nara.tsx";
import "./moving.css";

export const NoNara = () => {
  const texts = useTexts("moving");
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
