/**
 * Replaces the nara with one from a backup or with a new one, and offers the way back for a day.
 *
 * A backup is a file with a soul and its user data. Restoring one first shows whose it is, and warns.
 */

import { createSignal, For, onMount, Show } from "solid-js";
import type { CommandResults } from "../../../worker/protocol.ts";
import { useViews } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { TextField } from "../../components/controls.tsx";
import { Creature } from "../../components/creature.tsx";
import { FriendsStayWarning, NoteLossWarning } from "../notebook/data-loss-warnings.tsx";
import {
  type BackupFile,
  fetchReplacedNaras,
  largestSoulFileBytes,
  readSoulFile,
  saveBackup,
} from "./backups.ts";
import { nameError } from "./settings-input.ts";

interface ImportSoulProps {
  /** Name of the nara that the import replaces; "" for none. */
  readonly presentName: string;
  readonly onDone?: () => void;
}

export const ImportSoul = (props: ImportSoulProps) => {
  const page = usePage();
  const texts = useTexts("backup");
  const [entered, setEntered] = createSignal<BackupFile>({ soul: "", name: "" });
  const [found, setFound] = createSignal<CommandResults["inspectSoul"]>();
  const answer = createAnswer();
  const edit = (some: Partial<BackupFile>): void => {
    setEntered({ ...entered(), ...some });
    setFound(undefined);
  };
  const isNothingNew = () => found()?.same === true && entered().userData === undefined;
  const inspect = async (event?: SubmitEvent): Promise<void> => {
    event?.preventDefault();
    if (entered().soul.trim() === "") return answer.show(texts.nothingChosen);
    const result = await answer.ask("inspectSoul", [entered()]);
    if (result.ok) setFound(result.value);
  };
  const readFile = async (file: File | undefined): Promise<void> => {
    if (file === undefined) return;
    if (file.size > largestSoulFileBytes) return answer.show(texts.tooLarge);
    edit(readSoulFile(file.name, await file.text()));
    await inspect();
  };
  const restore = async (): Promise<void> => {
    page.flags.set("name-asked", true);
    if ((await answer.ask("importSoul", [entered()])).ok) props.onDone?.();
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
            <Creature looks={nara()} />
            <p role="status">
              {isNothingNew() ? texts.same : texts.whose(nara().name)}{" "}
              {nara().bondValid || texts.brokenBond}
            </p>
            <Show when={!isNothingNew()}>
              <Show when={props.presentName !== "" && !nara().same}>
                <p class="notice">{texts.replaces(props.presentName)}</p>
                <NoteLossWarning />
                <FriendsStayWarning />
                <button type="button" class="primary" onClick={() => void saveBackup(page, answer)}>
                  {texts.savePresent(props.presentName)}
                </button>
              </Show>
              <button type="button" class="danger" disabled={answer.busy()} onClick={restore}>
                {texts.confirm(nara().name)}
              </button>
            </Show>
          </div>
        )}
      </Show>
      <Answer answer={answer} />
    </form>
  );
};

/**
 * Starts over under a new name, and offers the way back to naras that were replaced in the last day.
 * The body, the character and the key follow from the name, so all of them change.
 */
export const StartOver = () => {
  const { flags } = usePage();
  const { open } = useViews();
  const texts = useTexts("name");
  const [name, setName] = createSignal("");
  const [trouble, setTrouble] = createSignal<string>();
  const [next, setNext] = createSignal<CommandResults["previewRename"]>();
  const answer = createAnswer();
  const edit = (typed: string): void => {
    setName(typed);
    setTrouble(undefined);
    setNext(undefined);
  };
  const preview = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    if (setTrouble(nameError(texts, name())) !== undefined) return;
    const result = await answer.ask("previewRename", [name()]);
    if (result.ok) setNext(result.value);
  };
  const startOver = async (): Promise<void> => {
    // The home page shows the birth of the new body.
    flags.set("birth-shown", false);
    const result = await answer.ask("rename", [name()]);
    if (!result.ok) return void flags.set("birth-shown", true);
    open("home");
  };
  return (
    <form onSubmit={preview}>
      <p>{texts.whatChanges}</p>
      <p>{texts.whatStays}</p>
      <TextField
        label={texts.newName}
        value={name()}
        onInput={edit}
        hint={texts.newNameHint}
        trouble={trouble()}
      >
        <button type="submit">{texts.preview}</button>
      </TextField>
      <Show when={next()}>
        {(after) => (
          <div class="found" ref={(box) => onMount(() => box.scrollIntoView({ block: "nearest" }))}>
            <Creature looks={after()} />
            <p>{texts.undoHint}</p>
            <NoteLossWarning />
            <FriendsStayWarning />
            <button
              type="button"
              class="danger"
              disabled={answer.busy() || after().same}
              onClick={startOver}
            >
              {texts.startOverAs(after().name)}
            </button>
          </div>
        )}
      </Show>
      <Answer answer={answer} />
    </form>
  );
};

export const ReplacedNaras = (props: { readonly onDone?: () => void }) => {
  const { client, now } = usePage();
  const texts = useTexts("name");
  const { timeAgo } = useTexts("common");
  const replaced = fetchReplacedNaras(client);
  const answer = createAnswer();
  const bringBack = async (id: string): Promise<void> => {
    if ((await answer.ask("bringBackReplaced", [id])).ok) props.onDone?.();
  };
  return (
    <Show when={replaced()?.length}>
      <section class="found" aria-label={texts.replacedNaras}>
        <Show when={replaced()?.some(({ isPinned }) => !isPinned)}>
          <p>{texts.aboutReplaced}</p>
        </Show>
        <NoteLossWarning />
        <FriendsStayWarning />
        <For each={replaced()}>
          {(nara) => (
            <p class="replaced">
              <Creature looks={nara} asleep />
              <span>
                <button type="button" disabled={answer.busy()} onClick={() => bringBack(nara.id)}>
                  {texts.bringBack(nara.name)}
                </button>
                <small>
                  {nara.isPinned
                    ? texts.pinned
                    : texts.replacedWhen(timeAgo(now(), nara.replacedAtMs))}
                </small>
              </span>
            </p>
          )}
        </For>
        <Answer answer={answer} />
      </section>
    </Show>
  );
};
