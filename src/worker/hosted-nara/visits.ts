/**
 * The service that stores on this device what the nara knew at the end of the last visit,
 * so that the page can show it without a connection, and the nara can fetch what happened since. Only one
 * visit is stored, with limited size.
 */

import * as v from "valibot";
import { minAbsenceMs } from "../../nara/base/limits.ts";
import { msOf, nsOfMs } from "../../nara/base/nanoseconds.ts";
import { accept } from "../../nara/base/outcome.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import type { Nara } from "../../nara/nara.ts";
import { builtInService } from "../../nara/runtime/service.ts";
import { command } from "../../nara/runtime/service-api.ts";
import { historyService } from "../../nara/services/history/history.ts";
import { ownCloutService, ownCloutView } from "../../nara/services/own-clout/own-clout.ts";
import { isPersonal, type NaraView } from "../../nara/view/view-parts.ts";
import type { KeyValues } from "../storage/database.ts";

const visitKey = "last visit";
/** Early, because many visits on a phone are short. */
const firstSaveMs = 10_000;
const saveIntervalMs = 60_000;
/** Neighbours say howdy within three seconds. Then they can be asked what happened. */
const catchUpAfterMs = 4000;
const maxNeighbours = 60;
const maxNews = 10;

const text = v.string();
const neighbour = v.object({
  name: text,
  id: text,
  aura: v.object({ primary: text, secondary: text }),
  personality: v.object({ agreeableness: v.number(), sociability: v.number(), chill: v.number() }),
  isOnline: v.boolean(),
});
/** A tease, a wave or a stamp, as a line of the timeline. */
const line = v.object({
  id: text,
  kind: v.literal("social"),
  atMs: v.number(),
  icon: text,
  text,
  detail: text,
  about: text,
  signed: v.boolean(),
  isEvent: v.boolean(),
  isMine: v.boolean(),
  action: text,
  actor: text,
  target: text,
  isOwnIdea: v.exactOptional(v.boolean()),
});
const lastVisit = v.object({
  /** Id of the nara that the person visited. */
  naraId: text,
  endedAtMs: v.number(),
  /** Those that were online come first. */
  neighbours: v.array(neighbour),
  /** The latest ones in which my nara took part, oldest first. Earlier versions stored other lines. */
  news: v.fallback(v.array(line), []),
});
export type LastVisit = v.InferOutput<typeof lastVisit>;

export const visitsService = (values: KeyValues) =>
  builtInService({
    name: "visits",
    needs: { history: historyService, ownClout: ownCloutService },
    setup(nara, { history, ownClout }) {
      const naraId = nara.me.id;
      const cloutKey = `clout of ${naraId}`;
      const nowMs = (): number => msOf(nara.clock.nowNs());
      const startedAtMs = nowMs();
      let earlierNews: LastVisit["news"] = [];
      let cancelSave: Cancel | undefined;
      let stopWatching: Cancel | undefined;

      // Without storage, each visit counts as the first one. Everything else works.
      const read = async <Value>(key: string, schema: v.GenericSchema<unknown, Value>) => {
        const parsed = v.safeParse(schema, await values.get(key).catch(() => undefined));
        return parsed.success ? parsed.output : undefined;
      };
      const write = (key: string, value: unknown) => void values.set(key, value).catch(() => {});

      const last = read(visitKey, lastVisit).then((visit) => {
        if (visit?.naraId !== naraId) return null;
        earlierNews = visit.news;
        return visit;
      });

      const catchUp = async (): Promise<void> => {
        const visit = await last;
        if (visit !== null && startedAtMs - visit.endedAtMs >= minAbsenceMs)
          history.catchUp(nsOfMs(visit.endedAtMs));
      };

      /**
       * Stores the present visit after ten seconds. Then it stores it once a minute and with all news
       * about this nara, because a browser that closes leaves no time for that.
       */
      const record = (source: Pick<Nara, "view" | "watch">): void => {
        const save = (): void => {
          const view = source.view();
          // A nara without a connection knows less than at its last visit, which therefore stays stored.
          if (isConnected(view) && view.neighbours.length > 0)
            write(visitKey, { naraId, endedAtMs: nowMs(), ...summarise(view, earlierNews) });
          cancelSave = nara.after(saveIntervalMs, save);
        };
        nara.after(firstSaveMs, save);
        stopWatching = source.watch(({ timeline, clout }) => {
          if (clout?.isCurrent) write(cloutKey, clout);
          if (cancelSave === undefined || !timeline?.some(({ isMine }) => isMine)) return;
          // News that arrives together is stored once.
          cancelSave();
          cancelSave = nara.after(0, save);
        });
      };

      return {
        record,
        start() {
          nara.after(catchUpAfterMs, catchUp);
          // The page shows the stored clout until neighbours have answered.
          void read(cloutKey, ownCloutView).then(ownClout.follow);
        },
        stop: () => void stopWatching?.(),
        commands: {
          /** What the nara knew at the end of the last visit; null if there was none. */
          readLastVisit: command({ takes: [], sends: false, run: async () => accept(await last) }),
        },
      };
    },
  });

function summarise({ neighbours, timeline }: NaraView, earlierNews: LastVisit["news"]) {
  // The guides also tell of absent strangers, which have no looks.
  const met = neighbours.filter(({ online, aura }) => online === "ONLINE" || aura.primary !== "");
  const known = met.map(({ name, id, aura, personality, online }) => ({
    name,
    id,
    aura,
    personality,
    isOnline: online === "ONLINE",
  }));
  const news = timeline.filter(isPersonal).filter((entry) => v.is(line, entry));
  const newsById = new Map([...earlierNews, ...news].map((entry) => [entry.id, entry]));
  return {
    neighbours: known
      .sort((a, b) => Number(b.isOnline) - Number(a.isOnline))
      .slice(0, maxNeighbours),
    news: [...newsById.values()].sort((a, b) => a.atMs - b.atMs).slice(-maxNews),
  };
}

/** Whether the nara can reach others, over the plaza or the mesh. */
export const isConnected = ({ plaza, mesh }: NaraView): boolean =>
  plaza.state === "open" || (mesh.address !== "" && mesh.trouble === "");
