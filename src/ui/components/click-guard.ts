/**
 * Another website can open this page in a window, cover it, and remove the cover between the two clicks of a
 * double-click. So a button that accepts something important must ignore clicks for a moment. A game on that
 * website can make its reader click quickly, so the moment begins again with each ignored click.
 */

/** Longer than a double-click. */
const ignoredMs = 1000;

/**
 * Calls `setReady` with false now and each time the window gets the focus, and with true after a second
 * without clicks and key presses. The button needs `aria-disabled`, because browsers do not report clicks on
 * disabled buttons.
 *
 * @returns stops this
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
