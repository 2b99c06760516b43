import { createComputed, createEffect, on } from "solid-js";

/**
 * If the order of a list changes, the browser takes the focus from the item that moves. This gives it back.
 *
 * @returns a function for the `ref` of the list
 */
export const keepFocus =
  (items: () => unknown) =>
  (list: HTMLElement): void => {
    let focused: HTMLElement | null = null;
    // This runs before the items move, and the effect runs afterwards.
    createComputed(
      on(items, () => {
        focused = list.querySelector(":focus");
      }),
    );
    createEffect(on(items, () => focused?.focus({ preventScroll: true })));
  };
