/**
 * The service that persists a bounded summary of the user's last visit to the app: its end, and the
 * latest interactions, which the page displays until the neighbours have supplied them again. The
 * service also caches the figures of Home: the nara's own clout, and the residents' opinions of it.
 */

import * as v from "valibot";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import { ok } from "../../nara/base/result.ts";
import type { NaraCore } from "../../nara/nara.ts";
import { service } from "../../nara/runtime/service.ts";
import { command } from "../../nara/runtime/service-api.ts";
import { historyService } from "../../nara/services/history/history.ts";
import { activityFeedService } from "../activity/feed.ts";
import type { KeyValueStore } from "../base/app-ports.ts";
import type { CloutOpinion } from "../services/own-clout/opinions.ts";
import { ownCloutService, ownCloutView } from "../services/own-clout/own-clout.ts";
import { isConnected, type NaraView, type NaraViewDelta } from "../view/view-parts.ts";

const visitKey = "last visit";
/** The first save happens early, because visits on phones are often short. */
const firstSaveMs = 10_000;
const saveIntervalMs = 60_000;
const maxNews = 10;

const text = v.string();
const interaction = {
  id: text,
  atMs: v.number(),
  actor: text,
  target: text,
  isMine: v.boolean(),
  isHearsay: v.exactOptional(v.boolean()),
};
const activity = v.variant("type", [
  v.object({ ...interaction, type: v.literal("tease"), reason: text, isOwnIdea: v.boolean() }),
  v.object({ ...interaction, type: v.literal("wave") }),
  v.object({ ...interaction, type: v.literal("stamp"), stamp: text }),
]);
const lastVisit = v.object({
  /** The id of the nara that was running. */
  naraId: text,
  endedAtMs: v.number(),
  /** The latest interactions of the user's nara, oldest first. */
  news: v.array(activity),
});
export type LastVisit = Omit<v.InferOutput<typeof lastVisit>, "news">;

const storedOpinions = v.array(v.object({ name: text, points: v.number() }));
/** What an opinion was when it was last counted. */
export type LastOpinion = v.InferOutput<typeof storedOpinions>[number];
type Opinions = readonly (CloutOpinion | LastOpinion)[];

export const visitsService = (values: KeyValueStore) =>
  service({
    name: "visits",
    needs: { feed: activityFeedService, history: historyService, ownClout: ownCloutService },
    setup(nara, { feed, history, ownClout }) {
      const naraId = nara.me.id;
      const cloutKey = `clout of ${naraId}`;
      const opinionsKey = `opinions of ${naraId}`;
      const nowMs = (): number => msOf(nara.clock.nowNs());
      let cancelSave: Cancel | undefined;
      let stopWatching: Cancel | undefined;

      // Storage errors are ignored. Their only effect is that every visit looks like the first.
      const read = async <Value>(key: string, schema: v.GenericSchema<unknown, Value>) => {
        const parsed = v.safeParse(schema, await values.get(key).catch(() => undefined));
        return parsed.success ? parsed.output : undefined;
      };
      const write = (key: string, value: unknown) => void values.set(key, value).catch(() => {});

      const last = read(visitKey, lastVisit).then((visit): LastVisit | null => {
        if (visit?.naraId !== naraId) return null;
        const { news, ...summary } = visit;
        news.forEach(feed.add);
        return summary;
      });

      /** Only reported opinions are cached. They are the residents', so they name no person. */
      const recallOpinions = async (): Promise<Opinions> => {
        const stored = (await read(opinionsKey, storedOpinions)) ?? [];
        const isCurrent = ownClout.views.clout()?.isCurrent;
        if (!isCurrent && stored.length > 0) return stored;
        const result = await ownClout.commands.listOpinionsOfMe.run();
        if (!result.ok) return stored;
        const reported = result.value.filter(({ isGuess }) => !isGuess);
        if (reported.length === 0) return stored.length > 0 ? stored : result.value;
        const telling = reported.flatMap(({ name, points, cause }) =>
          cause === "nothing" ? [] : { name, points },
        );
        if (isCurrent) write(opinionsKey, telling);
        return result.value;
      };

      /**
       * Returns the news to save. Mail is stored with the user's data. An author whose key the server
       * has not confirmed yet may be an impostor, and the next visit could not tell.
       */
      const newsIn = (activities: NaraView["activities"]) =>
        activities
          .filter((item) => item.isMine && !item.mail && v.is(activity, item))
          .filter(({ actor }) => history.isChecked(actor))
          .slice(-maxNews);

      /**
       * Starts saving the current visit: first after ten seconds, then every minute and after each
       * interaction of this nara. Saving on exit is not possible, because a closing browser
       * leaves no time for it.
       */
      const record = (source: Pick<NaraCore<NaraView, NaraViewDelta>, "view" | "watch">): void => {
        let savedNews = "";
        const save = (): void => {
          const view = source.view();
          const news = newsIn(view.activities);
          savedNews = JSON.stringify(news);
          // Do not overwrite the stored visit while offline, because an offline nara knows less
          // than the stored summary.
          if (isConnected(view) && view.neighbours.length > 0)
            write(visitKey, { naraId, endedAtMs: nowMs(), news });
          cancelSave = nara.after(saveIntervalMs, save);
        };
        nara.after(firstSaveMs, save);
        stopWatching = source.watch(({ activities, clout }) => {
          if (clout?.isCurrent) write(cloutKey, clout);
          if (cancelSave === undefined || activities === undefined) return;
          if (JSON.stringify(newsIn(activities)) === savedNews) return;
          // Debounce, so that a burst of events causes one write.
          cancelSave();
          cancelSave = nara.after(0, save);
        });
      };

      return {
        record,
        start() {
          // Restore the cached clout, which the page shows until neighbours have responded.
          void read(cloutKey, ownCloutView).then(ownClout.follow);
        },
        stop: () => void stopWatching?.(),
        commands: {
          /** Returns the summary of the last visit, or null if there is none. */
          readLastVisit: command({ takes: [], sends: false, run: async () => ok(await last) }),
          /**
           * Returns the opinions of this nara, highest first. The last known ones
           * stand in while the nara catches up, or while no resident responds.
           */
          recallOpinionsOfMe: command({
            takes: [],
            sends: false,
            run: async () => ok(await recallOpinions()),
          }),
        },
      };
    },
  });
