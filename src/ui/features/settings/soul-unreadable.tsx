/** Shown when the stored soul cannot be read. Nothing is overwritten until the person decides. */
import { createSignal, Show } from "solid-js";
import { usePage, useTexts } from "../../app/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { startAnew } from "../me/moving/new-nara.tsx";
import { ImportSoul } from "./import-soul.tsx";

export const SoulUnreadable = (props: { readonly stored: string; readonly why: string }) => {
  const page = usePage();
  const texts = useTexts("soul");
  const common = useTexts("common");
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
