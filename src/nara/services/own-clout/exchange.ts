/** Exchanges the events that this nara's clout depends on. `names` has the most reliable neighbours first. */
import { secondsOf } from "../../base/nanoseconds.ts";
import { mentionsOf, type SyncEvent } from "../../events/sync-event.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { jobs, latestFromGuide } from "../history/jobs.ts";
import { answeringPeers, pull } from "../history/pull.ts";

/** Naras whose keys are requested at once. */
const maxStrangers = 50;
/** Neighbours that are offered an own event, until one keeps it. Personalities ignore some events. */
const maxOffers = 4;
/** The journey of a postcard takes less time than this. */
const newsSpanNs = 600_000_000_000n;

/**
 * Fetches all events about this nara's clout, and the latest ones about the clout of others.
 *
 * @returns whether any neighbour has answered about this nara
 */
export async function fetchPast(nara: ServiceContext, names: readonly string[]): Promise<boolean> {
  const select = cloutEventsFor(nara);
  const answering = answeringPeers(
    await pull(nara, jobs.cloutOf(nara.me.name, 0n), names, { select }),
  );
  const ofAll = nara.trust.isGuided() ? latestFromGuide(jobs.cloutOfAll()) : jobs.cloutOfAll();
  await pull(nara, ofAll, answering, { select });
  return answering.length > 0;
}

/**
 * Fetches what neighbours have reported about something that this nara has just done. Then it makes sure
 * that a neighbour has the nara's own event too, because the page may close before the next zine.
 */
export async function exchangeNews(
  nara: ServiceContext,
  names: readonly string[],
  ownEvent: SyncEvent,
): Promise<void> {
  const job = jobs.cloutOf(nara.me.name, ownEvent.tsNs - newsSpanNs);
  await pull(nara, job, names, { select: cloutEventsFor(nara) });
  for (const name of names.slice(0, maxOffers)) {
    const sent = await nara.mesh.client.sendEvent(name, ownEvent);
    if (sent.ok && sent.value) return;
  }
}

/** Selects the events that change any clout. Before that, it asks the same peer for the keys that they need. */
const cloutEventsFor =
  (nara: ServiceContext) => async (events: readonly SyncEvent[], peer: string) => {
    const nowS = secondsOf(nara.clock.nowNs());
    const counted = events.filter(
      (event) => nara.projections.clout.contributionOf(event, nowS) !== undefined,
    );
    const strangers = [...new Set(counted.flatMap(mentionsOf))]
      .filter((name) => nara.keyring.keyOf(name) === undefined)
      .slice(0, maxStrangers);
    if (strangers.length > 0) await pull(nara, jobs.greetings(strangers), [peer]);
    return counted;
  };
