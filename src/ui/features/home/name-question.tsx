/** Asks for a nickname after the birth, once. It is an ordinary notice, so it takes no focus and blocks nothing. */
import { createEffect, Show } from "solid-js";
import { type PageContext, usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";

/** False once the question was answered or skipped, and for a nara that was not born in this browser. */
export const isNameQuestionOpen = ({ client, flags }: PageContext): boolean =>
  !flags.has("name-asked") && !client.isRestored() && client.view.preferences.nickname === "";

export const NameQuestion = () => {
  const page = usePage();
  const texts = useTexts("birth").nameQuestion;
  const answer = createAnswer();
  const close = () => page.flags.set("name-asked", true);
  // The question must not return after a reload, or when the nickname is deleted.
  createEffect(() => isNameQuestionOpen(page) || close());

  let field!: HTMLInputElement;
  const save = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const changes = { nickname: field.value };
    if ((await answer.waitFor(page.client.ask("setPreferences", [changes]))).ok) close();
  };
  return (
    <Show when={isNameQuestionOpen(page)}>
      <div class="notice name-question">
        <form onSubmit={save}>
          <label for="own-name">{texts.question}</label>
          <div class="field-row">
            <input
              id="own-name"
              ref={field}
              required
              dir="auto"
              maxlength="200"
              autocomplete="nickname"
              autocapitalize="words"
              enterkeyhint="done"
              placeholder={texts.placeholder}
            />
            <button type="submit" class="primary">
              {texts.done}
            </button>
            <button type="button" class="link" onClick={close}>
              {texts.skip}
            </button>
          </div>
          <Show when={answer.refused()}>
            <Answer answer={answer} />
          </Show>
        </form>
      </div>
    </Show>
  );
};
