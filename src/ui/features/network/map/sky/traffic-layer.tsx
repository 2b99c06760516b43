/**
 * Draws ripples and comets on one canvas, and their labels as text. It requests frames only while
 * something moves. With reduced motion, each signal is a still picture.
 */
import { createEffect, createSignal, For, onCleanup } from "solid-js";
import type { Cancel } from "../../../../../nara/base/ports.ts";
import { runAfter } from "../../../../base/scoped.ts";
import { useDisplay } from "../../../../context/display-context.ts";
import { curveBetween, type Size } from "./geometry.ts";
import { creatureCentre, type Slot } from "./layout.ts";
import type { SkySignal, SkyTone } from "./model.ts";
import {
  destinationOf,
  reachOf,
  type ShownSignal,
  type TrafficStage,
  withSignal,
} from "./traffic.ts";

export type SignalFeed = (listener: (signals: readonly SkySignal[]) => void) => Cancel;

interface TrafficProps extends Omit<TrafficStage, "measure"> {
  readonly fontPx: number;
  readonly feed: SignalFeed;
}

/** The moment of an animation that is shown with reduced motion. */
const stillProgress = 0.55;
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

  const measure = (label: string): Size => ({
    width: Math.min(props.width, pen.measureText(label).width + 1.2 * props.fontPx),
    height: 1.5 * props.fontPx,
  });
  onCleanup(
    props.feed((signals) => {
      const [stage, nowMs] = [{ ...props, measure }, performance.now()];
      setShown((before) =>
        signals.reduce((all, signal) => withSignal(all, signal, stage, nowMs), before),
      );
    }),
  );
  createEffect(() => {
    if (shown().length === 0) return;
    const firstEndMs = Math.min(...shown().map(({ endMs }) => endMs));
    runAfter(firstEndMs - performance.now(), () =>
      setShown((all) => all.filter(({ endMs }) => endMs > firstEndMs)),
    );
  });

  createEffect(() => {
    const ratio = Math.min(2, devicePixelRatio);
    canvas.width = props.width * ratio;
    canvas.height = props.height * ratio;
    pen.setTransform(ratio, 0, 0, ratio, canvas.width / 2, canvas.height / 2);
    pen.font = `700 ${labelEm * props.fontPx}px ${style.fontFamily}`;
  });
  createEffect(() => {
    const { width, height, slots, partitionX } = props;
    const moving = shown().filter(({ signal }) => signal.type !== "remark");
    const drawFrame = (nowMs: number): void => {
      pen.clearRect(-width / 2, -height / 2, width, height);
      for (const { signal, startMs, endMs } of moving) {
        const [from, to] = [slots.get(signal.from), slots.get(destinationOf(signal))];
        const progress = reducedMotion ? stillProgress : (nowMs - startMs) / (endMs - startMs);
        if (!from || !to || progress <= 0 || progress >= 1) continue;
        pen.fillStyle = pen.strokeStyle = colourOf(signal.tone);
        if (signal.type === "flight")
          drawComet(pen, from, to, progress, reachOf(signal, from, to, partitionX));
        else drawRipple(pen, from, progress, signal.importance === "notable" ? 2.2 : 1.3);
      }
      if (moving.length > 0 && !reducedMotion) frame = requestAnimationFrame(drawFrame);
    };
    let frame = requestAnimationFrame(drawFrame);
    onCleanup(() => cancelAnimationFrame(frame));
  });

  return (
    <div class="sky-traffic" aria-hidden="true">
      {canvas}
      <For each={shown()}>
        {({ signal, labelBox, startMs }) =>
          labelBox && (
            <span
              class="sky-signal"
              data-type={signal.type}
              data-category={signal.tone}
              style={{
                "--x": `${labelBox.x}px`,
                "--y": `${labelBox.y}px`,
                "--delay": `${startMs - performance.now()}ms`,
              }}
            >
              {signal.label}
            </span>
          )
        }
      </For>
    </div>
  );
};

/** @param reach How far the waves travel, in widths of the creature. */
function drawRipple(pen: CanvasRenderingContext2D, from: Slot, progress: number, reach: number) {
  const { x, y } = creatureCentre(from);
  pen.lineWidth = 2;
  for (const delay of [0, 0.18, 0.36]) {
    const age = (progress - delay) / 0.64;
    if (age <= 0 || age >= 1) continue;
    pen.globalAlpha = 0.8 * (1 - age);
    pen.beginPath();
    pen.arc(x, y, from.creaturePx * (0.5 + reach * age), 0, 2 * Math.PI);
    pen.stroke();
  }
}

/** @param reach The share of the way after which the comet dies. A cross marks that point. */
function drawComet(
  pen: CanvasRenderingContext2D,
  from: Slot,
  to: Slot,
  progress: number,
  reach: number,
) {
  const curve = curveBetween(creatureCentre(from), creatureCentre(to));
  const opacity = Math.min(1, 8 * progress, 8 * (1 - progress));
  pen.lineWidth = 1.5;
  pen.globalAlpha = 0.35 * opacity;
  pen.stroke(new Path2D(curve.pathTo(reach)));
  // Three nested teardrops make a bright head with a fading tail.
  const { x, y, angle } = curve.at(progress * reach);
  for (const tailPx of [40, 24, 11]) {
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
