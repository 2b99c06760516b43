/**
 * Protects important buttons against double-clickjacking.
 *
 * A malicious website can open this page in a window, cover the window, and remove the cover
 * between the two clicks of a double-click. A guarded button therefore ignores clicks for a moment
 * after the window gains the focus. Each ignored click restarts the delay, because the website
 * could also trick the user into clicking repeatedly.
 */

/** How long clicks are ignored. Must exceed the interval of a double-click. */
const ignoredMs = 1000;

/**
 * Calls `setReady(false)` now and whenever the window gains the focus, and `setReady(true)` after
 * one second without clicks or key presses. The button must use `aria-disabled` instead of
 * `disabled`, because browsers dispatch no click events for disabled buttons.
 *
 * @returns a function that removes the guard
 */
export function guardClicks(
  page: Pick<Window, "addEventListener">,
  setReady: (isReady: boolean) => void,
): () => void {
  const ended = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const ignoreForAMoment = (): void => {
    clearTimeout(timer);
    setReady(false);
    timer = setTimeout(() => {
      timer = undefined;
      setReady(true);
    }, ignoredMs);
  };
  const ignoreLonger = (): void => {
    if (timer !== undefined) ignoreForAMoment();
  };
  ignoreForAMoment();
  const { signal } = ended;
  page.addEventListener("focus", ignoreForAMoment, { signal });
  page.addEventListener("click", ignoreLonger, { signal });
  page.addEventListener("keydown", ignoreLonger, { signal });
  return () => {
    clearTimeout(timer);
    ended.abort();
  };
}
