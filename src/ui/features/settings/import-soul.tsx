/** Imports a soul: first shows whose soul it is and warns, then replaces the present one. */

import { createSignal, Show } from "solid-js";
import type { CommandResults } from "../../../worker/protocol.ts";
import { usePage, useTexts } from "../../app/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Notice } from "../../components/notice.tsx";
import { shortened } from "../../components/shortened.ts";
import { NoteLossWarning } from "../me/notebook/note-loss-warning.tsx";
import { createSoulExport } from "./soul-export.ts";
import { largestSoulFileBytes, readSoulFile } from "./soul-file.ts";

interface ImportSoulProps {
  /** Name of the nara that the import replaces; "" for none. */
  readonly presentName: string;
  /** Without it, there is no button to cancel. */
  readonly onCancel?: () => void;
  readonly onDone?: () => void;
}

type Inspected = CommandResults["inspect-soul"];

export const ImportSoul = (props: ImportSoulProps) => {
  const page = usePage();
  const texts = useTexts("soul");
  const common = useTexts("common");
  const { client } = page;
  const [soul, setSoul] = createSignal("");
  const [name, setName] = createSignal("");
  const [inspected, setInspected] = createSignal<Inspected | undefined>();
  const answer = createAnswer();
  const soulExport = createSoulExport(texts, page, answer);

  const edit = (change: () => void): void => {
    change();
    setInspected(undefined);
  };
  const readFile = async (file: File | undefined): Promise<void> => {
    if (file === undefined) return;
    if (file.size > largestSoulFileBytes) {
      answer.show(texts.importing.tooLarge);
      return;
    }
    const read = readSoulFile(file.name, await file.text());
    edit(() => {
      setSoul(read.soul);
      setName(read.name);
    });
  };
  const inspect = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    if (soul().trim() === "") {
      answer.show(texts.importing.nothingChosen);
      return;
    }
    const result = await answer.waitFor(
      client.ask("inspect-soul", { soul: soul().trim(), name: name().trim() }),
    );
    if (result.ok) setInspected(result.value);
  };
  const importSoul = async (): Promise<void> => {
    const result = await answer.waitFor(
      client.ask("import-soul", { soul: soul().trim(), name: name().trim() }),
    );
    if (result.ok) props.onDone?.();
  };

  return (
    <form class="import" onSubmit={inspect} novalidate aria-label={texts.importing.title}>
      <label for="soul-file">{texts.importing.file}</label>
      <input
        id="soul-file"
        type="file"
        accept=".txt,text/plain"
        onChange={({ currentTarget }) => void readFile(currentTarget.files?.[0])}
      />
      <label for="soul-pasted">{texts.importing.pasted}</label>
      <textarea
        id="soul-pasted"
        rows="2"
        maxlength={largestSoulFileBytes}
        autocomplete="off"
        spellcheck={false}
        value={soul()}
        onInput={({ currentTarget }) => edit(() => setSoul(currentTarget.value))}
      />
      <label for="soul-name">{texts.importing.name}</label>
      <input
        id="soul-name"
        value={name()}
        maxlength="80"
        autocomplete="off"
        autocapitalize="none"
        spellcheck={false}
        aria-describedby="soul-name-help"
        onInput={({ currentTarget }) => edit(() => setName(currentTarget.value))}
      />
      <p id="soul-name-help" class="help">
        {texts.importing.nameHint}
      </p>
      <p class="buttons">
        <button type="submit" class="primary" disabled={answer.busy()}>
          {texts.importing.check}
        </button>
        <Show when={props.onCancel}>
          {(onCancel) => (
            <button type="button" class="quiet" onClick={() => onCancel()()}>
              {common.cancel}
            </button>
          )}
        </Show>
      </p>
      <Answer answer={answer} />
      <Show when={inspected()}>
        {(seen) => (
          <section class="found" aria-label={texts.importing.found}>
            <p>
              {texts.importing.whose(
                <strong>
                  <bdi>{seen().name}</bdi>
                </strong>,
              )}{" "}
              <code>{shortened(seen().id)}</code>
              <br />
              {seen().bondValid ? texts.importing.validBond : texts.importing.brokenBond}
            </p>
            <Show when={!seen().same} fallback={<p>{texts.importing.same}</p>}>
              <Show when={props.presentName !== ""}>
                <Notice icon="⚠">
                  <strong>{texts.importing.replaces(<bdi>{props.presentName}</bdi>)}</strong>{" "}
                  {texts.importing.wayBack}
                </Notice>
                <NoteLossWarning />
              </Show>
              <p class="buttons">
                <Show when={props.presentName !== ""}>
                  <button type="button" class="primary" onClick={() => void soulExport.download()}>
                    {texts.importing.savePresent(<bdi>{props.presentName}</bdi>)}
                  </button>
                </Show>
                <button
                  type="button"
                  class="danger"
                  disabled={answer.busy()}
                  onClick={() => void importSoul()}
                >
                  {texts.importing.confirm(<bdi>{seen().name}</bdi>)}
                </button>
              </p>
            </Show>
          </section>
        )}
      </Show>
    </form>
  );
};
