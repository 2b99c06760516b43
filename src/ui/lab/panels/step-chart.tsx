/** A value over time, in front of the network's disruptions. */
import { scaleLinear } from "d3-scale";
import { createMemo, Index } from "solid-js";
import { useLab } from "../base/lab-context.ts";
import { formatRunTime } from "../base/run-time.ts";

interface StepChartProps {
  readonly label: string;
  /** Oldest first. */
  readonly steps: readonly { readonly atMs: number; readonly count: number }[];
  readonly range: readonly [min: number, max: number];
  readonly untilMs: number;
  readonly bands: readonly {
    readonly type: "partition" | "plazaOff" | "chaos";
    readonly fromMs: number;
    readonly untilMs?: number;
  }[];
}

/** Coordinates are percentages of the plot. */
export const StepChart = (props: StepChartProps) => {
  const texts = useLab().texts.panels.spread;
  const startMs = () => props.steps[0]?.atMs ?? props.untilMs;
  const scale = createMemo(() => scaleLinear([startMs(), props.untilMs + 1], [0, 100]).clamp(true));
  const x = (atMs = props.untilMs + 1) => scale()(atMs);
  const y = createMemo(() => scaleLinear(props.range, [100, 0]));
  const corners = () => props.steps.map(({ atMs, count }) => `H${x(atMs)}V${y()(count)}`);
  return (
    <div class="step-chart">
      <svg role="img" aria-label={props.label}>
        <Index each={props.bands}>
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
                  {width() > 35 && texts.disruptions[span().type]}
                </text>
              </svg>
            );
          }}
        </Index>
        <svg aria-hidden="true" viewBox="0 0 100 100" preserveAspectRatio="none">
          <path d={`M0 ${y()(props.steps[0]?.count ?? 0)}${corners().join("")}H100`} />
        </svg>
        <text x="-1.3em">{props.range[1]}</text>
        <text x="-1.3em" y="100%">
          {props.range[0]}
        </text>
        <text x="10%" y="100%" dy="1.1em">
          {formatRunTime(startMs())}
        </text>
        <text x="90%" y="100%" dy="1.1em">
          {formatRunTime(props.untilMs)}
        </text>
      </svg>
    </div>
  );
};
