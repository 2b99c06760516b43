/** How full the memory is, what was forgotten and why, a link to the notebook, and memories as a file. */
import { createSignal, Show } from "solid-js";
import type { LossReason, MemoryOfKind } from "../../../nara/view/view.ts";
import {
  type CommandResults,
  type MemoryChoice,
  maxMemoryEvents,
  minMemoryEvents,
} from "../../../worker/protocol.ts";
import { downloadFile } from "../../base/downloads.ts";
import { Link } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Bar, createSettingChanges, Select } from "../../components/controls.tsx";
import { importRefusals } from "./descriptions.ts";
import { DropTable, Section, Table } from "./parts.tsx";

export const Memory = () => {
  const { client, catalogue } = usePage();
  const { memory: texts, common, kindNames, notebook } = catalogue;
  const { memory } = client.view;
  const { answer, change } = createSettingChanges();
  const choose = (some: Partial<MemoryChoice>) =>
    change({ setting: "memory", value: { ...client.settings().memory, ...some } });
  const forgottenOf = ({ forgotten }: MemoryOfKind) =>
    Object.entries(forgotten).map(([reason, count]) => (
      <p>{`${common.count(count)}: ${texts.reasons[reason as LossReason]}`}</p>
    ));
  return (
    <>
      <Section title={texts.title} help={texts.introduction}>
        <p>{texts.fullness(memory.held, memory.capacity, memory.hearsay)}</p>
        <Bar percent={(100 * memory.held) / Math.max(1, memory.capacity)} />
        <div class="group">
          <Select
            label={texts.size}
            values={Object.keys(texts.modes) as MemoryChoice["mode"][]}
            labelOf={(mode) => texts.modes[mode]}
            chosen={client.settings().memory.mode}
            onChoose={(mode) => choose({ mode })}
          />
          <Show when={client.settings().memory.mode === "custom"}>
            <label class="setting">
              <span>{texts.number}</span>
              <input
                type="number"
                required
                min={minMemoryEvents}
                max={maxMemoryEvents}
                value={client.settings().memory.maxEvents}
                onChange={({ currentTarget: field }) =>
                  field.reportValidity() && choose({ maxEvents: field.valueAsNumber })
                }
              />
            </label>
          </Show>
        </div>
        <Answer answer={answer} />
        <Table
          label={texts.title}
          items={memory.kinds}
          columns={[
            [texts.kindColumn, ({ kind }) => kindNames[kind]],
            [texts.keptColumn, ({ held }) => common.count(held)],
            [texts.forgottenColumn, forgottenOf],
          ]}
        />
      </Section>
      <Section title={notebook.title} help={notebook.introduction}>
        <div class="buttons">
          <Link view="notebook" class="button">
            {notebook.open}
          </Link>
        </div>
      </Section>
      <MemoryFile />
    </>
  );
};

const MemoryFile = () => {
  const { client } = usePage();
  const texts = useTexts("memory").file;
  const [imported, setImported] = createSignal<CommandResults["importEvents"]>();
  const answer = createAnswer();
  const exportFile = async (): Promise<void> => {
    const result = await answer.ask("exportEvents", []);
    if (!result.ok) return;
    const name = `${client.view.me.name}.memories.jsonl`;
    downloadFile(name, result.value.dump);
    answer.show(texts.exported(result.value.events, name));
  };
  const importFile = async (input: HTMLInputElement): Promise<void> => {
    const dump = input.files?.[0];
    if (dump === undefined) return;
    setImported(undefined);
    const result = await answer.ask("importEvents", [dump], texts.importing);
    input.value = "";
    if (!result.ok) return;
    const { remembered, refused } = setImported(result.value);
    const rejected = refusals().reduce((sum, { count }) => sum + count, 0);
    answer.show(texts.imported(remembered, refused.duplicate ?? 0, rejected));
  };
  const refusals = () => {
    const report = imported();
    return report ? importRefusals(report).filter(({ reason }) => reason !== "duplicate") : [];
  };
  return (
    <Section title={texts.title} help={texts.introduction}>
      <div class="buttons">
        <button type="button" disabled={answer.busy()} onClick={exportFile}>
          {texts.export}
        </button>
        <label class="button file-button">
          {texts.import}
          <input
            type="file"
            class="hidden"
            accept=".jsonl,.ndjson,.json,.txt"
            disabled={answer.busy()}
            onChange={({ currentTarget }) => void importFile(currentTarget)}
          />
        </label>
        <Answer answer={answer} />
      </div>
      <DropTable drops={refusals()} />
      <Show when={imported()?.firstBad[0]}>{(bad) => <p>{texts.firstBadLine(bad().line)}</p>}</Show>
    </Section>
  );
};
