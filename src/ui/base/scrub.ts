import type { JSX } from "solid-js";

/** How far a finger must move sideways before it counts as a drag. */
const slopPx = 6;

/**
 * Returns the event handlers of an element on which a tap or a sideways drag selects a position. A touch
 * that turns out to scroll the page selects nothing. The element needs `touch-action: pan-y`.
 */
export function createScrubHandlers(
  select: (event: PointerEvent & { readonly currentTarget: HTMLElement }, isFinal: boolean) => void,
) {
  let drag: { readonly start: PointerEvent; isSideways: boolean } | undefined;
  const follow: JSX.EventHandler<HTMLElement, PointerEvent> = (event) => {
    if (drag === undefined) return;
    const xPx = Math.abs(event.clientX - drag.start.clientX);
    const yPx = Math.abs(event.clientY - drag.start.clientY);
    const isFinal = event.type === "pointerup";
    drag.isSideways ||= event.pointerType === "mouse" || xPx > Math.max(slopPx, yPx);
    if (drag.isSideways || isFinal) select(event, isFinal);
  };
  const onPointerDown: typeof follow = (event) => {
    if (event.button !== 0) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    drag = { start: event, isSideways: false };
    follow(event);
  };
  return {
    onPointerDown,
    onPointerMove: follow,
    onPointerUp: follow,
    // A scroll cancels the pointer, which releases the capture.
    onLostPointerCapture(): void {
      drag = undefined;
    },
  };
}
