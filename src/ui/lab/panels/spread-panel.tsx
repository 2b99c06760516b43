/** How far the followed event has spread. */

import { createMemo, Index, Show } from "solid-js";
import { countHolders } from "../../../lab/contract/comparisons.ts";
import { Prose } from "../../components/nara-name.tsx";
import { Panel } from "../../features/network/base/panel.tsx";
import { useLab } from "../base/lab-context.ts";
import { leadingGuide } from "../base/topic.ts";
import { LabLine, useWording } from "./lines.tsx";
import { StepChart } from "./step-chart.tsx";
import "./panels.css";

export const SpreadPanel = () => {
  const { frame, player } = useLab();
  const texts = useLab().texts.panels.spread;
  const { describeEvent, describeFates } = useWording();
  const states = createMemo(
    () => new Map(frame.spread?.fates.map((fate) => [fate.nara, fate.type])),
  );
  const count = (type: string) => [...states().values()].filter((state) => state === type).length;
  const tallies = () => [
    texts.known(count("stored"), frame.naras.length),
    ...Object.entries(texts.tallies).flatMap(([type, label]) =>
      count(type) > 0 ? `${label} ${count(type)}` : [],
    ),
  ];
  const unfollow = (
    <Show when={!leadingGuide(frame)}>
      <button type="button" class="link" onClick={() => void player.focus({ event: null })}>
        {texts.unfollow}
      </button>
    </Show>
  );
  return (
    <Panel title={texts.title} class="lab-panel" controls={unfollow}>
      <p class="principle">
        <Show when={frame.spread} fallback={texts.nothingYet}>
          {(spread) => (
            <>
              <Prose boldNames text={describeEvent(spread().event)} /> · {tallies().join(", ")}
            </>
          )}
        </Show>
      </p>
      <StepChart
        label={texts.chart}
        steps={countHolders(frame.spread?.fates ?? [])}
        range={[0, frame.naras.length]}
        untilMs={frame.nowMs}
        bands={frame.disruptions}
      />
      {/* Outside an experiment, the journal has these lines. */}
      <Show when={leadingGuide(frame) && frame.spread}>
        {(spread) => (
          <ul class="spread-list">
            <Index each={describeFates(spread())}>
              {(line) => (
                <li>
                  <LabLine {...line()} />
                </li>
              )}
            </Index>
          </ul>
        )}
      </Show>
    </Panel>
  );
};
