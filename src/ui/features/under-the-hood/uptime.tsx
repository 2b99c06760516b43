/** One bar for each of the last days, which shows when a nara was online. */

import { Index, Show } from "solid-js";
import { askNara } from "../../base/ask-nara.ts";
import { usePage, useTexts } from "../../base/page-context.ts";
import { type AwakeDay, awakeDays } from "./awake-days.ts";
import { Section } from "./parts.tsx";

const pollIntervalMs = 15_000;

export const Uptime = (props: { readonly name: string }) => {
  const { now } = usePage();
  const texts = useTexts("hood");
  const life = askNara("life", () => ({ name: props.name }), { everyMs: pollIntervalMs }).value;
  const days = () => awakeDays(life()?.online ?? [], now());
  return (
    <Show when={days().length > 0}>
      <Section title={texts.uptime}>
        <ul class="awake">
          <Index each={days()}>{(day) => <Day day={day()} />}</Index>
        </ul>
      </Section>
    </Show>
  );
};

const Day = (props: { readonly day: AwakeDay }) => {
  const { age } = useTexts("common");
  const { weekday } = useTexts("dates");
  return (
    <li>
      <span>{weekday(props.day.startMs)}</span>
      <svg aria-hidden="true">
        <Index each={props.day.spans}>
          {(span) => (
            <rect
              x={`${100 * span().from}%`}
              width={`${100 * Math.max(0.006, span().to - span().from)}%`}
              height="100%"
            />
          )}
        </Index>
      </svg>
      <span class="soft">{age(props.day.awakeMs)}</span>
    </li>
  );
};
