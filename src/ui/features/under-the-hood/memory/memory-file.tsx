/** Exports all remembered events to a file, and imports such a file. */
import { createSignal, For, onMount, Show } from "solid-js";
import type { CommandResults } from "../../../../worker/protocol.ts";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { Answer, createAnswer } from "../../../components/answer.tsx";
import { strong } from "../../../components/emphasis.tsx";
import { downloadFile } from "../../settings/download-file.ts";
import { importRefusals } from "../../settings/import-refusals.ts";

type Imported = CommandResults["import-events"];

export const MemoryFile = () => {
  const { client } = usePage();
  const texts = useTexts("memory");
  const [imported, setImported] = createSignal<Imported | undefined>();
  const exportAnswer = createAnswer();
  const importAnswer = createAnswer();

  const exportFile = async (): Promise<void> => {
    const result = await exportAnswer.waitFor(client.ask("export-events", {}));
    if (!result.ok) return;
    const { dump, events } = result.value;
    const name = `${client.view.me.name}.memories.jsonl`;
    downloadFile(name, dump);
    exportAnswer.show(texts.file.exported(events, name));
  };
  const importFile = async (input: HTMLInputElement): Promise<void> => {
    const dump = input.files?.[0];
    if (dump === undefined) return;
    setImported(undefined);
    const result = await importAnswer.waitFor(client.ask("import-events", { dump }));
    input.value = "";
    if (result.ok) setImported(result.value);
  };

  return (
    <section class="memory-file" aria-labelledby="memory-file-title">
      <h3 id="memory-file-title">{texts.file.title}</h3>
      <p>{texts.file.introduction}</p>
      <p class="buttons">
        <button type="button" disabled={exportAnswer.busy()} onClick={() => void exportFile()}>
          {texts.file.export}
        </button>
        <label class="button file-button">
          {texts.file.import}
          <input
            type="file"
            accept=".jsonl,.ndjson,.json,.txt"
            disabled={importAnswer.busy()}
            onChange={({ currentTarget }) => void importFile(currentTarget)}
          />
        </label>
      </p>
      <Answer answer={exportAnswer} />
      <Show when={importAnswer.busy()}>
        <p class="soft">{texts.file.importing}</p>
      </Show>
      <Answer answer={importAnswer} />
      <div role="status">
        <Show when={imported()}>{(result) => <ImportReport imported={result()} />}</Show>
      </div>
    </section>
  );
};

const ImportReport = (props: { readonly imported: Imported }) => {
  const texts = useTexts("memory");
  const common = useTexts("common");
  const { meanings } = useTexts("drops");
  const known = (): number => props.imported.refused.duplicate ?? 0;
  const refusals = () =>
    importRefusals(props.imported).filter(({ reason }) => reason !== "duplicate");
  const refused = (): number => refusals().reduce((sum, { count }) => sum + count, 0);
  let report!: HTMLDivElement;
  onMount(() => report.scrollIntoView({ block: "nearest" }));
  return (
    <div class="found" ref={report}>
      <p>{texts.file.imported(strong, props.imported.remembered, known(), refused())}</p>
      <Show when={refusals().length > 0}>
        <table class="count-table">
          <thead>
            <tr>
              <th scope="col">{texts.file.reasonColumn}</th>
              <th scope="col" class="number">
                {texts.file.eventsColumn}
              </th>
            </tr>
          </thead>
          <tbody>
            <For each={refusals()}>
              {(refusal) => (
                <tr>
                  <td>{meanings[refusal.reason]}</td>
                  <td class="number">{common.count(refusal.count)}</td>
                </tr>
              )}
            </For>
          </tbody>
        </table>
      </Show>
      <Show when={props.imported.firstBad[0]}>
        {(first) => <p class="help">{texts.file.firstBadLine(first().line)}</p>}
      </Show>
    </div>
  );
};
