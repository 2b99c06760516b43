/** What only a page needs of the nara cache. */

import * as v from "valibot";
import { appearanceIn } from "../../nara/base/appearance.ts";
import { err, ok } from "../../nara/base/result.ts";
import { builtInService } from "../../nara/runtime/service.ts";
import { command } from "../../nara/runtime/service-api.ts";
import { parsePageCache } from "../services/cached-naras.ts";
import { naraCacheService } from "../services/nara-cache.ts";

export const pageCacheService = builtInService({
  name: "page-cache",
  needs: { cache: naraCacheService },
  setup(nara, { cache }) {
    const records = cache.recordsOfVillage;
    cache.onChange(nara.viewChanged);
    return {
      views: {
        /** The residents that this device has met, so that they have names and faces from the start. */
        knownResidents: () =>
          [...records.values()].flatMap(({ name, publicKey, character, ...record }) =>
            character ? { name, publicKey, character, ...appearanceIn(record) } : [],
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
