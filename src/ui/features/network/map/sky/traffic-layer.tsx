/**
 * Draws ripples and comets on one canvas, and their labels as text. It requests frames only while
 * something moves. A frame costs as much as the canvas is large, so the canvas covers only the
 * signals. With reduced motion, each signal is a still picture.
 */
import {
  createComputed,
  createEffect,
  createMemo,
  createSignal,
  For,
  mapArray,
  on,
  onCleanup,
  untrack,
} from "solid-js";
import type { Cancel } from "../../../../../nara/base/ports.ts";
import { runAfter } from "../../../../base/scoped.ts";
import { useDisplay } from "../../../../context/display-context.ts";
import type { Size } from "./geometry.ts";
import { creatureCentre, type Slot } from "./layout.ts";
import type { SkySignal, SkyTone } from "./model.ts";
import {
  cometTailPx,
  type Flight,
  flightOf,
  paintedArea,
  rippleRadius,
  type ShownSignal,
  type TrafficStage,
  withSignal,
} from "./traffic.ts";

export type SignalFeed = (listener: (signals: readonly SkySignal[]) => void) => Cancel;

export interface TrafficPlayback {
  /** Freezes the signals. Those that arrive meanwhile are shown halfway. */
  readonly isPaused?: boolean | undefined;
  /** A change discards the signals, because they belong to another time. */
  readonly sceneKey?: unknown;
}

interface TrafficProps extends TrafficPlayback, Omit<TrafficStage, "measure"> {
  readonly fontPx: number;
  readonly feed: SignalFeed;
}

/** The moment of an animation that is shown with reduced motion. */
const stillProgress = 0.55;
/** The age of a signal that arrives during a pause. */
const headStartMs = 900;
/** Matches sky.css. */
const labelEm = 0.85;

