/** A dialog with one private note, stored encrypted on the device and by confidants, and the list of confidants. */

import { createEffect, createSignal, For, on, Show, untrack } from "solid-js";
import { maxNoteBytes } from "../../../worker/protocol.ts";
import { isCutOff } from "../../base/connection-status.ts";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Face } from "../../components/creature.tsx";
import { Dialog } from "../../components/layout.tsx";
import { NaraName } from "../../components/nara-name.tsx";
import { excessBytes, isNoteInDanger, noteSafety, updatedDraft } from "./note-status.ts";
import "./notebook.css";

export const Notebook = () => {
  const { client, noteDraft } = usePage();
  const texts = useTexts("notebook");
  const common = useTexts("common");
  const stash = client.view.stash;
  const [draft, setDraft] = noteDraft;
  const [savedText, setSavedText] = createSignal("");
  const [earlier, setEarlier] = createSignal<string | undefined>();
  let sentText = "";
  let field: HTMLTextAreaElement | undefined;
  const answer = createAnswer();
  const shownText = (): string => draft()?.text ?? savedText();
  const isChanged = (): boolean => shownText() !== savedText();
  const excess = (): number => excessBytes(shownText(), maxNoteBytes);
  const edit = (text: string): void => {
    setDraft(text === savedText() ? undefined : { text, basedOn: savedText() });
    answer.show("");
  };

  const read = async (): Promise<void> => {
    const result = await client.ask("readNote", []);
    if (!result.ok) return;
    const text = result.value.note?.text ?? "";
    setDraft(updatedDraft(draft(), text, sentText));
    setSavedText(text);
    setEarlier(result.value.earlier?.text);
  };
  createEffect(on([() => stash.savedAtMs, () => stash.hasEarlier], () => void read()));
  // A refusal is no longer true when a friend keeps the note.
  createEffect(() => {
    if (stash.confidants.length > 0 && untrack(answer.refused)) answer.show("");
  });
  const safety = (): string =>
    noteSafety(texts, stash, {
      isOffline: isCutOff(client.view),
      isOnDevice: client.storage() === "working",
    });

  const save = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    // A note may have arrived since the last change of the view.
    await read();
    if (answer.busy() || excess() > 0) return;
    sentText = shownText();
    const result = await answer.ask("writeNote", [sentText]);
    // The notebook may be closed by now, and then nothing else would remove the saved draft.
    await read();
    if (result.ok && !isChanged()) answer.show(texts.saved);
  };

  const discard = (): void => {
    setDraft(undefined);
    field?.focus();
  };

  return (
    <Dialog id="notebook" class="notebook" title={texts.title}>
      <p class="story-line">{texts.introduction}</p>
      <form onSubmit={save}>
        <label for="note-text">{texts.note}</label>
        <textarea
          translate="no"
          id="note-text"
          ref={field}
          rows="8"
          dir="auto"
          value={shownText()}
          aria-describedby="note-safety"
          onInput={({ currentTarget }) => edit(currentTarget.value)}
        />
        <div class="buttons">
          <p
            id="note-safety"
            class="help"
            classList={{ trouble: !answer.busy() && isNoteInDanger(client) }}
            aria-live="polite"
          >
            <Show when={excess() === 0} fallback={texts.tooLong(excess())}>
              <Show when={isChanged()} fallback={safety()}>
                {texts.notSaved}
              </Show>
            </Show>
          </p>
          <button type="submit" class="primary" disabled={answer.busy() || excess() > 0}>
            {answer.busy() ? texts.saving : common.save}
          </button>
          <Show when={isChanged()}>
            <button type="button" class="quiet" onClick={discard}>
              {texts.discard}
            </button>
          </Show>
          <Answer answer={answer} />
        </div>
      </form>
      <Show when={earlier()}>
        {(text) => (
          <section class="found" aria-labelledby="earlier-title">
            <h3 id="earlier-title">{texts.earlierFound}</h3>
            <p class="earlier-text" dir="auto" translate="no">
              {text()}
            </p>
            <p class="help">{texts.earlierIsNotKept}</p>
            <button type="button" onClick={() => edit(text())}>
              {texts.useEarlier}
            </button>
          </section>
        )}
      </Show>
      <section class="stack">
        <h3>{texts.friendsTitle}</h3>
        <ul class="buttons" aria-label={texts.friendsTitle}>
          <For each={stash.confidants}>
            {(name) => (
              <li class="confidant">
                <Face name={name} size={40} />
                <NaraName name={name} />
              </li>
            )}
          </For>
        </ul>
        <p class="help">{texts.keptForOthers(stash.keeping.owners)}</p>
      </section>
    </Dialog>
  );
};
