/** Shown instead of the nara while it lives on another device. */
import { createSignal, Show } from "solid-js";
import { homeHref } from "../../../app/navigation.tsx";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { Answer, createAnswer } from "../../../components/answer.tsx";
import { ReplacedNaras } from "../../settings/replaced-naras.tsx";
import { UnsavedText } from "../notebook/unsaved-text.tsx";
import { BringHere } from "./bring-here.tsx";
import { isBringAddress, isKeepAddress, takeCodeFromAddress } from "./moving-link.ts";
import { NewNara } from "./new-nara.tsx";
import "./moving.css";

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
        <p>{texts.otherDevice.explanation(<bdi>{props.name}</bdi>)}</p>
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
