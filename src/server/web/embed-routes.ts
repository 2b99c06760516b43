/**
 * The routes for naras that are embedded in other websites (docs/explanation/embedding.md): a
 * stream of updates, and pats. A pat is a friendly click on a nara. The nara's user later sees the
 * number of pats, by site.
 */

import { createHmac } from "node:crypto";
import { RESPONSE_ALREADY_SENT } from "@hono/node-server/utils/response";
import { Hono } from "hono";
import pLimit from "p-limit";
import type { EmbeddedNara } from "../../app/view/view.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock, Random } from "../../nara/base/ports.ts";
import { sleep } from "../../nara/base/retry.ts";
import { stallLimits } from "../../nara/base/watchdog.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { type Connection, closeCode, openEventStream } from "../../relay/admission/connection.ts";
import type { WebRoutes } from "../../relay/web/web-routes.ts";
import { type EmbedSubject, embedPathOf } from "../../shared/embed-paths.ts";
import { limits } from "../base/limits.ts";
import { ignoreStoreError, onStoreError } from "../store/failures.ts";
import { addPat, openPatEntries } from "../store/pat-entries.ts";
import { compareAndSwap, type Store } from "../store/store.ts";
import { tables } from "../store/tables.ts";

export interface EmbedDeps {
  readonly clock: Pick<Clock, "after" | "nowNs">;
  findNara(name: string, key?: string): Promise<EmbeddedNara | undefined>;
  findNickname(nara: EmbeddedNara): Promise<string | undefined>;
}

/** On its owner's site, a nara is awake for each reader, and shows nothing of what its owner does. */
const atHome = (nara: EmbeddedNara, nickname: string | undefined): EmbeddedNara => ({
  ...nara,
  isAtHome: true,
  isOnline: true,
  buzz: 0,
  lastAction: null,
  nickname,
});

/**
 * The minimum interval between two polls of a watched nara. It grows when many naras are watched.
 */
const minPollIntervalMs = 1000;

/**
 * Creates the route `GET /embed/NAME/news`, which streams a nara's state as server-sent events. The
 * data of each event is an `EmbeddedNara`. It is null while no resident has met the nara, if `?key=`
 * names another one, or if its owner has not listed `?site=`. With `?on=`, an unlisted site gets the nara too. Each is preceded by a `time` event with
 * the server's time in Unix milliseconds, which is also sent alone as a heartbeat.
 */
export function createEmbedNews(
  { clock, findNara, findNickname }: EmbedDeps,
  pats: Pick<PatCounter, "renewIfListed">,
): WebRoutes {
  /** By the path of their subject. */
  const watchers = new Map<string, Set<Connection>>();
  const eventAbout = async ({ name, key, site, on = site }: EmbedSubject): Promise<string> => {
    const nara = await findNara(name, key);
    const listed = nara && on !== undefined && (await pats.renewIfListed(nara.publicKey, on));
    const shown = listed
      ? atHome(nara, listed.nickname?.isShown ? await findNickname(nara) : undefined)
      : site === undefined && nara;
    return `data: ${JSON.stringify(shown || null)}\n\n`;
  };
  /** Prepends the server's time, because the client's clock may be wrong. */
  const withTime = (event: string): string =>
    `event: time\ndata: ${msOf(clock.nowNs())}\n\n${event}`;

  /** Sends heartbeats and each change to the watchers of a nara, until the last one has left. */
  const poll = async (
    subject: EmbedSubject,
    connections: ReadonlySet<Connection>,
    firstEvent: string,
  ): Promise<void> => {
    const heartbeat = (): void => {
      for (const watcher of connections) watcher.send(withTime(""));
      cancelHeartbeat = clock.after(stallLimits.idleMs, heartbeat);
    };
    let cancelHeartbeat = clock.after(stallLimits.idleMs, heartbeat);
    try {
      await sendChanges(subject, connections, firstEvent);
    } finally {
      cancelHeartbeat();
    }
  };

  const sendChanges: typeof poll = async (subject, connections, firstEvent) => {
    for (let lastEvent = firstEvent; connections.size > 0; ) {
      const event = await eventAbout(subject).catch(onStoreError(() => lastEvent));
      if (event !== lastEvent) for (const watcher of connections) watcher.send(withTime(event));
      lastEvent = event;
      const fairIntervalMs = (1000 * watchers.size) / limits.hosting.lookUpsPerSecond;
      await sleep(clock, Math.max(minPollIntervalMs, fairIntervalMs));
    }
    watchers.delete(embedPathOf("news", subject));
  };

  const routes: WebRoutes = new Hono();
  return routes.get("/embed/:name/news", async ({ req, env }, next) => {
    const { response } = env;
    const name = req.param("name");
    if (req.method !== "GET" || !isValidPeerName(name)) return next();
    const subject = {
      name,
      key: req.query("key"),
      site: req.query("site") || undefined,
      on: req.query("on") || undefined,
    };
    const path = embedPathOf("news", subject);
    // The sandboxed iframe has an opaque origin, so CORS must allow all origins.
    response.setHeader("access-control-allow-origin", "*");
    response.setHeader("cache-control", "no-store");
    response.setHeader("x-content-type-options", "nosniff");
    const event = await eventAbout(subject);
    if (response.closed) return RESPONSE_ALREADY_SENT;
    const watcher = openEventStream(env);
    const connections = watchers.get(path) ?? new Set();
    connections.add(watcher);
    watcher.onClose(() => connections.delete(watcher));
    watcher.send(withTime(event));
    if (!watchers.has(path)) {
      watchers.set(path, connections);
      env.boundary.contain(
        () => poll(subject, connections, event),
        () => {
          watchers.delete(path);
          for (const { close } of connections) close(closeCode.internalError);
        },
      );
    }
    return RESPONSE_ALREADY_SENT;
  });
}

