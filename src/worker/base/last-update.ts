/** The record of the service worker's last activation, which prevents flapping between builds. */

/**
 * A build that was just replaced cannot be reinstalled during this period. In a rolling restart,
 * the servers of a cluster offer two builds, and pages would otherwise reload whenever they reach a
 * server with the other build.
 */
const holdDownMs = 5 * 60_000;
/** The name of the cache that stores the `LastUpdate`, and the key of its only entry. */
const lastUpdateKey = "last-update";

/** Other builds read this record, so fields may only be added. */
interface LastUpdate {
  readonly from: number | undefined;
  readonly to: number;
  readonly atMs: number;
}

/** Returns the id of the build that was replaced within the hold-down time, if any. */
export async function findHeldDownBuild(): Promise<number | undefined> {
  const last = await readLastUpdate();
  return last && Math.abs(Date.now() - last.atMs) < holdDownMs ? last.from : undefined;
}

export async function recordActivation(buildId: number): Promise<void> {
  const from = (await readLastUpdate())?.to;
  if (from === buildId) return;
  const update: LastUpdate = { from, to: buildId, atMs: Date.now() };
  await (await caches.open(lastUpdateKey)).put(keyUrl(), new Response(JSON.stringify(update)));
}

const readLastUpdate = async (): Promise<LastUpdate | undefined> =>
  (await caches.match(keyUrl(), { cacheName: lastUpdateKey }))?.json();

const keyUrl = (): string => import.meta.env.BASE_URL + lastUpdateKey;
