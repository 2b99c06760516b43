/**
 * Tells embedded naras on other websites what is new: `GET /embed/NAME/news` answers with server-sent
 * events (docs/explanation/embedding.md). The data is a `EmbeddedNara`, or null while no resident has met it.
 * Before each comes an event `time`, with the Unix milliseconds of the server.
 */
import type { ServerResponse } from "node:http";
import { RESPONSE_ALREADY_SENT } from "@hono/node-server/utils/response";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import type { EmbeddedNara } from "../../nara/view/view.ts";
import { decodeSubject } from "../../shared/addresses.ts";
import { createClientCounter } from "../entry/client-counter.ts";
import { closeConnectionOf } from "../entry/end-connection.ts";
import type { NetworkSource } from "../entry/sources.ts";
import { embedWatchers, tcpProbeAfterMs } from "../limits.ts";

export interface EmbedNewsParts {
  readonly clock: Pick<Clock, "after" | "nowNs">;
  readonly limits?: typeof embedWatchers;
  findNara(name: string): EmbeddedNara | undefined;
}

export interface EmbedNewsStreams {
  /** Starts a stream if there is room for one more watcher. */
  answer(name: string, outgoing: ServerResponse, source: NetworkSource): Response;
}

interface WatchedNara {
  /** The latest event, which all watchers have got. */
  event: string;
  readonly watchers: Set<ServerResponse>;
}

/** Time between two look-ups of all watched naras. Each takes about 0.01 ms. */
const lookUpEveryMs = 1_000;

/** The name in the path of a stream. Undefined for other paths. */
export function nameInNewsPath(path: string): string | undefined {
  const [, encoded] = /^\/embed\/([^/]+)\/news$/.exec(path) ?? [];
  const name = decodeSubject(encoded ?? "");
  return isValidPeerName(name) ? name : undefined;
}

export function createEmbedNews({ clock, findNara, limits }: EmbedNewsParts): EmbedNewsStreams {
  const counter = createClientCounter(limits ?? embedWatchers);
  const watched = new Map<string, WatchedNara>();
  let cancelLookUps: Cancel = () => {};

  const eventAbout = (name: string): string =>
    `data: ${JSON.stringify(findNara(name) ?? null)}\n\n`;

  /** The clock of the reader may be wrong. */
  const withTime = (event: string): string =>
    `event: time\ndata: ${msOf(clock.nowNs())}\n\n${event}`;

  const lookUp = (name: string, nara: WatchedNara): void => {
    const event = eventAbout(name);
    if (event === nara.event) return;
    nara.event = event;
    const bytes = Buffer.from(withTime(event));
    for (const watcher of nara.watchers) {
      // It has not even read the last event.
      if (watcher.writableNeedDrain) watcher.destroy();
      else watcher.write(bytes);
    }
  };
  const startLookUps = (): void => {
    cancelLookUps = clock.after(lookUpEveryMs, () => {
      for (const [name, nara] of watched) lookUp(name, nara);
      startLookUps();
    });
  };

  const add = (name: string, watcher: ServerResponse): void => {
    if (watched.size === 0) startLookUps();
    const nara = watched.get(name) ?? { event: eventAbout(name), watchers: new Set() };
    watched.set(name, nara);
    nara.watchers.add(watcher);
    watcher.write(withTime(nara.event));
  };
  const remove = (name: string, watcher: ServerResponse): void => {
    const watchers = watched.get(name)?.watchers;
    watchers?.delete(watcher);
    if (watchers?.size === 0) watched.delete(name);
    if (watched.size === 0) cancelLookUps();
  };

  return {
    answer(name, outgoing, source) {
      const release = counter.add(source, () => closeConnectionOf(outgoing));
      if (release === undefined) {
        return new Response(null, {
          status: 503,
          headers: { ...newsHeaders, connection: "close" },
        });
      }
      outgoing.once("close", () => {
        release();
        remove(name, outgoing);
      });
      // There may be no news for a long time. So only the system's keep-alive can detect that the
      // watcher has gone.
      outgoing.socket?.setTimeout(0);
      outgoing.socket?.setKeepAlive(true, tcpProbeAfterMs);
      outgoing.writeHead(200, newsHeaders);
      add(name, outgoing);
      return RESPONSE_ALREADY_SENT;
    },
  };
}

/** The frame has no origin, so it can read the news only if all origins can. */
const newsHeaders = {
  "access-control-allow-origin": "*",
  "cache-control": "no-store",
  "content-type": "text/event-stream; charset=utf-8",
  "x-content-type-options": "nosniff",
};
