/** My nara can be squashed, stroked, carried and thrown. It answers in its own way. */

import { createEffect, createSignal, Show } from "solid-js";
import { clamp } from "../../../shared/clamp.ts";
import { usePage, useTexts } from "../../base/page-context.ts";
import { listen, runAfter } from "../../base/scoped.ts";
import type { Point } from "./stage.ts";
import { type Gesture, throwPath, touchAnswer } from "./touch-rules.ts";

interface TouchProps {
  /** The whole scene. */
  readonly area: HTMLElement;
  /** The button with the picture of my nara. */
  readonly button: HTMLElement;
  readonly onTouch: (gesture: Gesture) => void;
}

/** A finger that moved less has only tapped. */
const tapPx = 10;
/** After this many changes of direction, the gesture is a stroke. */
const strokeTurns = 2;
/** Pixels per ms. A slower nara was put down, not thrown. */
const throwSpeed = 0.35;
/** A finger that rested for this long before it let go does not throw. */
const restMs = 120;
/** How long the answer is shown. Its animation in hill.css has the same length. */
const answerMs = 5000;

interface Hold {
  readonly start: Point;
  readonly last: Point & { readonly atMs: number };
  readonly speed: Point;
  /** How often the finger turned back. */
  readonly turns: number;
  /** Where it turned back last. */
  readonly turnX: number;
  readonly direction: number;
  readonly isCarried: boolean;
}

export const Touch = (props: TouchProps) => {
  const { client, creatures, reducedMotion } = usePage();
  const texts = useTexts("touch");
  const [answer, setAnswer] = createSignal<{ readonly text: string }>();
  const { button, area } = props;
  const body = button.querySelector<HTMLElement>(".figure");
  let hold: Hold | undefined;
  let wasMoved = false;
  let count = 0;
  createEffect(() => answer() && runAfter(answerMs, () => setAnswer(undefined)));

  const react = (gesture: Gesture): void => {
    setAnswer({ text: touchAnswer(texts, client.view.me.personality, gesture, count) });
    count += 1;
    props.onTouch(gesture);
  };

  const onDown = (event: PointerEvent): void => {
    if (event.button !== 0 || body === null) return;
    const point = { x: event.clientX, y: event.clientY };
    wasMoved = false;
    button.setPointerCapture(event.pointerId);
    hold = {
      start: point,
      last: { ...point, atMs: event.timeStamp },
      speed: { x: 0, y: 0 },
      turns: 0,
      turnX: point.x,
      direction: 0,
      isCarried: false,
    };
  };

  const onMove = (event: PointerEvent): void => {
    if (hold === undefined || body === null) return;
    const [x, y, atMs] = [event.clientX, event.clientY, event.timeStamp];
    const { start, last } = hold;
    const direction = Math.sign(x - hold.turnX);
    const hasTurned =
      hold.direction !== 0 && direction === -hold.direction && Math.abs(x - hold.turnX) > tapPx;
    const passedMs = Math.max(1, atMs - last.atMs);
    const smoothedSpeed = (before: number, now: number): number =>
      before * 0.5 + (now / passedMs) * 0.5;
    const turns = hold.turns + (hasTurned ? 1 : 0);
    const distance = Math.hypot(x - start.x, y - start.y);
    const isFar = distance > button.offsetWidth * 0.28;
    const isCarried = hold.isCarried || (isFar && turns < strokeTurns);
    const isForward = Math.sign(x - last.x) === hold.direction || hold.direction === 0;
    hold = {
      start,
      last: { x, y, atMs },
      speed: {
        x: smoothedSpeed(hold.speed.x, x - last.x),
        y: smoothedSpeed(hold.speed.y, y - last.y),
      },
      turns,
      turnX: isForward || hasTurned ? x : hold.turnX,
      direction: hasTurned ? direction : hold.direction || Math.sign(x - start.x),
      isCarried,
    };
    wasMoved ||= distance > tapPx;
    if (isCarried) {
      body.style.translate = `${x - start.x}px ${y - start.y}px`;
      body.style.rotate = `${clamp(hold.speed.x * 18, -25, 25)}deg`;
    } else if (hasTurned && turns % strokeTurns === 0) {
      react("stroke");
    }
  };

  const onUp = (event: PointerEvent): void => {
    const held = hold;
    hold = undefined;
    if (held === undefined || body === null || !held.isCarried) return;
    const { start, last } = held;
    const speed = event.timeStamp - last.atMs < restMs ? held.speed : { x: 0, y: 0 };
    body.style.translate = "";
    body.style.rotate = "";
    react(Math.hypot(speed.x, speed.y) > throwSpeed ? "throw" : "carry");
    if (reducedMotion) return;
    const middle = button.offsetLeft + button.offsetWidth / 2;
    const from = { x: last.x - start.x, y: Math.min(0, last.y - start.y) };
    const { points, lastsMs } = throwPath(from, speed, {
      left: Math.max(middle - 60, -from.x),
      right: Math.max(area.clientWidth - middle - 60, from.x),
      up: Math.max(button.offsetTop, -from.y),
    });
    const frames = points.map(({ x, y }) => ({
      translate: `${x.toFixed(1)}px ${y.toFixed(1)}px`,
      rotate: `${(x / 6).toFixed(1)}deg`,
    }));
    body.animate(frames, { duration: lastsMs, easing: "linear" });
  };

  const onClick = (event: MouseEvent): void => {
    // Ignore the click that ends a drag. A click by keyboard has `detail` 0.
    if (wasMoved && event.detail > 0) return;
    creatures.in(button)?.pat();
    react("pat");
  };

  listen(button, "pointerdown", onDown);
  listen(button, "pointermove", onMove);
  listen(button, "pointerup", onUp);
  listen(button, "pointercancel", onUp);
  listen(button, "click", onClick);

  return (
    <p class="pat-answer" role="status">
      <Show when={answer()} keyed>
        {({ text }) => <span>{texts.withoutName(text)}</span>}
      </Show>
    </p>
  );
};
