/** Reads a backup file or its pasted contents, which may be a soul alone. */

import { createSignal, onMount, Show } from "solid-js";
import { maxBackupBytes } from "../../../shared/backup-limit.ts";
import type { CommandInputs, CommandResults } from "../../../worker/protocol.ts";
import { TextField } from "../../components/controls.tsx";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { useTexts } from "../../context/display-context.ts";
import { LinkButton } from "../../navigation/navigation.tsx";
import type { SignInCandidate } from "./confirm-nara.tsx";

type BackupSource = CommandInputs["readBackup"][0];
type FoundBackup = CommandResults["readBackup"];

/** A backup whose name has to be asked for. */
interface Nameless {
  readonly source: BackupSource;
  readonly backup: FoundBackup;
}

export const BackupForm = (props: { readonly onFound: (nara: SignInCandidate) => void }) => {
  const texts = useTexts("backup");
  const [pasted, setPasted] = createSignal("");
  const [name, setName] = createSignal("");
  const [nameless, setNameless] = createSignal<Nameless>();
  const feedback = createFeedback();

  const offer = async ({ soul, name, userData, damage }: FoundBackup): Promise<void> => {
    const found = await feedback.request("inspectSoul", [{ soul, name, userData }]);
    if (found.ok) props.onFound({ ...found.value, userData, damage });
  };
  const read = async (source: BackupSource): Promise<void> => {
    const backup = await feedback.request("readBackup", [source]);
    if (!backup.ok) return;
    if (backup.value.isNameVerified) return offer(backup.value);
    setName(backup.value.name);
    setNameless({ source, backup: backup.value });
  };
  const readFile = async (input: HTMLInputElement): Promise<void> => {
    const file = input.files?.[0];
    if (file === undefined) return;
    // Choosing the same file again, after it has been repaired, must count as a change.
    input.value = "";
    if (file.size > maxBackupBytes) return feedback.show(texts.tooLarge);
    const text = await file.text().catch(() => undefined);
    if (text === undefined) return feedback.show(texts.unreadable);
    await read({ text, fileName: file.name, fileSize: file.size, name: "" });
  };
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const source = nameless()?.source;
    if (source !== undefined) void read({ ...source, name: name().trim() });
    else if (pasted().trim() === "") feedback.show(texts.nothingChosen);
    else void read({ text: pasted(), fileName: "", name: "" });
  };
  const cancel = (): void => {
    setNameless(undefined);
    feedback.show("");
  };

  const Choose = () => (
    <>
      <label for="soul-file">{texts.file}</label>
      <input
        id="soul-file"
        type="file"
        onChange={({ currentTarget }) => void readFile(currentTarget)}
      />
      <TextField
        label={texts.pasted}
        value={pasted()}
        maxLength={maxBackupBytes}
        onInput={setPasted}
      >
        <button type="submit">{texts.check}</button>
      </TextField>
    </>
  );
  const AskName = (asked: Nameless) => {
    const isWrong = (): boolean => asked.source.name !== "" && asked.source.name === name().trim();
    // The control that had the focus has just been removed.
    onMount(() => form.querySelector("input")?.focus());
    return (
      <>
        <p role="status">{texts.nameNeeded}</p>
        <TextField
          label={texts.name}
          hint={texts.nameHint}
          error={isWrong() ? texts.wrongName : undefined}
          value={name()}
          onInput={setName}
        >
          <button type="submit">{texts.check}</button>
        </TextField>
        <p class="buttons">
          <Show when={isWrong()}>
            <LinkButton onClick={() => offer(asked.backup)}>{texts.useNameAnyway}</LinkButton>
          </Show>
          <LinkButton onClick={cancel}>{texts.chooseAnother}</LinkButton>
        </p>
      </>
    );
  };

  let form!: HTMLFormElement;
  return (
    <form onSubmit={submit} ref={form}>
      <Show when={nameless()} fallback={<Choose />}>
        {(asked) => <AskName source={asked().source} backup={asked().backup} />}
      </Show>
      <Feedback feedback={feedback} />
    </form>
  );
};
