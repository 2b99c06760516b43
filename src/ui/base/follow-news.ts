/** Follows what the server knows about one nara (`src/server/web/embed-news.ts`). */
import type { Cancel } from "../../nara/base/ports.ts";
import type { EmbeddedNara } from "../../nara/view/view.ts";

/** Shortest pause after an error. A random time is added, so that not all readers reconnect at once. */
const minPauseMs = 5000;

/** @param onNews gets null while no resident has met the nara, and the time of the server. */
export function followNews(
  frameAddress: string,
  onNews: (nara: EmbeddedNara | null, nowMs: number) => void,
  onLost: () => void = () => {},
): Cancel {
  let news: EventSource;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let serverMs: number | undefined;
  let errors = 0;
  const open = (): void => {
    news = new EventSource(`${frameAddress}/news`);
    news.addEventListener("open", () => {
      errors = 0;
    });
    news.addEventListener("time", ({ data }) => {
      serverMs = Number(data);
    });
    news.addEventListener("message", ({ data }) =>
      onNews(JSON.parse(data), serverMs ?? Date.now()),
    );
    news.addEventListener("error", () => {
      // One error is only the end of a stream.
      errors += 1;
      if (errors > 1) onLost();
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
