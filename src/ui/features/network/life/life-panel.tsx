/** The panel about the selected nara: its life as a timeline, and all else that is known about it. */
import { createMemo, Show } from "solid-js";
import { Fold } from "../../../components/controls.tsx";
import { shownOnline } from "../../../connection/connection-status.ts";
import { useTexts } from "../../../context/display-context.ts";
import { createQueryWith } from "../../../context/query.ts";
import { useNetworkTexts } from "../base/network-texts.ts";
import { QueryError } from "../base/panel.tsx";
import type { PanelProps } from "../base/source.ts";
import { BeliefList, CheckpointChain } from "./beliefs.tsx";
import type { OpensEvents } from "./evidence-row.tsx";
import { milestonesOf, periodsOf } from "./life-model.ts";
import { DailyUptime, LifeTimeline } from "./life-timeline.tsx";
import { LifeFigures, NaraFacts } from "./nara-facts.tsx";
import "./life.css";

interface LifePanelProps extends Pick<PanelProps, "source"> {
  /** Shows the nara's events, and unfolds the one with this id. */
  readonly onShowLog: (event?: string) => void;
  /** Any text, not necessarily the name of a known nara. */
  readonly name: string;
}

const pollIntervalMs = 5000;

export const LifePanel = (props: LifePanelProps) => {
  const texts = useNetworkTexts("life");
  const { timeAgo } = useTexts("common");
  const { view } = props.source;
  const neighbour = createMemo(() => view.neighbours.find(({ name }) => name === props.name));
  const nara = () => (props.name === view.me.name ? view.me : neighbour());
  const uptime = createQueryWith(props.source, "describeUptime", () => [props.name], {
    pollIntervalMs,
    refetchOn: () => [neighbour()?.online, nara()?.restarts],
  });
  const chain = createQueryWith(props.source, "listCheckpoints", () => [props.name], {
    pollIntervalMs,
    refetchOn: () => view.checkpoints.ballot?.outcome,
  });
  const periods = createMemo(() => {
    const evidence = uptime.value();
    return evidence?.hasTimeline ? periodsOf(evidence, chain.value()?.[0]?.asOfMs) : [];
  });
  const hasEvidence = (): boolean =>
    periods().length > 0 || (uptime.value()?.life.lastSeenMs ?? 0) > 0;
  return (
    <div class="life-body">
      <QueryError error={uptime.error() ?? chain.error()} />
      <Show when={uptime.value()}>
        {(evidence) => (
          <Show when={hasEvidence()} fallback={<p class="soft">{texts.noEvidence}</p>}>
            <LifeFigures
              life={evidence().life}
              presumedMs={evidence().presumedMs}
              status={shownOnline(evidence().life, view)}
              checkpoints={chain.value()?.length}
            />
            <Show
              when={evidence().hasTimeline}
              fallback={
                <p class="soft">
                  {evidence().life.online !== "ONLINE" &&
                    `${texts.lastVisit(timeAgo(evidence().nowMs, evidence().life.lastSeenMs))} `}
                  {texts.noTimeline}
                </p>
              }
            >
              <LifeTimeline
                periods={periods()}
                milestones={milestonesOf(evidence(), chain.value() ?? [])}
                nowMs={evidence().nowMs}
                uptimeMs={evidence().life.uptimeMs}
                onOpenEvent={props.onShowLog}
              />
            </Show>
          </Show>
        )}
      </Show>
      <button type="button" class="link" onClick={() => props.onShowLog()}>
        {texts.showEvents}
      </button>
      <div class="life-folds">
        <Show when={nara() !== undefined || hasEvidence()}>
          <Fold title={texts.beliefs.title} startsOpen>
            <Beliefs {...props} onOpenEvent={props.onShowLog} />
          </Fold>
        </Show>
        <Show when={periods().length > 0}>
          <Fold title={texts.byDay}>
            <DailyUptime periods={periods()} />
          </Fold>
        </Show>
        <Show when={chain.value()}>
          {(checkpoints) => (
            <Fold title={texts.checkpoints.title}>
              <CheckpointChain
                chain={checkpoints()}
                castVotes={view.checkpoints.castVotes.filter(
                  ({ subject }) => subject === props.name,
                )}
                onOpenEvent={props.onShowLog}
              />
            </Fold>
          )}
        </Show>
        <Show when={nara()}>{(known) => <NaraFacts nara={known()} />}</Show>
      </div>
    </div>
  );
};

/** A separate component, so that the beliefs are queried only while they are unfolded. */
const Beliefs = (props: LifePanelProps & OpensEvents) => {
  const query = createQueryWith(props.source, "explainBeliefs", () => [props.name], {
    pollIntervalMs,
  });
  return (
    <>
      <QueryError error={query.error()} />
      <BeliefList beliefs={query.value() ?? []} onOpenEvent={props.onOpenEvent} />
    </>
  );
};
