/** Fills the activity feed from the ledger and from the protocol's services. */

import { msOf } from "../../nara/base/nanoseconds.ts";
import { social } from "../../nara/events/social.ts";
import type { SyncEvent } from "../../nara/events/sync-event.ts";
import { builtInService } from "../../nara/runtime/service.ts";
import { postcardsService } from "../../nara/services/postcards/postcards.ts";
import { presenceService } from "../../nara/services/presence/presence.ts";
import { stashRecovered } from "../../nara/services/stash/messages.ts";
import { trendsService } from "../../nara/services/trends.ts";
import { isRegular } from "../gate/regulars.ts";
import type { Activity, EventActivity } from "./activity.ts";
import { isGestureTo, isOneOf, maxGestureSenders, namesOf } from "./activity.ts";
import { activityOf } from "./event-activity.ts";
import { activityFeedService, isPersonal } from "./feed.ts";
import { isJourneyEvent, listSeenCards } from "./journeys.ts";

/** Older events stay out of the feed. Users can still find them in the ledger. */
const maxAgeMs = 3_600_000;
/** Teases, waves and stamps that involve this nara may be a week old, for a returning user. */
const maxPersonalAgeMs = 7 * 24 * maxAgeMs;
/** The feed is sent as a whole, and postcards are large. */
const maxReturnedCards = 20;
/** The number of gestures that each sender has in the feed for certain. */
const gesturesPerSender = 2;

export const networkActivityService = builtInService({
  name: "network-activity",
  needs: {
    feed: activityFeedService,
    postcards: postcardsService,
    presence: presenceService,
    trends: trendsService,
  },
  setup(nara, { feed, postcards, presence, trends }) {
    const me = nara.me.name;
    let latestZine: readonly Activity[] = [];
    const zineChanged = feed.addSource(() => latestZine);
    const cardsChanged = feed.addSource(() => {
      const { home, carriedCards } = postcards.views.postcards();
      return listSeenCards({ home: home.slice(0, maxReturnedCards), carriedCards }, me);
    });

    const toNews = (event: SyncEvent): EventActivity | undefined => {
      const [activity, nowMs] = [activityOf(event, nara), msOf(nara.clock.nowNs())];
      const mayBeOld = event.kind === "social" && isPersonal(activity);
      if (nowMs - activity.atMs > (mayBeOld ? maxPersonalAgeMs : maxAgeMs)) return undefined;
      return isNews(activity) ? { ...activity, atMs: Math.min(nowMs, activity.atMs) } : undefined;
    };

    const isFromRegular = ({ actor }: Activity): boolean => {
      const { startTimeS = 0, lastSeenS = 0 } = presence.neighbour(actor)?.life ?? {};
      return isRegular({ firstSeenAtMs: startTimeS * 1000, lastSeenAtMs: lastSeenS * 1000 });
    };
    /** The senders of all gestures to this nara, as of the last listing. */
    let senders: ReadonlySet<string> = new Set();
    /** The feed retains only its newest activities, so these come from the events themselves. */
    const gesturesChanged = feed.addSource(() => {
      const events = [...nara.ledger.targeting("social", me), ...nara.ignoredEvents.all()];
      const gestures = events
        .flatMap((event) => toNews(event) ?? [])
        .filter((news) => isGestureTo(news, me) && nara.trust.tierOf(news.actor) !== "bootstrap");
      senders = new Set(gestures.map(({ actor }) => actor));
      return selectFairly(gestures, isFromRegular);
    });
    presence.onNeighbourChange(({ before, after }) => {
      const hasOtherAge = before?.life.startTimeS !== after.life.startTimeS;
      if (hasOtherAge && senders.has(after.name)) gesturesChanged();
    });

    nara.onEvent((event) => {
      const news = toNews(event);
      if (news === undefined) return;
      feed.add(news);
      if (isGestureTo(news, me)) gesturesChanged();
    });
    nara.on(social, (event, { source }) => {
      if (source.path !== "zine") return;
      const tease = toNews(event);
      if (tease?.type !== "tease" || tease.isMine) return;
      const { id, atMs, actor, target } = tease;
      const base = { id: `zine ${id}`, atMs, actor: source.from, isMine: true };
      latestZine = [{ ...base, type: "zine", rumour: { actor, target } }];
      zineChanged();
    });
    nara.keyring.onKeyForgotten((name) => {
      feed.removeFrom(name);
      if (senders.has(name)) gesturesChanged();
      if (!latestZine.flatMap(namesOf).includes(name)) return;
      latestZine = [];
      zineChanged();
    });
    nara.on(stashRecovered, ({ payload }) => {
      if (payload.count > 0) feed.record({ type: "note-recovered", actor: me });
    });
    postcards.onChange(cardsChanged);
    presence.onGreeted((actor) => feed.record({ type: "howdy", actor }));
    trends.onChange((change) => feed.record({ type: "trend", actor: me, ...change }));
    return {};
  },
});

/**
 * Selects the latest gestures of the latest senders, regulars first. Neither one busy sender nor a
 * crowd of new keys can then displace what a regular has left.
 */
function selectFairly(
  gestures: readonly Activity[],
  isFromRegular: (gesture: Activity) => boolean,
): readonly Activity[] {
  const latestFirst = gestures.toSorted((a, b) => b.atMs - a.atMs);
  const bySender = new Map<string, Activity[]>();
  for (const gesture of [...latestFirst.filter(isFromRegular), ...latestFirst]) {
    const chosen = bySender.get(gesture.actor) ?? [];
    if (chosen.length < gesturesPerSender && !chosen.includes(gesture)) chosen.push(gesture);
    bySender.set(gesture.actor, chosen);
  }
  return [...bySender.values()].slice(0, maxGestureSenders).flat();
}

/** Returns false for the routine of the protocol, which only the Network page shows. */
const isNews = (activity: EventActivity): boolean =>
  isOneOf(activity, ["arrival", "goodbye", "restart", "missing"])
    ? !activity.isMine
    : isOneOf(activity, ["tease", "wave", "stamp", "note-kept", "checkpoint"]) ||
      isJourneyEvent(activity);
