/**
 * Draws naras, the links between them and their traffic. It fills its container, and belongs on a
 * background with the class `night`.
 */

import { createMemo, createSignal, For, Index, type JSX, onCleanup, Show } from "solid-js";
import { unknownAppearance } from "../../../../../shared/creature/drawing.ts";
import { Creature } from "../../../../components/creature.tsx";
import { useDisplay } from "../../../../context/display-context.ts";
import type { LayoutInput, SkyLayout, Slot } from "./layout.ts";
import type { SkyLink, SkyNode } from "./model.ts";
import { routeBetween } from "./route.ts";
import { type SignalFeed, TrafficLayer, type TrafficPlayback } from "./traffic-layer.tsx";
import "./sky.css";

interface SkyProps extends TrafficPlayback {
  /** The accessible name. */
  readonly label: string;
  /** The most important first, because the last ones are left out if the sky is full. */
  readonly nodes: readonly SkyNode[];
  /** The name of the node from which the bearings were taken. */
  readonly centre?: string;
  readonly layOut: (input: LayoutInput, previous?: SkyLayout) => SkyLayout;
  /** Links that are added together appear in this order. */
  readonly links: readonly SkyLink[];
  /** Not reactive. */
  readonly feed: SignalFeed;
  readonly selected: string | undefined;
  readonly onSelect: (name: string | undefined) => void;
  readonly formatRtt: (rttMs: number) => string;
  readonly partitionLabel?: string;
  /** Renders what a nara carries below its name. The layout must leave space for it. */
  readonly carried?: (name: string) => JSX.Element;
  /** Renders something on top of the sky. */
  readonly overlay?: (layout: () => SkyLayout) => JSX.Element;
  /** Renders the line below the sky. */
  readonly legend?: (layout: () => SkyLayout) => JSX.Element;
}

const byValue = { equals: (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b) };
const arrowSteps: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowUp: -1,
  ArrowRight: 1,
  ArrowDown: 1,
};

