/** Look-ups of naras in any village. */
import { accept, refuse } from "../../nara/base/outcome.ts";
import type { ApiResult } from "../../nara/base/server-api.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { limits } from "../base/limits.ts";
import type { ApiCaller, ApiHandlers } from "./handler.ts";

type RemotePresence = ApiResult<"directory.presence">[number];

export interface DirectoryDeps {
  /** The key that has proven this name. */
  ownerOf(name: string): Promise<string | undefined>;
  /** What the residents know about a nara. Without `village`, it lives in the first one. */
  lookUp(
    name: string,
  ): Promise<(RemotePresence & { readonly village?: number | undefined }) | undefined>;
}

export const createDirectoryHandlers = (
  deps: DirectoryDeps,
): ApiHandlers<"directory.owners" | "directory.presence"> => ({
  "directory.owners": ({ names }, caller) =>
    lookUpAll(names, caller, async (name) => {
      const publicKey = await deps.ownerOf(name);
      return publicKey ? { name, publicKey } : undefined;
    }),
  "directory.presence": ({ names }, caller) =>
    lookUpAll(names, caller, async (name) => {
      const found = await deps.lookUp(name);
      if (!found?.publicKey || (found.village ?? firstVillage) === caller.village) return undefined;
      return {
        publicKey: found.publicKey,
        isOnline: found.isOnline,
        aura: { primary: bounded(found.aura.primary), secondary: bounded(found.aura.secondary) },
        trend: bounded(found.trend),
        trendEmoji: bounded(found.trendEmoji),
      };
    }),
});

async function lookUpAll<Found>(
  names: readonly string[],
  caller: ApiCaller,
  lookUp: (name: string) => Promise<Found | undefined>,
) {
  if (!caller.mayRequest(limits.cost.lookUp)) return refuse("unavailable" as const);
  return accept((await Promise.all(names.map(lookUp))).filter((found) => found !== undefined));
}

/** A nara chooses its own looks, and long ones would not fit into the response. */
const bounded = (text: string): string => (text.length > 64 ? "" : text);
