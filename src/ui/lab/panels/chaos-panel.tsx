/** How many beliefs are right during and after a chaos. */

import { createMemo, Show } from "solid-js";
import type { ChaosState } from "../../../lab/contract/snapshot.ts";
import { Panel } from "../../features/network/base/panel.tsx";
import { useLab } from "../base/lab-context.ts";
import { formatRunTime } from "../base/run-time.ts";
import { StepChart } from "./step-chart.tsx";

export const ChaosPanel = (props: {
  readonly chaos: ChaosState;
  /** Omits the notes below the chart. */
  readonly isBrief?: boolean;
}) => {
  const { frame } = useLab();
  const texts = useLab().texts.panels.chaos;
  const percentages = createMemo(() =>
    props.chaos.scores.map(({ atMs, right, total }) => ({
      atMs,
      count: total > 0 ? (100 * right) / total : 100,
    })),
  );
  const floor = () =>
    10 * Math.floor(Math.min(50, ...percentages().map(({ count }) => count)) / 10);
  const latest = () => props.chaos.scores.at(-1) ?? { atMs: frame.nowMs, right: 0, total: 0 };
  const describePhase = () =>
    (frame.nowMs < props.chaos.healsAtMs ? texts.raging : texts.healed)(
      formatRunTime(props.chaos.healsAtMs),
    );
  return (
    <Panel title={texts.title} class="lab-panel">
      <p class="principle">
        {describePhase()}{" "}
        {texts.score(formatRunTime(latest().atMs), latest().right, latest().total)}
      </p>
      <StepChart
        label={texts.title}
        steps={percentages()}
        range={[floor(), 100]}
        untilMs={latest().atMs}
        bands={[{ type: "chaos", fromMs: 0, untilMs: props.chaos.healsAtMs }]}
      />
      <Show when={!props.isBrief}>
        <p class="principle">{texts.delay}</p>
        <p class="principle">{texts.criterion}</p>
      </Show>
    </Panel>
  );
};