export const Sky = (props: SkyProps) => {
  const [size, setSize] = createSignal({ width: 0, height: 0, fontPx: 0 }, byValue);
  const observer = new ResizeObserver((entries) => {
    for (const { target } of entries) {
      const fontPx = Number.parseFloat(getComputedStyle(target).fontSize);
      // The legend depends on the layout, and can resize the sky, which an observer must not do.
      requestAnimationFrame(() =>
        setSize({ width: target.clientWidth, height: target.clientHeight, fontPx }),
      );
    }
  });
  onCleanup(() => observer.disconnect());

  const nodes = createMemo(() => new Map(props.nodes.map((node) => [node.name, node])));
  const input = createMemo(
    (): LayoutInput => ({
      ...size(),
      centre: props.centre,
      nodes: props.nodes.map(({ name, bearing, stop, isSeparated, isAsleep }) => ({
        name,
        bearing,
        stop,
        isSeparated,
        isAsleep,
      })),
    }),
    undefined,
    byValue,
  );
  const layout = createMemo<SkyLayout>((previous) => props.layOut(input(), previous));
  const names = createMemo(() => [...layout().slots.keys()]);

  // Roving tabindex: the sky is one tab stop, and the arrow keys move within it.
  const [focused, setFocused] = createSignal<string>();
  const tabStop = createMemo(() => names().find((name) => name === focused()) ?? names()[0]);
  const moveFocus: JSX.EventHandler<HTMLElement, KeyboardEvent> = (event) => {
    const step = arrowSteps[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const buttons = [...event.currentTarget.querySelectorAll("button")];
    buttons.at((names().indexOf(tabStop() ?? "") + step) % buttons.length)?.focus();
  };

  return (
    <>
      <div class="sky-field" ref={(element) => observer.observe(element)}>
        <Show when={size().width > 0}>
          <svg class="sky-lines" aria-hidden="true">
            <Scale layout={layout()} formatRtt={props.formatRtt} />
            <Index each={props.links}>
              {(link, index) => <Arrow link={link()} index={index} slots={layout().slots} />}
            </Index>
          </svg>
          <Show when={layout().partitionX !== undefined}>
            <p class="sky-partition" style={{ translate: `${layout().partitionX}px` }}>
              <b>{props.partitionLabel}</b>
            </p>
          </Show>
          <TrafficLayer
            {...size()}
            {...layout()}
            feed={props.feed}
            isPaused={props.isPaused}
            sceneKey={props.sceneKey}
          />
          <div class="sky-naras" role="toolbar" aria-label={props.label} onKeyDown={moveFocus}>
            <For each={names()}>
              {(name) => (
                <Nara
                  name={name}
                  carried={props.carried?.(name)}
                  node={nodes().get(name)}
                  slot={layout().slots.get(name)}
                  isUnplaced={(props.centre ?? name) !== name && !nodes().get(name)?.bearing}
                  isSelected={name === props.selected}
                  isDimmed={name !== (props.selected ?? name)}
                  isTabStop={name === tabStop()}
                  onFocus={() => setFocused(name)}
                  onClick={() => props.onSelect(name === props.selected ? undefined : name)}
                />
              )}
            </For>
          </div>
          {props.overlay?.(layout)}
        </Show>
      </div>
      <p class="sky-legend">{size().width > 0 && props.legend?.(layout)}</p>
    </>
  );
};

interface NaraProps {
  readonly name: string;
  readonly node: SkyNode | undefined;
  readonly slot: Slot | undefined;
  readonly carried: JSX.Element;
  readonly isUnplaced: boolean;
  readonly isSelected: boolean;
  readonly isDimmed: boolean;
  readonly isTabStop: boolean;
  readonly onFocus: () => void;
  readonly onClick: () => void;
}

const Nara = (props: NaraProps) => {
  const { appearanceOf } = useDisplay();
  // Drawing a creature is expensive, so other changes of the node must not trigger it.
  const appearance = createMemo(() => appearanceOf(props.name) ?? unknownAppearance);
  const isAsleep = createMemo(() => props.node?.isAsleep ?? false);
  return (
    <button
      type="button"
      class="sky-nara"
      classList={{
        "is-asleep": isAsleep(),
        "is-unplaced": props.isUnplaced,
        "is-dimmed": props.isDimmed,
      }}
      data-lines={props.slot?.lines}
      aria-pressed={props.isSelected}
      tabindex={props.isTabStop ? 0 : -1}
      title={props.node?.label}
      style={{
        translate: `calc(${props.slot?.x}px - 50%) calc(${props.slot?.y}px - 50%)`,
        width: `${props.slot?.width}px`,
        height: `${props.slot?.height}px`,
      }}
      onFocus={props.onFocus}
      onClick={props.onClick}
    >
      <span
        class="sky-creature"
        data-category={props.node?.ring}
        style={{ width: `${props.slot?.creaturePx}px` }}
      >
        <Creature appearance={appearance()} asleep={isAsleep()} />
      </span>
      <bdi translate="no">{props.node?.label}</bdi> {props.carried}
      <small dir="auto" data-category={props.node?.badge?.tone}>
        {props.node?.badge?.text ?? props.node?.note}
      </small>
    </button>
  );
};

const Scale = (props: Pick<SkyProps, "formatRtt"> & { readonly layout: SkyLayout }) => (
  <Index each={props.layout.rings}>
    {(ring) => (
      <g class="sky-scale">
        <ellipse cy={ring().centreY} rx={ring().radii.x} ry={ring().radii.y} />
        <Show when={ring().label}>
          {(label) => (
            <text x={label().x} y={label().y}>
              {props.formatRtt(ring().rttMs)}
            </text>
          )}
        </Show>
      </g>
    )}
  </Index>
);

const Arrow = (
  props: Pick<SkyLayout, "slots"> & { readonly link: SkyLink; readonly index: number },
) => {
  // Routing is expensive, so an equal link must not trigger it.
  const ends = createMemo(() => [props.link.from, props.link.to], undefined, byValue);
  const shape = createMemo(() => {
    const [from, to] = ends().map((name) => props.slots.get(name));
    if (!from || !to) return undefined;
    const { path, at, start, end } = routeBetween(from, to, props.slots);
    const { x, y, angle } = at(end);
    return {
      path: path(start, end),
      head: `translate(${x} ${y}) rotate(${(angle * 180) / Math.PI})`,
    };
  });
  return (
    <Show when={shape()}>
      {(shown) => (
        <g class="sky-link" data-category={props.link.tone} style={{ "--index": props.index }}>
          <path d={shown().path} pathLength="1" />
          <polygon points="1,0 -10,5 -7,0 -10,-5" transform={shown().head} />
        </g>
      )}
    </Show>
  );
};
