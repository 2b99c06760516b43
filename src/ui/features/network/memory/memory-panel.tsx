/** The panel that shows what a nara remembers, has forgotten, and has recovered from its neighbours. */
import { createMemo, createSignal, For, type JSX, Show } from "solid-js";
import type { MemoryStats } from "../../../../app/services/memory/memory.ts";
import type { MeshView } from "../../../../app/view/view.ts";
import { memoryTiers } from "../../../../worker/protocol.ts";
import { Face } from "../../../components/creature.tsx";
import { useDisplay } from "../../../context/display-context.ts";
import { createQueryWith } from "../../../context/query.ts";
import { useNetworkTexts } from "../base/network-texts.ts";
import { Panel, Principle, QueryError } from "../base/panel.tsx";
import type { PanelProps } from "../base/source.ts";
import { MemoryChart, MemoryTable } from "./memory-chart.tsx";
import { layOutChart, tableRowsOf, totalsOf } from "./memory-model.ts";

export interface MemoryPanelProps extends PanelProps {
  /** A link to where the ledger's size can be changed. */
  readonly resizeLink?: JSX.Element;
}

export const MemoryPanel = (props: MemoryPanelProps) => {
  const texts = useNetworkTexts("memory");
  const { view } = props.source;
  const [showsTable, setShowsTable] = createSignal(false);
  const query = createQueryWith(
    props.source,
    "describeMemory",
    () => [props.selection.nara ?? null],
    {
      pollIntervalMs: 2000,
      refetchOn: () => view.mesh.recoveryProgress?.eventCount,
    },
  );
  return (
    <Panel
      title={texts.title}
      class="memory-panel"
      controls={
        <>
          {props.resizeLink}
          <button type="button" onClick={() => setShowsTable(!showsTable())}>
            {showsTable() ? texts.chart : texts.table}
          </button>
        </>
      }
    >
      <QueryError error={query.error()} />
      <Show when={!query.error() && query.value()}>
        {(stats) => {
          const layout = createMemo(() => layOutChart(stats()));
          return (
            <div class="memory-body" tabindex="0">
              <Summary stats={stats()} nara={props.selection.nara} />
              <Show when={showsTable()} fallback={<MemoryChart layout={layout()} />}>
                <MemoryTable rows={tableRowsOf(stats())} />
                <p class="memory-note">{texts.fullness(view.memory)}</p>
              </Show>
              <Show when={!props.selection.nara}>
                <Recovery mesh={view.mesh} />
              </Show>
            </div>
          );
        }}
      </Show>
    </Panel>
  );
};

const Summary = (props: { readonly stats: MemoryStats; readonly nara: string | undefined }) => {
  const texts = useNetworkTexts("memory");
  const { shownName } = useDisplay().names;
  const { tiers } = useNetworkTexts("page");
  const totals = createMemo(() => totalsOf(props.stats.series));
  return (
    <Principle name="hazy">
      <Show when={props.nara}>
        {(name) => texts.about(<bdi translate="no">{shownName(name())}</bdi>)}
      </Show>
      {texts.totals(totals().remembered, totals().forgotten, props.stats.isPartial)}{" "}
      {texts.order(memoryTiers.map((tier) => tiers[tier]))}
    </Principle>
  );
};

const maxFaces = 3;

/** Shows how the ledger, which is empty after a start, is being filled by the neighbours. */
const Recovery = (props: {
  readonly mesh: Pick<MeshView, "recoveryProgress" | "lastRecovery" | "missing">;
}) => {
  const texts = useNetworkTexts("memory").recovery;
  const recovery = () => props.mesh.recoveryProgress ?? props.mesh.lastRecovery;
  const text = (): string => {
    const { recoveryProgress, lastRecovery } = props.mesh;
    if (recoveryProgress !== null) return texts.running(recoveryProgress.eventCount);
    if (lastRecovery === null)
      return props.mesh.missing.includes("memories") ? texts.noMesh : texts.waiting;
    const { eventCount, sources } = lastRecovery;
    return texts.finished(eventCount, sources.length);
  };
  return (
    <p class="memory-note">
      <For each={recovery()?.sources.slice(0, maxFaces)}>
        {(name) => <Face name={name} size={18} />}
      </For>
      <span>{text()}</span>
    </p>
  );
};
