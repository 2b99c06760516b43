/** The routes of naras that are embedded in other websites: their news and their pats (docs/explanation/embedding.md). */
import { createHmac } from "node:crypto";
import { RESPONSE_ALREADY_SENT } from "@hono/node-server/utils/response";
import { Hono } from "hono";
import pLimit from "p-limit";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock, Random } from "../../nara/base/ports.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import type { EmbeddedNara } from "../../nara/view/view.ts";
import { limits } from "../base/limits.ts";
import { type Connection, eventStream } from "../entry/connection.ts";
import { type Store, type Table, tables } from "../store/store.ts";
import type { WebRoutes } from "./web-routes.ts";

export interface EmbedDeps {
  readonly clock: Pick<Clock, "after" | "nowNs">;
  findNara(name: string): Promise<EmbeddedNara | undefined>;
}

/** Time between two look-ups of a watched nara, while few are watched. */
const lookUpEveryMs = 1000;

/**
 * Tells embedded naras on other websites what is new: `GET /embed/NAME/news` answers with server-sent
 * events (docs/explanation/embedding.md). The data is a `EmbeddedNara`, or null while no resident has met it.
 * Before each comes an event `time`, with the Unix milliseconds of the server.
 */
export function createEmbedNews({ clock, findNara }: EmbedDeps): WebRoutes {
  const watchers = new Map<string, Set<Connection>>();
  const eventAbout = async (name: string): Promise<string> =>
    `data: ${JSON.stringify((await findNara(name)) ?? null)}\n\n`;
  /** The clock of the reader may be wrong. */
  const withTime = (event: string): string =>
    `event: time\ndata: ${msOf(clock.nowNs())}\n\n${event}`;

  const follow = async (name: string, ofNara: ReadonlySet<Connection>, lastEvent: string) => {
    const event = await eventAbout(name);
    if (ofNara.size === 0) return void watchers.delete(name);
    if (event !== lastEvent) for (const watcher of ofNara) watcher.send(withTime(event));
    const pauseMs = Math.max(
      lookUpEveryMs,
      (1000 * watchers.size) / limits.server.lookUpsPerSecond,
    );
    clock.after(pauseMs, () => void follow(name, ofNara, event));
  };

  const routes: WebRoutes = new Hono();
  return routes.get("/embed/:name/news", async ({ req, env: { response, source } }, next) => {
    const name = req.param("name");
    if (req.method !== "GET" || !isValidPeerName(name)) return next();
    // The frame has no origin, so it can read the news only if all origins can.
    response.setHeader("access-control-allow-origin", "*");
    response.setHeader("cache-control", "no-store");
    response.setHeader("x-content-type-options", "nosniff");
    const event = await eventAbout(name);
    if (response.closed) return RESPONSE_ALREADY_SENT;
    const watcher = eventStream(response, source);
    const ofNara = watchers.get(name) ?? new Set();
    ofNara.add(watcher);
    watcher.onClose(() => ofNara.delete(watcher));
    watcher.send(withTime(event));
    if (!watchers.has(name)) {
      watchers.set(name, ofNara);
      void follow(name, ofNara, event);
    }
    return RESPONSE_ALREADY_SENT;
  });
}

/** Each `key` is the public key of a nara, in Base64. No promise rejects. */
export type PatCounter = ReturnType<typeof openPatCounter>;

export interface PatCounterDeps {
  readonly clock: Pick<Clock, "nowNs">;
  readonly random: Pick<Random, "bytes">;
  readonly store: Store;
}

/**
 * Counts the pats that naras get in embeds and on their profiles, until their owners collect them through the server API
 * (docs/explanation/embedding.md).
 *
 * `POST /embed/NAME/pat` answers 204, or 404 if no resident has met the nara. The answer does not wait for
 * the count. Otherwise a website could find out which naras its reader has patted elsewhere.
 *
 * | table | key | value |
 * |---|---|---|
 * | `pats` | the key of a nara | the number of pats that wait for it |
 * | `patters` | `secret DAY` | random bytes for the hashes of this day (UTC) |
 * | `patters` | the hash of a source | a hash for each nara that it has patted on that day |
 */
export function openPatCounter({ clock, random, store }: PatCounterDeps) {
  const counts = store.table(tables.pats);
  const patters = store.table(tables.patters);
  const countOf = async (key: string): Promise<number> => Number(await textAt(counts, key)) || 0;

  /** Undefined if the store cannot keep it. */
  const secretOfToday = async (): Promise<Uint8Array | undefined> => {
    const key = `secret ${Math.floor(msOf(clock.nowNs()) / limits.store.patters.keptMs)}`;
    await patters.create(key, random.bytes(32));
    return patters.get(key);
  };

  /** Counts a pat, unless the source has patted this nara or too many others today. */
  const add = async (key: string, network: string): Promise<void> => {
    const secret = await secretOfToday();
    if (secret === undefined) return;
    const [source, pat] = [hashOf(secret, network), hashOf(secret, `${network} ${key}`)];
    const earlier = (await textAt(patters, source))?.split(" ") ?? [];
    if (earlier.includes(pat) || earlier.length >= limits.source.pattedNaras) return;
    if ((await patters.put(source, utf8([...earlier, pat].join(" ")))) !== "stored") return;
    await counts.put(key, utf8(String((await countOf(key)) + 1)));
  };

  /** The number of pats since the last call for this key. */
  const take = async (key: string): Promise<number> => {
    const count = await countOf(key);
    return count > 0 && (await counts.delete(key)) ? count : 0;
  };

  /** Each change reads before it writes, so one runs at a time. */
  const inTurn = pLimit(1);
  return {
    add: (key: string, network: string) => inTurn(() => add(key, network)),
    take: (key: string) => inTurn(() => take(key)),
  };
}

export function createPatRoute({ findNara }: EmbedDeps, pats: PatCounter): WebRoutes {
  // The frame has no origin, so it can read the status only if all origins can.
  const headers = { "access-control-allow-origin": "*" };
  const routes: WebRoutes = new Hono();
  return routes.post("/embed/:name/pat", async ({ req, env: { source }, body }) => {
    const key = (await findNara(req.param("name")))?.publicKey;
    if (!key) return body(null, 404, headers);
    // Only a few pats of one source may wait for the disk (`limits.source.leastPlaces`).
    const leavePlace = source.takePlace("pats", 0);
    if (leavePlace === undefined) return body(null, 429, headers);
    void pats.add(key, source.network).then(leavePlace);
    return body(null, 204, headers);
  });
}

const hashOf = (secret: Uint8Array, text: string): string =>
  createHmac("sha256", secret).update(text).digest("hex").slice(0, 16);

async function textAt(table: Table, key: string): Promise<string | undefined> {
  const bytes = await table.get(key);
  return bytes && fromUtf8(bytes);
}
