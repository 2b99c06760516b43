/**
 * Forms that replace the current nara, either from a backup (a file with a soul and its user data)
 * or with a new nara. The replaced nara stays on the device (replaced-naras.tsx).
 */

import { createSignal, onMount, Show } from "solid-js";
import type { CommandResults } from "../../../worker/protocol.ts";
import { useTexts } from "../../base/display-context.ts";
import { useViews } from "../../base/navigation.tsx";
import { usePage } from "../../base/page-context.ts";
import { TextField } from "../../components/controls.tsx";
import { Creature } from "../../components/creature.tsx";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { FriendsStayWarning, NoteLossWarning } from "../notebook/data-loss-warnings.tsx";
import { type BackupFile, maxSoulFileBytes, readSoulFile, saveBackup } from "./backups.ts";
import { nameError } from "./settings-input.ts";

interface ImportSoulProps {
  /** The name of the nara that the import replaces, if any. */
  readonly currentName?: string | undefined;
  readonly onDone?: () => void;
}

/**
 * Restores a backup. Before importing, the form shows which nara the backup contains, and warns
 * about what would be replaced.
 */
export const ImportSoul = (props: ImportSoulProps) => {
  const page = usePage();
  const texts = useTexts("backup");
  const [entered, setEntered] = createSignal<BackupFile>({ soul: "", name: "" });
  const [found, setFound] = createSignal<CommandResults["inspectSoul"]>();
  const feedback = createFeedback();
  const edit = (changes: Partial<BackupFile>): void => {
    setEntered({ ...entered(), ...changes });
    setFound(undefined);
  };
  const isNothingNew = () => found()?.same === true && entered().userData === undefined;
  const inspect = async (event?: SubmitEvent): Promise<void> => {
    event?.preventDefault();
    if (entered().soul.trim() === "") return feedback.show(texts.nothingChosen);
    const result = await feedback.request("inspectSoul", [entered()]);
    if (result.ok) setFound(result.value);
  };
  const readFile = async (file: File | undefined): Promise<void> => {
    if (file === undefined) return;
    if (file.size > maxSoulFileBytes) return feedback.show(texts.tooLarge);
    edit(readSoulFile(file.name, await file.text()));
    await inspect();
  };
  const restore = async (): Promise<void> => {
    page.flags.set("name-asked", true);
    if ((await feedback.request("importSoul", [entered()])).ok) props.onDone?.();
  };
  return (
    <form onSubmit={inspect}>
      <label for="soul-file">{texts.file}</label>
      <input
        id="soul-file"
        type="file"
        accept=".txt,text/plain"
        onChange={({ currentTarget }) => void readFile(currentTarget.files?.[0])}
      />
      <TextField
        label={texts.pasted}
        value={entered().soul}
        onInput={(text) => edit({ ...readSoulFile("", text), name: entered().name })}
      />
      <TextField
        label={texts.name}
        hint={texts.nameHint}
        value={entered().name}
        onInput={(name) => edit({ name })}
      >
        <button type="submit">{texts.check}</button>
      </TextField>
      <Show when={found()}>
        {(nara) => (
          <div class="found">
            <Creature appearance={nara()} />
            <p role="status">
              {isNothingNew() ? texts.same : texts.whose(nara().name)}{" "}
              {nara().bondValid || texts.brokenBond}
            </p>
            <Show when={!isNothingNew()}>
              <Show when={!nara().same && props.currentName}>
                {(currentName) => (
                  <>
                    <p class="notice">{texts.replaces(currentName())}</p>
                    <NoteLossWarning />
                    <FriendsStayWarning />
                    <button
                      type="button"
                      class="primary"
                      onClick={() => void saveBackup(page, feedback)}
                    >
                      {texts.savePresent(currentName())}
                    </button>
                  </>
                )}
              </Show>
              <button type="button" class="danger" disabled={feedback.busy()} onClick={restore}>
                {texts.confirm(nara().name)}
              </button>
            </Show>
          </div>
        )}
      </Show>
      <Feedback feedback={feedback} />
    </form>
  );
};

/**
 * Replaces the current nara with a new nara under a name that the user chooses, after showing a
 * preview. The appearance, the personality and the key derive from the name, so all of them change.
 */
export const StartOver = () => {
  const { client, flags } = usePage();
  const { open } = useViews();
  const texts = useTexts("name");
  const [name, setName] = createSignal("");
  const [error, setError] = createSignal<string>();
  const [next, setNext] = createSignal<CommandResults["previewRename"]>();
  const feedback = createFeedback();
  const edit = (typed: string): void => {
    setName(typed);
    setError(undefined);
    setNext(undefined);
  };
  const preview = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    if (setError(nameError(texts, name())) !== undefined) return;
    const result = await feedback.request("previewRename", [name()]);
    if (result.ok) setNext(result.value);
  };
  const startOver = async (): Promise<void> => {
    // Make the home page play the birth animation for the new nara.
    flags.set("birth-shown", false);
    const result = await feedback.request("rename", [name()]);
    if (!result.ok) return void flags.set("birth-shown", true);
    open("home");
  };
  return (
    <form onSubmit={preview}>
      <p>{texts.whatChanges}</p>
      <p>{client.lacks("sync") ? texts.whatStaysWithoutSync : texts.whatStays}</p>
      <TextField
        label={texts.newName}
        value={name()}
        onInput={edit}
        hint={texts.newNameHint}
        error={error()}
      >
        <button type="submit">{texts.preview}</button>
      </TextField>
      <Show when={next()}>
        {(after) => (
          <div class="found" ref={(box) => onMount(() => box.scrollIntoView({ block: "nearest" }))}>
            <Creature appearance={after()} />
            <p>{texts.undoHint}</p>
            <NoteLossWarning />
            <FriendsStayWarning />
            <button
              type="button"
              class="danger"
              disabled={feedback.busy() || after().same}
              onClick={startOver}
            >
              {texts.startOverAs(after().name)}
            </button>
          </div>
        )}
      </Show>
      <Feedback feedback={feedback} />
    </form>
  );
};
