/** Shown when the stored soul cannot be read. Nothing is overwritten until the person decides. */
import { createSignal, Show } from "solid-js";
import { Answer, createAnswer } from "../answer.tsx";
import { startAnew } from "../moving/new-nara.tsx";
import { usePage, useTexts } from "../page-context.ts";
import { commonTexts } from "../texts/en/common.ts";
import { soulTexts } from "../texts/en/soul.ts";
import { ImportSoul } from "./import-soul.tsx";

export const SoulUnreadable = (props: { readonly stored: string; readonly why: string }) => {
  const page = usePage();
  const texts = useTexts(soulTexts);
  const common = useTexts(commonTexts);
  const [isConfirming, setIsConfirming] = createSignal(false);
  const answer = createAnswer();
  return (
    <main class="waking">
      <h1>{texts.unreadable.title}</h1>
      <div class="leaf">
        <p>
          {props.why} {texts.unreadable.nothingChanges}
        </p>
        <Show when={props.stored !== ""}>
          <label for="stored-soul">{texts.unreadable.stored}</label>
          <textarea id="stored-soul" readonly rows="3" value={props.stored} />
        </Show>
        <h2>{texts.unreadable.importTitle}</h2>
        <ImportSoul presentName="" />
        <h2>{texts.unreadable.createTitle}</h2>
        <p>{texts.unreadable.warning}</p>
        <p class="buttons">
          <Show
            when={isConfirming()}
            fallback={
              <button type="button" onClick={() => setIsConfirming(true)}>
                {texts.unreadable.create}
              </button>
            }
          >
            <button
              type="button"
              class="danger"
              disabled={answer.busy()}
              onClick={() => void startAnew(page, answer)}
            >
              {texts.unreadable.confirm}
            </button>
            <button type="button" class="quiet" onClick={() => setIsConfirming(false)}>
              {common.cancel}
            </button>
          </Show>
        </p>
        <Answer answer={answer} />
      </div>
    </main>
  );
};
