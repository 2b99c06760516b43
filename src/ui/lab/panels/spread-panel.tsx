/** How far the followed event has spread: as a step chart, or as a list of who did what with it. */
import { scaleLinear } from "d3-scale";
import { createMemo, createSignal, Index, Show } from "solid-js";
import type { EventSpread } from "../../../lab/contract/snapshot.ts";
import { NamesIn } from "../../components/nara-name.tsx";
import { useDisplay } from "../../context/display-context.ts";
import { useNetworkTexts } from "../../features/network/base/network-texts.ts";
import { Panel } from "../../features/network/base/panel.tsx";
import { useLab } from "../base/lab-context.ts";
import { formatRunTime } from "../base/run-time.ts";
import { countHolders } from "./comparisons.ts";
import { LabLine, useWording } from "./lines.tsx";
import "./panels.css";

export const SpreadPanel = () => {
  const { frame } = useLab();
  const texts = useLab().texts.panels.spread;
  const { describeEvent, describeFates } = useWording();
  const [isListed, setListed] = createSignal(false);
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
  const unaware = () => frame.naras.flatMap(({ name }) => (states().has(name) ? [] : name));
  const toggle = (
    <button
      type="button"
      classList={{ primary: isListed() }}
      aria-pressed={isListed()}
      onClick={() => setListed(!isListed())}
    >
      {texts.list}
    </button>
  );
  return (
    <Panel title={texts.title} class="lab-panel" controls={frame.spread && toggle}>
      <Show when={frame.spread} fallback={<Invitation />}>
        {(spread) => (
          <>
            <p class="principle">
              <NamesIn text={describeEvent(spread().event)} /> · {tallies().join(", ")}
            </p>
            <Show when={isListed()} fallback={<Chart fates={spread().fates} />}>
              <ul class="spread-list" tabindex="0" aria-label={texts.list}>
                <Index each={describeFates(spread())}>
                  {(line) => (
                    <li>
                      <LabLine {...line()} />
                    </li>
                  )}
                </Index>
                <li class="soft" hidden={unaware().length === 0}>
                  {texts.unaware} <NamesIn text={unaware().join(", ")} />
                </li>
              </ul>
            </Show>
          </>
        )}
      </Show>
    </Panel>
  );
};

const Invitation = () => {
  const { frame, act, texts } = useLab();
  const { shownName } = useDisplay().names;
  const tease = () => {
    const [nara, target] = frame.naras.filter(({ state }) => state === "running");
    return nara && target && ({ type: "tease", nara: nara.name, target: target.name } as const);
  };
  return (
    <div class="spread-invitation">
      <p>{texts.panels.spread.invitation}</p>
      {/* In an experiment, the button would compete with that of the step. */}
      <Show when={!frame.guide && tease()}>
        {(action) => (
          <button type="button" onClick={() => act(action())}>
            {texts.panels.spread.tease(shownName(action().nara), shownName(action().target))}
          </button>
        )}
      </Show>
    </div>
  );
};

/** Coordinates are percentages of the plot. The event begins at 10, so that its first step shows. */
const Chart = (props: Pick<EventSpread, "fates">) => {
  const { frame } = useLab();
  const texts = useLab().texts.panels.spread;
  const { timeline } = useNetworkTexts("life");
  const steps = createMemo(() => countHolders(props.fates));
  const startMs = () => steps()[0]?.atMs ?? frame.nowMs;
  const scale = createMemo(() => scaleLinear([startMs(), frame.nowMs + 1], [10, 100]));
  const x = (atMs = frame.nowMs + 1) => Math.max(0, scale()(atMs));
  const y = (count: number) => 100 - (100 * count) / frame.naras.length;
  const corners = () => steps().map(({ atMs, count }) => `H${x(atMs)}V${y(count)}`);
  const count = () => steps().at(-1)?.count ?? 0;
  return (
    <div class="spread-chart">
      <svg role="img" aria-label={texts.chart}>
        <Index each={frame.disruptions}>
          {(span) => {
            const width = () => x(span().untilMs) - x(span().fromMs);
            return (
              <svg
                aria-hidden="true"
                data-type={span().type}
                x={`${x(span().fromMs)}%`}
                width={`${width()}%`}
              >
                <rect width="100%" height="100%" />
                <text x="50%" y={span().type === "partition" ? "12%" : "88%"}>
                  {width() > 20 && texts.disruptions[span().type]}
                </text>
              </svg>
            );
          }}
        </Index>
        <svg aria-hidden="true" viewBox="0 0 100 100" preserveAspectRatio="none">
          <path d={`M0 100${corners().join("")}H100`} />
        </svg>
        <text x="-1em">{frame.naras.length}</text>
        <text x="-1em" y="100%">
          0
        </text>
        <text x="100%" dx="1em" y={`${y(count())}%`} font-weight="bold">
          {count()}
        </text>
        <text x="10%" y="100%" dy="1.1em">
          {formatRunTime(startMs())}
        </text>
        <text x="97%" y="100%" dy="1.1em">
          {timeline.now}
        </text>
      </svg>
    </div>
  );
};
