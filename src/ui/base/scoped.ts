/**
 * Event listeners and timers that are disposed with their Solid owner: when the calling component
 * unmounts, or the calling effect runs again.
 */
import { type Accessor, createSignal, onCleanup } from "solid-js";

export function listen<Received extends Event>(
  target: Pick<EventTarget, "addEventListener" | "removeEventListener">,
  type: string,
  listener: (event: Received) => void,
  options?: AddEventListenerOptions,
): void {
  target.addEventListener(type, listener as EventListener, options);
  onCleanup(() => target.removeEventListener(type, listener as EventListener, options));
}

/** Tracks whether a CSS media query matches. */
export function createMediaQuery(query: string): Accessor<boolean> {
  const list = matchMedia(query);
  const [matches, setMatches] = createSignal(list.matches);
  listen(list, "change", () => setMatches(list.matches));
  return matches;
}

export function runAfter(delayMs: number, task: () => void): void {
  const timer = setTimeout(task, delayMs);
  onCleanup(() => clearTimeout(timer));
}

export function runEvery(intervalMs: number, task: () => void): void {
  const timer = setInterval(task, intervalMs);
  onCleanup(() => clearInterval(timer));
}
