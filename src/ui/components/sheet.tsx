/** The frame of a sheet. It knows neither the router nor the worker. */

import { type JSX, onCleanup, onMount, type ParentProps, Show } from "solid-js";
import { listen } from "../base/scoped.ts";
import { useTexts } from "../context/display-context.ts";
import { findTopModal, trapFocus } from "./modality.ts";

export interface SheetProps extends ParentProps {
  readonly title: JSX.Element;
  readonly id: string;
  readonly class?: string;
  /** A pane is not modal: the page beside it stays usable. May change while the dialog is open. */
  readonly isPane?: boolean;
  /** Called when the user has closed the sheet. */
  readonly onClose: () => void;
}

/**
 * A native dialog with a heading. The user closes it with Escape, the close button, a click
 * on the backdrop or a downward swipe.
 */
export const Sheet = (props: SheetProps) => {
  const common = useTexts("common");
  let dialog!: HTMLDialogElement;
  let isMounted = true;
  let head!: HTMLDivElement;
  let opener: Element | null = null;
  onMount(() => {
    opener = document.activeElement;
    closeWhenSwipedDown(dialog, head);
    keepFocusInside(dialog);
    trapFocus(dialog);
    dialog.show();
  });
  listen(document, "keydown", (event: KeyboardEvent) => {
    if (event.key !== "Escape" || event.isComposing || event.defaultPrevented) return;
    if ((findTopModal() ?? dialog) !== dialog) return;
    // Tell the listeners around the sheet that the key is used up.
    event.preventDefault();
    dialog.close();
  });
  onCleanup(() => {
    isMounted = false;
    // Closing the dialog returns the focus to the element that opened it.
    dialog.close();
    queueMicrotask(() => {
      if (hasLostFocus(opener)) successorOf(opener)?.focus({ preventScroll: true });
    });
  });
  return (
    <>
      <Show when={!props.isPane}>
        <div class="backdrop" aria-hidden="true" tabIndex={-1} onClick={() => dialog.close()} />
      </Show>
      <dialog
        ref={dialog}
        class={props.class}
        aria-modal={!props.isPane}
        aria-labelledby={`${props.id}-title`}
        onClose={() => isMounted && props.onClose()}
      >
        <div class="dialog-body">
          <div class="dialog-head" ref={head}>
            <h2 id={`${props.id}-title`}>{props.title}</h2>
            <button
              type="button"
              class="quiet round"
              aria-label={common.close}
              onClick={() => dialog.close()}
            >
              <svg viewBox="0 0 16 16" aria-hidden="true">
                <path d="M4 4l8 8M12 4l-8 8" />
              </svg>
            </button>
          </div>
          {props.children}
        </div>
      </dialog>
    </>
  );
};

/**
 * Returns whether the element has been removed from the DOM and no other element has taken the
 * focus.
 */
const hasLostFocus = (element: Element | null): boolean =>
  element?.isConnected === false && document.activeElement === document.body;

/**
 * Returns the element that takes the focus from a removed one. A link may have been rendered anew,
 * for example because its nara has moved on the hill.
 */
function successorOf(removed: Element | null): HTMLElement | null {
  const isSame = (link: Element): boolean =>
    ["href", "aria-label"].every((name) => link.getAttribute(name) === removed?.getAttribute(name));
  return Array.from(document.links).find(isSame) ?? document.querySelector("main");
}

/** Moves the focus to the heading when the focused control is removed. */
function keepFocusInside(dialog: HTMLDialogElement): void {
  let focused: Element | null = null;
  dialog.addEventListener("focusin", () => {
    focused = document.activeElement;
  });
  const observer = new MutationObserver(() => {
    const heading = hasLostFocus(focused) && dialog.querySelector("h2");
    if (!heading) return;
    heading.tabIndex = -1;
    heading.focus({ preventScroll: true });
  });
  observer.observe(dialog, { childList: true, subtree: true });
  onCleanup(() => observer.disconnect());
}

/** The dialog closes if it is released after being dragged down by more than this distance. */
const swipeThresholdPx = 90;

/** Lets the user close the dialog by dragging its header down on a touch screen. */
const closeWhenSwipedDown = (sheet: HTMLDialogElement, head: HTMLElement): void => {
  let startY: number | undefined;
  const move = (distancePx: number): void => {
    sheet.style.translate = distancePx > 0 ? `0 ${distancePx}px` : "";
  };
  head.addEventListener("pointerdown", (event) => {
    const isControl = (event.target as Element).closest("button, a") !== null;
    if (event.pointerType !== "touch" || isControl) return;
    startY = event.clientY;
    head.setPointerCapture(event.pointerId);
  });
  head.addEventListener("pointermove", ({ clientY }) => {
    if (startY !== undefined) move(clientY - startY);
  });
  const end = ({ type, clientY }: PointerEvent): void => {
    if (startY === undefined) return;
    const isFar = type === "pointerup" && clientY - startY > swipeThresholdPx;
    startY = undefined;
    if (isFar) sheet.close();
    else move(0);
  };
  head.addEventListener("pointerup", end);
  head.addEventListener("pointercancel", end);
};
