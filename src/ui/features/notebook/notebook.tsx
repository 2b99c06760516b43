/**
 * The notebook dialog: an editor for the user's private note, and the list of confidants. The note
 * is stored encrypted, on the device and as a stash with the confidants.
 */

import { createEffect, createSignal, For, on, Show, untrack } from "solid-js";
import { maxNoteBytes } from "../../../worker/protocol.ts";
import { Face } from "../../components/creature.tsx";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { Dialog } from "../../components/layout.tsx";
import { NaraName } from "../../components/nara-name.tsx";
import { isCutOff } from "../../connection/connection-status.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import {
  excessBytes,
  isNoteInDanger,
  localNoteSafety,
  noteSafety,
  updatedDraft,
} from "./note-status.ts";
import "./notebook.css";

export const Notebook = () => {
  const { client, noteDraft } = usePage();
  const texts = useViewTexts("notebook");
  const common = useTexts("common");
  const stash = client.view.stash;
  const [draft, setDraft] = noteDraft;
  const [savedText, setSavedText] = createSignal("");
  const [earlier, setEarlier] = createSignal<string | undefined>();
  let sentText: string | undefined;
  let field: HTMLTextAreaElement | undefined;
  const feedback = createFeedback();
  const shownText = (): string => draft()?.text ?? savedText();
  const isChanged = (): boolean => shownText() !== savedText();
  const excess = (): number => excessBytes(shownText(), maxNoteBytes);
  const edit = (text: string): void => {
    setDraft(text === savedText() ? undefined : { text, basedOn: savedText() });
    feedback.show("");
  };

  const read = async (): Promise<void> => {
    const result = await client.request("readNote", []);
    if (!result.ok) return;
    const text = result.value.note?.text ?? "";
    setDraft(updatedDraft(draft(), text, sentText));
    setSavedText(text);
    setEarlier(result.value.earlier?.text);
  };
  createEffect(on([() => stash.savedAtMs, () => stash.hasEarlier], () => void read()));
  // Once a confidant has stored the note, clear any error message from an earlier attempt to save.
  createEffect(() => {
    if (stash.confidants.length > 0 && untrack(feedback.hasFailed)) feedback.show("");
  });
  const safety = (): string =>
    client.lacks("mesh")
      ? localNoteSafety(texts, stash, client.storage() === "working")
      : noteSafety(texts, stash, {
          isOffline: isCutOff(client.view),
          isOnDevice: client.storage() === "working",
        });

  const save = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    // Read the stored note first, because a newer version may have arrived that is not displayed
    // yet.
    await read();
    if (feedback.busy() || excess() > 0) return;
    sentText = shownText();
    const result = await feedback.request("writeNote", [sentText]);
    // Read again to clear the saved draft. The effect above would not run if the dialog has been
    // closed meanwhile.
    await read();
    if (result.ok && !isChanged()) feedback.show(texts.saved);
  };

  const discard = (): void => {
    setDraft(undefined);
    field?.focus();
  };

  return (
    <Dialog id="notebook" class="notebook" title={texts.title}>
      <p class="story-line">
        {client.lacks("mesh") ? texts.introductionWithoutMesh : texts.introduction}
      </p>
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
            classList={{ error: !feedback.busy() && isNoteInDanger(client) }}
            aria-live="polite"
          >
            <Show when={excess() === 0} fallback={texts.tooLong(excess())}>
              <Show when={isChanged()} fallback={safety()}>
                {texts.notSaved}
              </Show>
            </Show>
          </p>
          <button type="submit" class="primary" disabled={feedback.busy() || excess() > 0}>
            {feedback.busy() ? texts.saving : common.save}
          </button>
          <Show when={isChanged()}>
            <button type="button" class="quiet" onClick={discard}>
              {texts.discard}
            </button>
          </Show>
          <Feedback feedback={feedback} />
        </div>
      </form>
      <Show when={earlier()}>
        {(text) => (
          <section class="found" aria-labelledby="earlier-title">
            <h3 id="earlier-title">{texts.earlierFound}</h3>
            <p class="earlier-text" dir="auto" translate="no">
              {text()}
            </p>
            <p class="help">{texts.earlierWillBeDeleted}</p>
            <button type="button" onClick={() => edit(text())}>
              {texts.useEarlier}
            </button>
          </section>
        )}
      </Show>
      <Show when={stash.confidants.length > 0}>
        <section class="stack">
          <h3>{texts.confidantsTitle}</h3>
          <ul class="buttons" aria-label={texts.confidantsTitle}>
            <For each={stash.confidants}>
              {(name) => (
                <li class="confidant">
                  <Face name={name} size={40} />
                  <NaraName name={name} />
                </li>
              )}
            </For>
          </ul>
        </section>
      </Show>
      <Show when={stash.keeping.owners > 0}>
        <p class="help">{texts.storedForOthers(stash.keeping.owners)}</p>
      </Show>
    </Dialog>
  );
};
