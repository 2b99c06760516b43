/** What both iframes do for a nara that lives elsewhere: follow its state, and pat it. */

import type { EmbeddedNara } from "../../app/view/view.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import { type EmbedSubject, embedPathOf } from "../../shared/embed-paths.ts";
import { watchedFetch } from "../../shared/watched-fetch.ts";
import { subscribeToNara } from "../navigation/embedding.ts";

/**
 * Follows a nara for as long as the iframe exists. The event stream is open only while the iframe is
 * in view, or has had no state yet: the loader keeps an iframe without content transparent, which
 * Firefox reports as being out of view.
 *
 * @param onState called with the server's time, and with null while the nara cannot be drawn
 */
export function followWhileInView(
  subject: EmbedSubject,
  onState: (nara: EmbeddedNara | null, nowMs: number) => void,
  onLost?: () => void,
): void {
  /** Defined while the event stream is open. */
  let stop: Cancel | undefined;
  let latest: EmbeddedNara | null | undefined;
  let isInView = false;
  function update(): void {
    const isNeeded = (isInView || latest === undefined) && document.visibilityState === "visible";
    if (isNeeded === (stop !== undefined)) return;
    stop?.();
    stop = isNeeded ? subscribeToNara(subject, receive, onLost) : undefined;
  }
  function receive(nara: EmbeddedNara | null, nowMs: number): void {
    // A nara that the server no longer knows may be blocked or deleted, so nothing of it stays.
    // If only its appearance is unknown, as after a restart, it sleeps in the previous one.
    latest = nara && (nara.aura.primary ? nara : latest ? { ...latest, isOnline: false } : null);
    onState(latest, nowMs);
    update();
  }
  document.addEventListener("visibilitychange", update);
  new IntersectionObserver((entries) => {
    isInView = entries.at(-1)?.isIntersecting ?? false;
    update();
  }).observe(document.documentElement);
  update();
}

/** Reports a pat to the server, and returns whether the server has accepted it. */
export const sendPat = (subject: EmbedSubject): Promise<boolean> =>
  watchedFetch(embedPathOf("pat", subject), { method: "POST", keepalive: true }).then(
    ({ ok }) => ok,
    () => false,
  );
