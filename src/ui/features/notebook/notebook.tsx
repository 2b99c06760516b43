/**
 * The notebook dialog: an editor for the user's private note, and the list of confidants. The note
 * is stored encrypted, on the device and as a stash with the confidants.
 *
 * Saving replaces only the version that the user has edited. Any other one, such as a change from
 * another device, is shown below the field until the user deletes it.
 */

import { createEffect, createSignal, For, on, Show, untrack } from "solid-js";
import type { Note } from "../../../nara/services/stash/note.ts";
import { maxNoteBytes } from "../../../worker/protocol.ts";
import { Confirmation } from "../../components/controls.tsx";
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
  openNoteDraft,
} from "./note-status.ts";
import "./notebook.css";

export const Notebook = () => {
  const { client, drafts } = usePage();
  const texts = useViewTexts("notebook");
  const common = useTexts("common");
  const stash = client.view.stash;
  const draft = openNoteDraft(drafts);
  const [note, setNote] = createSignal<Note>();
  const [earlier, setEarlier] = createSignal<Note>();
  const [confirmingMs, setConfirmingMs] = createSignal<number>();
  let field: HTMLTextAreaElement | undefined;
  const feedback = createFeedback();
  const edited = () => draft.value() ?? { text: note()?.text ?? "", basedOnMs: note()?.savedAtMs };
  const shownText = (): string => edited().text;
  const isChanged = (): boolean => draft.value() !== undefined;
  const otherVersion = (): Note | undefined =>
    [note(), earlier()].find(
      (version) => version?.text && version.savedAtMs !== edited().basedOnMs,
    );
  const excess = (): number => excessBytes(shownText(), maxNoteBytes);
  const endIfSaved = (): void => {
    if (isChanged() && shownText() === (note()?.text ?? "")) draft.end();
  };
  const edit = (text: string, { basedOnMs } = edited()): void => {
    draft.set({ text, basedOnMs });
    endIfSaved();
    feedback.show("");
  };

  const read = async (): Promise<void> => {
    const result = await client.request("readNote", []);
    if (!result.ok) return;
    setNote(result.value.note);
    setEarlier(result.value.earlier);
    // After a failed save, the nara has the note only in memory, so the draft must stay.
    if (!feedback.busy() && !feedback.hasFailed() && client.storage() === "working") endIfSaved();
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

  const write = async (...alsoReplaced: number[]): Promise<void> => {
    if (!isChanged()) await read();
    if (feedback.busy() || excess() > 0) return;
    const { text, basedOnMs } = edited();
    const replaced = basedOnMs === undefined ? alsoReplaced : [basedOnMs, ...alsoReplaced];
    const result = await feedback.request("writeNote", [text, replaced]);
    // The effect above would not run if the dialog has been closed meanwhile.
    await read();
    if (result.ok) endIfSaved();
    // What the user has typed during the save continues the saved version.
    if (note()?.text === text && draft.value()?.basedOnMs === basedOnMs && isChanged())
      draft.set({ text: shownText(), basedOnMs: note()?.savedAtMs });
    if (result.ok && !isChanged()) feedback.show(texts.saved);
  };
  const save = (event: SubmitEvent): void => {
    event.preventDefault();
    void write();
  };

  /** Runs the action of a button that then disappears. */
  const act = (action: () => unknown) => (): void => {
    action();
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
            <button type="button" class="quiet" onClick={act(draft.end)}>
              {texts.discard}
            </button>
          </Show>
          <Feedback feedback={feedback} />
        </div>
      </form>
      <Show when={!feedback.busy() && otherVersion()} keyed>
        {({ text, savedAtMs }) => (
          <section class="found">
            <h3>{texts.otherVersion}</h3>
            <p class="earlier-text" dir="auto" translate="no">
              {text}
            </p>
            <p class="help">{texts.otherVersionStays}</p>
            <Show when={!isChanged()}>
              <div class="buttons">
                <button
                  type="button"
                  onClick={act(() => edit(text, { text, basedOnMs: savedAtMs }))}
                >
                  {texts.useOther}
                </button>
                <button type="button" class="quiet" onClick={() => setConfirmingMs(savedAtMs)}>
                  {texts.deleteOther}
                </button>
              </div>
              <Show when={confirmingMs() === savedAtMs}>
                <Confirmation
                  warning={texts.deleteWarning}
                  action={texts.confirmDelete}
                  block="nearest"
                  onConfirm={act(() => write(savedAtMs))}
                  onCancel={act(() => setConfirmingMs(undefined))}
                />
              </Show>
            </Show>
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
