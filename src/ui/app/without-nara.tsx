/** The screens that are shown instead of the page while no nara runs in it. */
import { createSignal, type JSX, onCleanup, Show } from "solid-js";
import { isIosApp } from "../base/installer.ts";
import { homeHref } from "../base/navigation.tsx";
import { usePage, useTexts } from "../base/page-context.ts";
import { Answer, createAnswer } from "../components/answer.tsx";
import { Fold } from "../components/fields.tsx";
import { BringHere } from "../features/moving/bring-here.tsx";
import {
  isBringAddress,
  isKeepAddress,
  takeCodeFromAddress,
} from "../features/moving/moving-link.ts";
import { UnsavedText } from "../features/notebook/unsaved-text.tsx";
import { ImportSoul } from "../features/settings/backup.tsx";
import { ReplacedNaras } from "../features/settings/start-over.tsx";

/** Shown in a browser without a nara if the person may want to bring one from another device. */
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
          <p>{texts.noNara.stillInSafari}</p>
          <BringHere isOnSameDevice />
        </div>
      </Show>
    </main>
  );
};

/** Shown instead of the nara while it lives on another device. */
export const OnOtherDevice = (props: { readonly name: string }) => {
  const { client } = usePage();
  const texts = useTexts("moving");
  const answer = createAnswer();
  const code = takeCodeFromAddress();
  const isKeptGuest = isKeepAddress() && code !== undefined;
  const [isMoving, setMoving] = createSignal(code !== undefined);
  // A sheet that was open does not open again when the nara is back, but a shared link does.
  if (isBringAddress() || history.state?.sheets > 0) {
    history.replaceState({ sheets: 0 }, "", homeHref);
  }
  return (
    <main class="waking">
      <h1>{texts.otherDevice.title}</h1>
      <div class="leaf">
        <p>{texts.otherDevice.explanation(props.name)}</p>
        <p class="buttons">
          <button type="button" class="primary" onClick={() => setMoving(true)}>
            {texts.otherDevice.withMemories}
          </button>
          <button
            type="button"
            disabled={answer.busy()}
            onClick={() => void answer.waitFor(client.ask("bring-here", {}))}
          >
            {texts.otherDevice.withoutMemories}
          </button>
        </p>
        <Answer answer={answer} />
      </div>
      <UnsavedText />
      <Show when={isMoving()}>
        <div class="leaf">
          <BringHere code={code} isKeptGuest={isKeptGuest} />
        </div>
      </Show>
      <ReplacedNaras />
      <NewNara>{texts.startAnew}</NewNara>
    </main>
  );
};

/** Shown while another tab or worker in this browser runs the nara. */
export const Elsewhere = (props: { readonly name: string }) => {
  const texts = useTexts("moving");
  return (
    <main class="waking">
      <h1>{texts.otherTab.title(props.name)}</h1>
      <p>{texts.otherTab.explanation}</p>
    </main>
  );
};

/** Shown when the stored soul cannot be read. Nothing is overwritten until the person decides. */
export const SoulUnreadable = (props: { readonly stored: string; readonly why: string }) => {
  const texts = useTexts("unreadable");
  return (
    <main class="waking">
      <h1>{texts.title}</h1>
      <div class="leaf">
        <p>
          {props.why} {texts.nothingChanges}
        </p>
        <Show when={props.stored !== ""}>
          <label for="stored-soul">{texts.stored}</label>
          <textarea translate="no" id="stored-soul" readonly rows="3" value={props.stored} />
        </Show>
        <h2>{texts.importTitle}</h2>
        <ImportSoul presentName="" />
        <Fold title={texts.createTitle}>
          <p>{texts.warning}</p>
          <NewNara class="danger">{texts.confirm}</NewNara>
        </Fold>
      </div>
    </main>
  );
};

/** Lets a person who has no nara on this device begin with a new one. */
const NewNara = (props: { readonly class?: string; readonly children: JSX.Element }) => {
  const { client, flags } = usePage();
  const answer = createAnswer();
  const startAnew = async (): Promise<void> => {
    // The home page shows its birth.
    flags.set("birth-shown", false);
    await answer.waitFor(client.ask("start-anew", {}));
  };
  return (
    <div class="buttons">
      <button
        type="button"
        class={props.class ?? "quiet"}
        disabled={answer.busy()}
        onClick={startAnew}
      >
        {props.children}
      </button>
      <Answer answer={answer} />
    </div>
  );
};