/** Counts pats by the nara's public key in base64. */
export type PatCounter = ReturnType<typeof openPatCounter>;

export interface PatCounterDeps {
  readonly clock: Pick<Clock, "nowNs">;
  readonly random: Pick<Random, "bytes">;
  readonly store: Store;
  /** Tells the nara with this key of a new pat, if it is online. */
  notify(key: string): Promise<unknown>;
}

/**
 * Counts the pats that naras receive in embeds and on their profiles (store/pat-entries.ts). Each
 * client IP counts once per nara and day, whatever the site, and is stored only as a keyed hash.
 *
 * | key in `patters` | value |
 * |---|---|
 * | `secret DAY` | the random HMAC key of that day (UTC) |
 * | the hash of a client IP | one hash for each nara that the IP has patted that day |
 */
export function openPatCounter({ clock, random, store, notify }: PatCounterDeps) {
  const entries = openPatEntries({ store, clock });
  const patters = store.table(tables.patters);

  /**
   * Returns today's HMAC key, and creates it if necessary. Returns undefined if it cannot be
   * stored.
   */
  const getDailySecret = async (): Promise<Uint8Array | undefined> => {
    const key = `secret ${Math.floor(msOf(clock.nowNs()) / tables.patters.ttlMs)}`;
    await patters.create(key, random.bytes(32));
    return patters.get(key);
  };

  /**
   * Records that a client IP pats a nara. Returns false if it has already done so today, or has
   * reached its daily limit.
   */
  const admit = async (key: string, network: string): Promise<boolean> => {
    const secret = await getDailySecret();
    if (secret === undefined) return false;
    const [ipHash, patHash] = [hashOf(secret, network), hashOf(secret, `${network} ${key}`)];
    const stored = await patters.get(ipHash);
    const earlier = stored ? fromUtf8(stored).split(" ") : [];
    if (earlier.includes(patHash) || earlier.length >= limits.hosting.pattedNaras) return false;
    const value = utf8([...earlier, patHash].join(" "));
    const result = await compareAndSwap(patters, ipHash, stored, value);
    // A conflict means that the list has grown, so this ends at the daily limit.
    return result === "exists" ? admit(key, network) : result === "stored";
  };

  const count = async (key: string, network: string, site?: string): Promise<boolean> => {
    if (!(await admit(key, network))) return false;
    const id = Buffer.from(random.bytes(16)).toString("hex");
    const pat = { id, site, atMs: msOf(clock.nowNs()) };
    return (await entries.update(key, (entry) => addPat(entry, pat))).result === "stored";
  };

  /** The pats on one server take turns, so that they do not conflict with each other. */
  const mutex = pLimit(1);
  return {
    async add(key: string, network: string, site?: string): Promise<void> {
      if (await mutex(() => count(key, network, site))) await notify(key);
    },
    renewIfListed: entries.renewIfListed,
  };
}

/**
 * Creates the route `POST /embed/NAME/pat?site=HOST`, which responds with 204, or with 404 if no resident has
 * met the nara.
 * The response does not wait for the pat to be counted. A repeated pat is handled faster, so the
 * response time would tell a website which naras its visitor has already patted. A pat that
 * the store fails to count is therefore lost.
 */
export function createPatRoute({ findNara }: EmbedDeps, pats: PatCounter): WebRoutes {
  // The sandboxed iframe has an opaque origin, so CORS must allow all origins.
  const headers = { "access-control-allow-origin": "*" };
  const routes: WebRoutes = new Hono();
  return routes.post("/embed/:name/pat", async ({ req, env: { clientIp, boundary }, body }) => {
    const key = (await findNara(req.param("name"), req.query("key")))?.publicKey;
    if (!key) return body(null, 404, headers);
    // Bound the pending writes. Passing 0 gives each client IP the minimum number of slots,
    // `limits.clientIp.minSlots`.
    const releaseSlot = clientIp.acquireSlot("pats", 0);
    if (releaseSlot === undefined) return body(null, 429, headers);
    clientIp.chargeUntil(
      pats
        .add(key, clientIp.network, req.query("site"))
        .catch(ignoreStoreError)
        .catch(boundary.report)
        .then(releaseSlot),
    );
    return body(null, 204, headers);
  });
}

const hashOf = (secret: Uint8Array, text: string): string =>
  createHmac("sha256", secret).update(text).digest("hex").slice(0, 16);
