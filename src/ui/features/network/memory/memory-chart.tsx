/** Draws what a nara remembers and has forgotten, as a chart or as a table. */
import { Index } from "solid-js";
import { useTexts } from "../../../context/display-context.ts";
import { useNetworkTexts } from "../base/network-texts.ts";
import { CategoryDot } from "../base/panel.tsx";
import type { ChartLayout, TableRow } from "./memory-model.ts";
import "./memory.css";

const percent = (share: number): string => `${(100 * share).toFixed(1)}%`;

export const MemoryChart = (props: { readonly layout: ChartLayout }) => {
  const texts = useNetworkTexts("memory");
  const { tiers, forgottenFirst, keptLongest } = useNetworkTexts("page");
  return (
    <div class="memory-chart" role="img" aria-label={texts.chartLabel}>
      <b>{forgottenFirst}</b>
      <Index each={props.layout.rows}>
        {(row) => (
          <div class="memory-row" data-category={row().tier}>
            <span>{tiers[row().tier]}</span>
            <svg aria-hidden="true">
              <Index each={row().dots}>
                {(dot) => (
                  <circle
                    cx={percent(dot().x)}
                    cy={percent(dot().y)}
                    r="3"
                    data-fate={dot().isForgotten ? "forgotten" : "remembered"}
                  />
                )}
              </Index>
            </svg>
          </div>
        )}
      </Index>
      <b>{keptLongest}</b>
      <div class="memory-axis">
        <Index each={props.layout.ticks}>
          {(tick) => <span style={{ "--x": tick().x }}>{texts.tick(tick().ageMs)}</span>}
        </Index>
      </div>
      <p class="memory-legend">
        <span data-fate="remembered">{texts.remembered}</span>
        <span data-fate="forgotten">{texts.forgotten}</span>
        <span>{texts.eventsPerDot(props.layout.eventsPerDot)}</span>
      </p>
    </div>
  );
};

export const MemoryTable = (props: { readonly rows: readonly TableRow[] }) => {
  const texts = useNetworkTexts("memory");
  const { tiers } = useNetworkTexts("page");
  const { count, age } = useTexts("common");
  const countAndAges = (events: number, { newestMs, oldestMs }: TableRow["rememberedAges"]) => (
    <>
      {count(events)}{" "}
      {events > 0 && <small>{texts.ages([...new Set([newestMs, oldestMs].map(age))])}</small>}
    </>
  );
  return (
    <table class="memory-table" aria-label={texts.tableLabel}>
      <thead>
        <tr>
          <th scope="col">{texts.kind}</th>
          <th scope="col">{texts.remembered}</th>
          <th scope="col">{texts.forgotten}</th>
        </tr>
      </thead>
      <tbody>
        <Index each={props.rows}>
          {(row) => (
            <tr>
              <th scope="row">
                <CategoryDot category={row().tier} /> {tiers[row().tier]}
              </th>
              <td>{countAndAges(row().remembered, row().rememberedAges)}</td>
              <td>{countAndAges(row().forgotten, row().forgottenAges)}</td>
            </tr>
          )}
        </Index>
      </tbody>
    </table>
  );
};
