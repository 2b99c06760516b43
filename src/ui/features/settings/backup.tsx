/** A backup is a file with the soul of a nara and its user data. Restoring one first shows whose it is, and warns. */

import { createSignal, Show } from "solid-js";
import type { CommandResults } from "../../../worker/protocol.ts";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Creature } from "../../components/creature/creature.tsx";
import { TextField } from "../../components/fields.tsx";
import { FriendsStayWarning } from "../../components/friends-stay-warning.tsx";
import { NoteLossWarning } from "../notebook/note-loss-warning.tsx";
import { saveBackup } from "./save-backup.ts";
import { type Backup, largestSoulFileBytes, readSoulFile } from "./soul-file.ts";

interface ImportSoulProps {
  /** Name of the nara that the import replaces; "" for none. */
  readonly presentName: string;
  readonly onDone?: () => void;
}

export const ImportSoul = (props: ImportSoulProps) => {
  const page = usePage();
  const texts = useTexts("backup");
  const [entered, setEntered] = createSignal<Backup>({ soul: "", name: "" });
  const [found, setFound] = createSignal<CommandResults["inspect-soul"]>();
  const answer = createAnswer();
  const edit = (some: Partial<Backup>): void => {
    setEntered({ ...entered(), ...some });
    setFound(undefined);
  };
  const isNothingNew = () => found()?.same === true && entered().userData === undefined;
  const inspect = async (event?: SubmitEvent): Promise<void> => {
    event?.preventDefault();
    if (entered().soul.trim() === "") return answer.show(texts.nothingChosen);
    const result = await answer.waitFor(page.client.ask("inspect-soul", entered()));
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
    if ((await answer.waitFor(page.client.ask("import-soul", entered()))).ok) props.onDone?.();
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
