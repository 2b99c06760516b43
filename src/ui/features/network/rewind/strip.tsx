/** The strip above the log: the events over the remembered time, and a slider for the moment. */

import { createMemo, Index, Show } from "solid-js";
import type { TimelineView } from "../../../../app/services/recall/timeline.ts";
import { formatPoints } from "../../../../locales/formats.ts";
import { createScrubHandlers } from "../../../base/scrub.ts";
import { Prose } from "../../../components/nara-name.tsx";
import { useDisplay } from "../../../context/display-context.ts";
import { createQueryWith } from "../../../context/query.ts";
import { buildLadder } from "../../../naras/clout-ladder.ts";
import { useNetworkTexts } from "../base/network-texts.ts";
import { QueryError } from "../base/panel.tsx";
import type { NetworkSource } from "../base/source.ts";
import { useMomentTexts } from "./moment-texts.ts";
import type { Rewind } from "./rewind.ts";
import { forgottenBars, scaleOf } from "./strip-scale.ts";
import "./strip.css";

export const Strip = ({ rewind }: { readonly rewind: Rewind }) => {
  const texts = useNetworkTexts("rewind");
  const { moment, memory } = useMomentTexts();
  let element!: HTMLElement;
  const label = (): string => {
    const atMs = rewind.atMs();
    return atMs === undefined ? texts.now : moment(atMs);
  };
  return (
    <section ref={element} class="rewind" aria-label={texts.title}>
      <header>
        <strong>{label()}</strong>
        <Show when={rewind.atMs() !== undefined} fallback={<small>{texts.hint}</small>}>
          <button
            type="button"
            class="primary"
            onClick={() => {
              element.querySelector<HTMLElement>("[role=slider]")?.focus();
              rewind.moveTo(undefined, true);
            }}
          >
            {texts.live}
          </button>
        </Show>
      </header>
      <div class="rewind-track">
        <Show when={rewind.timeline()}>
          {(timeline) => <Slider rewind={rewind} timeline={timeline()} label={label()} />}
        </Show>
      </div>
      <QueryError error={rewind.error()} />
      <Show when={rewind.past()}>
        {(past) => (
          <p class="rewind-caption">
            <Prose text={memory(past(), rewind.source.view.me.name)} />{" "}
            <Show when={past().state === "remembered"}>
              <Leader source={rewind.source} atMs={past().atMs} />
            </Show>
          </p>
        )}
      </Show>
    </section>
  );
};

const Slider = (props: {
  readonly rewind: Rewind;
  readonly timeline: TimelineView;
  readonly label: string;
}) => {
  const { atMs, moveTo, isIncomplete } = props.rewind;
  const texts = useNetworkTexts("rewind");
  const scale = createMemo(() => scaleOf(props.timeline));
  const highest = createMemo(() => Math.max(1, ...props.timeline.counts));
  const scrub = createScrubHandlers(({ clientX, currentTarget }, isFinal) => {
    const { left, width } = currentTarget.getBoundingClientRect();
    moveTo(scale().momentAt((clientX - left) / width), isFinal);
  });
  return (
    <div
      role="slider"
      tabIndex={0}
      aria-label={texts.slider}
      aria-valuenow={Math.round(100 * scale().shareOf(atMs()))}
      aria-valuetext={props.label}
      {...scrub}
      onKeyDown={(event) => {
        const target = scale().move(event.key, atMs());
        if (target === null || event.altKey || event.metaKey) return;
        event.preventDefault();
        moveTo(target);
      }}
    >
      <Show when={props.timeline.hasForgotten}>
        <small style={{ "flex-grow": forgottenBars }}>
          {isIncomplete() ? "…" : texts.forgotten}
        </small>
      </Show>
      <Index each={props.timeline.counts}>
        {/* The square root keeps quiet hours visible beside a busy one. */}
        {(count) => <i style={{ height: `${100 * Math.sqrt(count() / highest())}%` }} />}
      </Index>
      <b style={{ left: `${100 * scale().shareOf(atMs())}%` }} />
    </div>
  );
};

/** Names who was first on the ladder. */
const Leader = (props: { readonly source: NetworkSource; readonly atMs: number }) => {
  const texts = useNetworkTexts("rewind");
  const { kindOf, shownName } = useDisplay().names;
  const scores = createQueryWith(props.source, "replayClout", () => [props.atMs], { key: "name" });
  const sentence = () => {
    const { people } = buildLadder(props.source.view, kindOf, scores.value() ?? []);
    const [first, ...others] = people.filter(({ place }) => place === 1);
    if (first === undefined) return scores.error() ?? "";
    const points = formatPoints(first.points);
    return kindOf(first.name) === "me" && others.length === 0
      ? texts.youLed(points)
      : texts.led(shownName(first.name), others.length, points);
  };
  return <Prose boldNames text={sentence()} />;
};
