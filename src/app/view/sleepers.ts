/**
 * Completes a page's list of neighbours from the nara cache. The directory has already given each
 * neighbour its appearance. This service decides who is listed:
 *
 * | who knows the naras that are away | the list also has |
 * |---|---|
 * | `residents` | nobody |
 * | `device` | the people that this device has seen within a week |
 * | `offline` | these, and the residents, which are presumably still online |
 *
 * A nara that is neither online nor cached, and has no face, is only a name in somebody's event. It
 * is not listed.
 */
import * as v from "valibot";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { err, ok } from "../../nara/base/result.ts";
import { browserBadge } from "../../nara/identity/flair.ts";
import { builtInService } from "../../nara/runtime/service.ts";
import { command } from "../../nara/runtime/service-api.ts";
import { historyService } from "../../nara/services/history/history.ts";
import { appPorts } from "../base/app-ports.ts";
import { characterName } from "../base/characters.ts";
import { isRecent, parsePageCache } from "../services/cached-naras.ts";
import { connectivityService } from "../services/connectivity.ts";
import { naraCacheService } from "../services/nara-cache.ts";
import { absentNeighbour, isPersonalityKnown } from "./absent-neighbour.ts";
import { liveViewsService } from "./live-views.ts";
import type { NeighbourView } from "./view.ts";
import { isCutOff } from "./view-parts.ts";

export const sleepersService = builtInService({
  name: "sleepers",
  needs: {
    cache: naraCacheService,
    connectivity: connectivityService,
    history: historyService,
    liveViews: liveViewsService,
    ports: appPorts,
  },
  setup(nara, { cache, connectivity, history, liveViews, ports: { isOnWebsite } }) {
    const records = isOnWebsite ? new Map<string, never>() : cache.records;
    let source: "residents" | "device" | "offline" = "device";

    const complete = (name: string, live: NeighbourView | undefined): NeighbourView | undefined => {
      const record = records.get(name);
      const { character } = record ?? {};
      // The server assigns the characters, so they are unknown until it has responded.
      const played = character && { character, nickname: characterName(character) };
      if (live !== undefined) {
        if (record?.publicKey === live.publicKey)
          return live.character ? live : { ...live, ...played };
        return live.online === "ONLINE" || isPersonalityKnown(live) ? live : undefined;
      }
      if (record === undefined || source === "residents" || !isPersonalityKnown(record)) return;
      const absent = { ...absentNeighbour, ...record };
      if (played)
        return source === "offline" ? { ...absent, ...played, online: "ONLINE" } : undefined;
      const isPerson = record.flair === browserBadge;
      return isPerson && isRecent(record, msOf(nara.clock.nowNs())) ? absent : undefined;
    };

    const findSource = (): typeof source => {
      if (cache.isVillageListed()) return "residents";
      const view = { plaza: nara.plaza.state(), mesh: connectivity.views.mesh() };
      return isCutOff(view) ? "offline" : "device";
    };

    const updateSource = (): void => {
      const before = source;
      source = findSource();
      if (source !== before) for (const name of records.keys()) liveViews.sendNeighbour(name);
    };

    liveViews.completeNeighbours({ names: () => records.keys(), complete });
    nara.plaza.onChange(updateSource);
    nara.mesh.onChange(updateSource);
    history.onProgress(updateSource);
    cache.onChange((name) => {
      liveViews.sendNeighbour(name);
      nara.viewChanged();
    });

    return {
      start: updateSource,
      views: {
        /** The residents that this device has met, so that they have names and faces from the start. */
        knownResidents: () =>
          [...records.values()].flatMap(({ name, publicKey, id, aura, personality, character }) =>
            character ? { name, publicKey, id, aura, personality, character } : [],
          ),
      },
      commands: {
        /** Takes over what pages of an earlier release have cached. Succeeds once that is stored. */
        importPageCache: command({
          takes: [v.string()],
          sends: false,
          run: async (text: string) =>
            (await cache.adopt(parsePageCache(text)))
              ? ok(undefined)
              : err({ code: "unexpected", detail: "the cache is not stored" }),
        }),
      },
    };
  },
});
