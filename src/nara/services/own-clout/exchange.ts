/**
 * Exchanges the events that this nara's clout depends on. Each neighbour makes its own report of a
 * postcard or a goodbye, and a zine brings it to only a few others. So many neighbours are asked.
 * Go naras answer all of these requests (docs/reference/protocol/events-and-ledger.md §6, §7).
 */
import { secondsOf } from "../../base/nanoseconds.ts";
import { mentionsOf, type SyncEvent } from "../../events/sync-event.ts";
import type { SyncQuestion } from "../../mesh/client.ts";
import type { ServiceContext } from "../../runtime/service.ts";

/** Events that are accepted in one answer. */
const maxEvents = 1000;
/** Naras whose keys are requested at once. */
const maxStrangers = 50;
/** Neighbours that are asked about all naras, for the place on the ladder. */
const askedAboutAll = 2;
/** Neighbours that are offered an own event, until one keeps it. Personalities ignore some events. */
const maxOffers = 4;
/** The journey of a postcard takes less time than this. */
const newsSpanNs = 600_000_000_000n;

/**
 * Fetches all events about this nara's clout, and the latest ones about the clout of others.
 *
 * @param names the most reliable neighbours first
 * @returns whether any neighbour has answered about this nara
 */
export async function fetchPast(nara: ServiceContext, names: readonly string[]): Promise<boolean> {
  const subjects = [nara.me.name];
  const answers = await Promise.all(names.map((name) => fetchClout(nara, name, { subjects })));
  const answering = names.filter((_, at) => answers[at] !== undefined);
  await Promise.all(answering.slice(0, askedAboutAll).map((name) => fetchClout(nara, name, {})));
  return answering.length > 0;
}

/**
 * Fetches what neighbours have reported about something that this nara has just done. Then it makes sure
 * that a neighbour has the nara's own event too, because the page may close before the next zine.
 *
 * @param names the most reliable neighbours first
 */
export async function exchangeNews(
  nara: ServiceContext,
  names: readonly string[],
  ownEvent: SyncEvent,
): Promise<void> {
  const question = { subjects: [nara.me.name], sinceNs: ownEvent.tsNs - newsSpanNs };
  const answers = await Promise.all(names.map((name) => fetchClout(nara, name, question)));
  for (const [at, name] of names.slice(0, maxOffers).entries()) {
    if (answers[at]?.some(({ id }) => id === ownEvent.id)) return;
    const sent = await nara.mesh.client.sendEvent(name, ownEvent);
    if (sent.ok && sent.value) return;
  }
}

/** Remembers the events of one neighbour that change any clout, and returns them; undefined without an answer. */
async function fetchClout(nara: ServiceContext, name: string, question: SyncQuestion) {
  const source = { path: "sync", from: name } as const;
  const fetchEvents = async (asked: SyncQuestion) => {
    const answer = await nara.mesh.client.fetchEvents(name, { ...asked, maxEvents });
    return answer.ok && answer.value.ids.length <= maxEvents ? answer.value.events : undefined;
  };
  const nowS = secondsOf(nara.clock.nowNs());
  const events = (await fetchEvents({ ...question, kinds: ["social"] }))?.filter(
    (event) => nara.projections.clout.contributionOf(event, nowS) !== undefined,
  );
  if (events === undefined) return undefined;
  // An author may have left. Then only its hey_there or chau has the key that verifies its event.
  const strangers = [...new Set(events.flatMap(mentionsOf))]
    .filter((one) => nara.keyring.keyOf(one) === undefined)
    .slice(0, maxStrangers);
  const withKeys =
    strangers.length > 0
      ? await fetchEvents({ kinds: ["hey-there", "chau"], subjects: strangers })
      : [];
  await nara.take([...(withKeys ?? []), ...events], source);
  return events;
}
