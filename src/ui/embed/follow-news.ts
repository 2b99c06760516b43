/** Follows what the server knows about one nara (`src/server/web/embed-news.ts`). */
import type { Cancel } from "../../nara/base/ports.ts";
import type { EmbeddedNara } from "../../nara/view/view.ts";

/** Shortest pause after an error. A random time is added, so that not all readers reconnect at once. */
const minPauseMs = 5000;

/** @param onNews gets null while no resident has met the nara. */
export function followNews(
  frameAddress: string,
  onNews: (nara: EmbeddedNara | null) => void,
): Cancel {
  let news: EventSource;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const open = (): void => {
    news = new EventSource(`${frameAddress}/news`);
    news.addEventListener("message", ({ data }) => onNews(JSON.parse(data)));
    news.addEventListener("error", () => {
      // Browsers reconnect by themselves, but not after an error status such as the 502 of a proxy.
      if (news.readyState !== EventSource.CLOSED) return;
      timer = setTimeout(open, minPauseMs * (1 + Math.random()));
    });
  };
  open();
  return () => {
    clearTimeout(timer);
    news.close();
  };
}
