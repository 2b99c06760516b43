/** Fills the activity feed from the ledger and from the protocol's services. */

import { msOf } from "../../nara/base/nanoseconds.ts";
import { social } from "../../nara/events/social.ts";
import type { SyncEvent } from "../../nara/events/sync-event.ts";
import { builtInService } from "../../nara/runtime/service.ts";
import { postcardsService } from "../../nara/services/postcards/postcards.ts";
import { presenceService } from "../../nara/services/presence/presence.ts";
import { stashRecovered } from "../../nara/services/stash/messages.ts";
import { trendsService } from "../../nara/services/trends.ts";
import type { Activity, EventActivity } from "./activity.ts";
import { isOneOf, namesOf } from "./activity.ts";
import { activityOf } from "./event-activity.ts";
import { activityFeedService, isPersonal } from "./feed.ts";
import { isJourneyEvent, listSeenCards } from "./journeys.ts";

/** Older events stay out of the feed. Users can still find them in the ledger. */
const maxAgeMs = 3_600_000;
/** Teases, waves and stamps that involve this nara may be a week old, for a returning user. */
const maxPersonalAgeMs = 7 * 24 * maxAgeMs;
/** The feed is sent as a whole, and postcards are large. */
const maxReturnedCards = 20;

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

    nara.onEvent((event) => {
      const news = toNews(event);
      if (news !== undefined) feed.add(news);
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

/** Returns false for the routine of the protocol, which only the Network page shows. */
const isNews = (activity: EventActivity): boolean =>
  isOneOf(activity, ["arrival", "goodbye", "restart", "missing"])
    ? !activity.isMine
    : isOneOf(activity, ["tease", "wave", "stamp", "note-kept", "checkpoint"]) ||
      isJourneyEvent(activity);