export const TrafficLayer = (props: TrafficProps) => {
  const { reducedMotion } = useDisplay();
  const canvas = (<canvas />) as HTMLCanvasElement;
  const pen = canvas.getContext("2d");
  if (pen === null) return undefined;
  const [shown, setShown] = createSignal<readonly ShownSignal[]>([]);
  const style = getComputedStyle(document.documentElement);
  const colours: Partial<Record<SkyTone, string>> = {};
  const colourOf = (tone: SkyTone) =>
    (colours[tone] ??= style.getPropertyValue(`--category-${tone}`));

  // Signals have a clock of their own, which stands still during a pause.
  const isPaused = createMemo(() => props.isPaused ?? false);
  const clock = createMemo(
    (previous: () => number) => {
      const [baseMs, sinceMs] = [previous(), performance.now()];
      return isPaused() ? () => baseMs : () => baseMs + performance.now() - sinceMs;
    },
    () => 0,
  );
  const nowMs = () => clock()();
  createComputed(
    on(
      createMemo(() => props.sceneKey),
      () => setShown([]),
    ),
  );
  // When the naras move, a frozen flight takes another route, and would leave its label behind.
  const withoutFlightLabel = (entry: ShownSignal) =>
    entry.signal.type === "flight" ? { ...entry, labelBox: undefined } : entry;
  createComputed(
    on(
      createMemo(() => props.slots),
      () => isPaused() && setShown((all) => all.map(withoutFlightLabel)),
    ),
  );
  const routed = createMemo(
    mapArray(shown, (entry) => ({
      ...entry,
      flight: createMemo(() => flightOf(entry.signal, props)),
    })),
  );

  const measure = (label: string): Size => {
    pen.font = `700 ${labelEm * props.fontPx}px ${style.fontFamily}`;
    const width = Math.min(props.width, pen.measureText(label).width + 1.2 * props.fontPx);
    return { width, height: 1.5 * props.fontPx };
  };
  onCleanup(
    props.feed((signals) => {
      const [stage, startMs] = [{ ...props, measure }, nowMs() - (isPaused() ? headStartMs : 0)];
      setShown((before) =>
        signals.reduce((all, signal) => withSignal(all, signal, stage, startMs), before),
      );
    }),
  );
  createEffect(() => {
    if (shown().length === 0 || isPaused()) return;
    const firstEndMs = Math.min(...shown().map(({ endMs }) => endMs));
    runAfter(firstEndMs - nowMs(), () =>
      setShown((all) => all.filter(({ endMs }) => endMs > firstEndMs)),
    );
  });

  createEffect(() => {
    const { slots } = props;
    const moving = routed().filter(({ signal }) => signal.type !== "remark");
    const isAnimated = moving.length > 0 && !reducedMotion && !isPaused();
    const { x, y, width, height } = paintedArea(moving, props);
    const ratio = Math.min(2, devicePixelRatio);
    Object.assign(canvas, { width: width * ratio, height: height * ratio });
    Object.assign(canvas.style, {
      width: `${width}px`,
      height: `${height}px`,
      left: `${x + (props.width - width) / 2}px`,
      top: `${y + (props.height - height) / 2}px`,
    });
    pen.setTransform(ratio, 0, 0, ratio, ratio * (width / 2 - x), ratio * (height / 2 - y));
    let frame = 0;
    const drawFrame = (): void => {
      pen.clearRect(x - width / 2, y - height / 2, width, height);
      for (const { signal, startMs, endMs, flight } of moving) {
        const [from, way] = [slots.get(signal.from), flight()];
        const progress = reducedMotion ? stillProgress : (nowMs() - startMs) / (endMs - startMs);
        if (!from || progress <= 0 || progress >= 1) continue;
        pen.fillStyle = pen.strokeStyle = colourOf(signal.tone);
        if (way) drawComet(pen, way, progress);
        else if (signal.type === "ripple") drawRipple(pen, signal, from, progress);
      }
      if (isAnimated) frame = requestAnimationFrame(drawFrame);
    };
    untrack(drawFrame);
    onCleanup(() => cancelAnimationFrame(frame));
  });

  return (
    <div class="sky-traffic" classList={{ "is-paused": isPaused() }} aria-hidden="true">
      {canvas}
      <For each={shown()}>
        {({ signal, labelBox, startMs }) => {
          const delayMs = startMs - nowMs();
          return (
            labelBox && (
              <span
                class="sky-signal"
                classList={{ "is-below": labelBox.y > (props.slots.get(signal.from)?.y ?? 0) }}
                data-type={signal.type}
                data-category={signal.tone}
                style={{
                  "--x": `${labelBox.x}px`,
                  "--y": `${labelBox.y}px`,
                  "--delay": `${delayMs}ms`,
                  "--tail": `${(props.slots.get(signal.from)?.x ?? 0) - labelBox.x}px`,
                }}
              >
                {signal.label}
              </span>
            )
          );
        }}
      </For>
    </div>
  );
};

function drawRipple(
  pen: CanvasRenderingContext2D,
  signal: SkySignal,
  from: Slot,
  progress: number,
) {
  const { x, y } = creatureCentre(from);
  pen.lineWidth = 2;
  for (const delay of [0, 0.18, 0.36]) {
    const age = (progress - delay) / 0.64;
    if (age <= 0 || age >= 1) continue;
    pen.globalAlpha = 0.8 * (1 - age);
    pen.beginPath();
    pen.arc(x, y, rippleRadius(signal, from, age), 0, 2 * Math.PI);
    pen.stroke();
  }
}

/** A cross marks the point at which a blocked comet dies. */
function drawComet(pen: CanvasRenderingContext2D, { curve, reach }: Flight, progress: number) {
  const opacity = Math.min(1, 8 * progress, 8 * (1 - progress));
  pen.lineWidth = 1.5;
  pen.globalAlpha = 0.35 * opacity;
  pen.stroke(new Path2D(curve.path(0, reach)));
  // Three nested teardrops make a bright head with a fading tail.
  const { x, y, angle } = curve.at(progress * reach);
  for (const tailPx of [cometTailPx, 24, 11]) {
    pen.globalAlpha = (opacity * 11) / tailPx;
    pen.beginPath();
    pen.arc(x, y, 5.5, angle - 1.8, angle + 1.8);
    pen.lineTo(x - tailPx * Math.cos(angle), y - tailPx * Math.sin(angle));
    pen.fill();
  }
  if (reach === 1) return;
  const end = curve.at(reach);
  pen.lineWidth = 3;
  pen.stroke(new Path2D(`M${end.x - 6} ${end.y - 6}l12 12m0 -12l-12 12`));
}
