/**
 * The memory tab of the inspector dialog ("Under the hood"). It shows how full the ledger is, and
 * which events were removed and why. It also links to the notebook (the user's private note), and
 * exports or imports the events as a file.
 */
import { createSignal, Show } from "solid-js";
import type { LossReason, MemoryOfKind } from "../../../app/view/view.ts";
import {
  type CommandResults,
  type MemoryChoice,
  maxMemoryEvents,
  minMemoryEvents,
} from "../../../worker/protocol.ts";
import { useTexts } from "../../base/display-context.ts";
import { downloadFile } from "../../base/downloads.ts";
import { Link } from "../../base/navigation.tsx";
import { usePage } from "../../base/page-context.ts";
import { Bar, createSettingChanges, Select } from "../../components/controls.tsx";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { DropTable, Section, Table } from "./components.tsx";
import { countImportRejections } from "./descriptions.ts";

export const MemoryTab = () => {
  const { client, catalogue } = usePage();
  const { memory: texts, common, kindNames, notebook } = catalogue;
  const { memory } = client.view;
  const { feedback, change } = createSettingChanges();
  const choose = (changes: Partial<MemoryChoice>) =>
    change({ setting: "memory", value: { ...client.settings().memory, ...changes } });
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
        <Feedback feedback={feedback} />
        <Table
          label={texts.title}
          items={memory.kinds}
          columns={[
            [texts.kindColumn, ({ kind }) => kindNames[kind]],
            [texts.storedColumn, ({ held }) => common.count(held)],
            [texts.evictedColumn, forgottenOf],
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
      <EventsFile />
    </>
  );
};

const EventsFile = () => {
  const { client } = usePage();
  const texts = useTexts("memory").file;
  const [imported, setImported] = createSignal<CommandResults["importEvents"]>();
  const feedback = createFeedback();
  const exportFile = async (): Promise<void> => {
    const result = await feedback.request("exportEvents", []);
    if (!result.ok) return;
    const name = `${client.view.me.name}.memories.jsonl`;
    downloadFile(name, result.value.dump);
    feedback.show(texts.exported(result.value.events, name));
  };
  const importFile = async (input: HTMLInputElement): Promise<void> => {
    const dump = input.files?.[0];
    if (dump === undefined) return;
    setImported(undefined);
    const result = await feedback.request("importEvents", [dump], texts.importing);
    input.value = "";
    if (!result.ok) return;
    const { stored, dropped } = setImported(result.value);
    const rejected = rejections().reduce((sum, { count }) => sum + count, 0);
    feedback.show(texts.imported(stored, dropped.duplicate ?? 0, rejected));
  };
  const rejections = () => {
    const report = imported();
    return report
      ? countImportRejections(report).filter(({ reason }) => reason !== "duplicate")
      : [];
  };
  return (
    <Section title={texts.title} help={texts.introduction}>
      <div class="buttons">
        <button type="button" disabled={feedback.busy()} onClick={exportFile}>
          {texts.export}
        </button>
        <label class="button file-button">
          {texts.import}
          <input
            type="file"
            class="hidden"
            accept=".jsonl,.ndjson,.json,.txt"
            disabled={feedback.busy()}
            onChange={({ currentTarget }) => void importFile(currentTarget)}
          />
        </label>
        <Feedback feedback={feedback} />
      </div>
      <DropTable drops={rejections()} />
      <Show when={imported()?.firstBad[0]}>{(bad) => <p>{texts.firstBadLine(bad().line)}</p>}</Show>
    </Section>
  );
};
