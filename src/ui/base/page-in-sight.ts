import { type Accessor, createSignal, onCleanup } from "solid-js";

/** False while the page is hidden. What it shows then does not count as read. */
export function createPageInSight(page: Document): Accessor<boolean> {
  const [isInSight, setInSight] = createSignal(!page.hidden);
  const check = () => setInSight(!page.hidden);
  page.addEventListener("visibilitychange", check);
  onCleanup(() => page.removeEventListener("visibilitychange", check));
  return isInSight;
}
