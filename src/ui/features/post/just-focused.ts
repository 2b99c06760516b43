/** Protects a button from clicks that were meant for another page. */
import { type Accessor, createSignal, onCleanup } from "solid-js";

const pauseMs = 1000;

/**
 * Whether the page was opened or got the focus less than a second ago. Another website can lay its
 * window over this page and close it between the two clicks of a double click.
 */
export const createJustFocused = (page: Window): Accessor<boolean> => {
  const [isJustFocused, setJustFocused] = createSignal(true);
  let timer = 0;
  const pause = (): void => {
    setJustFocused(true);
    page.clearTimeout(timer);
    timer = page.setTimeout(() => setJustFocused(false), pauseMs);
  };
  pause();
  page.addEventListener("focus", pause);
  onCleanup(() => {
    page.removeEventListener("focus", pause);
    page.clearTimeout(timer);
  });
  return isJustFocused;
};
