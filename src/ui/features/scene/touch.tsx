/**
 * Recognises pointer gestures on the user's nara (pat, stroke, carry and throw), and shows its
 * reaction in a speech bubble.
 */

import { createEffect, createSignal, Show } from "solid-js";
import { clamp } from "../../../nara/base/clamp.ts";
import { listen, runAfter } from "../../base/scoped.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import type { Point } from "./stage.ts";
import { type TouchType, throwPath, touchReaction } from "./touch-rules.ts";

interface TouchProps {
  /** The element within whose bounds a thrown nara stays. */
  readonly area: HTMLElement;
  /** The button that contains the user's nara. */
  readonly button: HTMLElement;
  readonly onTouch: (gesture: TouchType) => void;
}

/** A pointer movement of up to this many pixels counts as a tap. */
const tapPx = 10;
/** After this many changes of direction, the gesture is a stroke. */
const strokeTurns = 2;
/** The minimum speed of a throw, in pixels per ms. A slower release puts the nara down. */
const throwSpeed = 0.35;
/** A release is not a throw if the pointer has been still for this long. */
const restMs = 120;
/** How long the reaction is shown. It must match the `say` animation in hill.css. */
const reactionDurationMs = 5000;

/** The state of a gesture while the pointer is down. */
interface Hold {
  readonly start: Point;
  readonly last: Point & { readonly atMs: number };
  readonly speed: Point;
  /** The number of times that the pointer has reversed its horizontal direction. */
  readonly turns: number;
  /** The furthest x that the pointer has reached in its current direction. */
  readonly turnX: number;
  readonly direction: number;
  readonly isCarried: boolean;
}

export const Touch = (props: TouchProps) => {
  const { client, creatures, reducedMotion } = usePage();
  const texts = useTexts("touch");
  const [reaction, setReaction] = createSignal<{ readonly text: string }>();
  const { button, area } = props;
  const body = button.querySelector<HTMLElement>(".figure");
  let hold: Hold | undefined;
  let wasMoved = false;
  let count = 0;
  createEffect(() => reaction() && runAfter(reactionDurationMs, () => setReaction(undefined)));

  const react = (gesture: TouchType): void => {
    setReaction({ text: touchReaction(texts, client.view.me.personality, gesture, count) });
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
    const { points, durationMs } = throwPath(from, speed, {
      left: Math.max(middle - 60, -from.x),
      right: Math.max(area.clientWidth - middle - 60, from.x),
      up: Math.max(button.offsetTop, -from.y),
    });
    const frames = points.map(({ x, y }) => ({
      translate: `${x.toFixed(1)}px ${y.toFixed(1)}px`,
      rotate: `${(x / 6).toFixed(1)}deg`,
    }));
    body.animate(frames, { duration: durationMs, easing: "linear" });
  };

  const onClick = (event: MouseEvent): void => {
    // Ignore the click that ends a drag. Keyboard clicks have `detail` 0 and always count.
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
    <p class="pat-feedback" role="status">
      <Show when={reaction()} keyed>
        {({ text }) => <span>{texts.withoutName(text)}</span>}
      </Show>
    </p>
  );
};
