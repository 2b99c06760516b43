/** Validates requests to the server API and dispatches them (docs/reference/server-api.md). It knows no sockets. */

import * as v from "valibot";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Clock } from "../../nara/base/ports.ts";
import {
  type ApiError,
  type ApiMethod,
  type ApiResult,
  apiMethods,
} from "../../nara/base/server-api.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { limits } from "../base/limits.ts";
import type { Metrics } from "../base/metrics.ts";
import type { Bus } from "../cluster/bus.ts";
import { writeTombstones } from "../erasure/erasures.ts";
import { type ApiCaller, type ApiHandlers, responseTo } from "./handler.ts";
import { createMailHandlers, createMailNotifications, type MailDeps } from "./mail.ts";
import { createRegistrar, type RegistrarDeps } from "./registrations.ts";
import { createReportHandlers, type ReportDeps } from "./reports.ts";
import { createRecoveryHandlers, createSyncHandlers, deleteSyncedData } from "./sync.ts";

export interface ApiDeps
  extends LookUpDeps,
    Omit<MailDeps, "notifications" | "register">,
    Pick<ReportDeps, "crypto" | "log">,
    Pick<RegistrarDeps, "villageOf"> {
  readonly bus: Bus;
  readonly clock: Clock;
  readonly metrics: Metrics;
  /** If false, stored copies and wrapped souls are deleted. */
  readonly isSyncEnabled: boolean;
  /** Returns and resets the number of pats for this public key. */
  takePats(key: string): Promise<number>;
  /** Undefined if push notifications are off. */
  readonly pushHandlers?: Partial<ApiHandlers> | undefined;
}

export type Api = ReturnType<typeof createApi>;

export function createApi(deps: ApiDeps) {
  const { store, isSyncEnabled } = deps;
  const notifications = createMailNotifications(deps.bus, deps.clock);
  const register = createRegistrar(deps);
  const handlers: Partial<ApiHandlers> = {
    ...createMailHandlers({ ...deps, notifications, register }),
    ...createDirectoryHandlers(deps),
    ...createReportHandlers(deps),
    ...(isSyncEnabled && createSyncHandlers({ ...deps, register })),
    ...(isSyncEnabled && createRecoveryHandlers({ ...deps, register })),
    "pats.take": async (_params, { key }) => accept(await deps.takePats(key)),
    async "nara.erase"(_params, { name, key, quota }) {
      const erase = () => writeTombstones(deps, { name, publicKey: key });
      return responseTo(await quota.write("erasures", { entries: 2, bytes: 0 }, erase));
    },
    ...deps.pushHandlers,
  };
  if (!isSyncEnabled) void deleteSyncedData(store);

  const dispatch = async <Method extends ApiMethod>(
    caller: ApiCaller,
    method: Method,
    params: unknown,
  ): Promise<Outcome<unknown, ApiError>> => {
    const handler = handlers[method];
    if (handler === undefined) return refuse("unsupported");
    const parsed = v.safeParse(apiMethods[method].params, params, { abortEarly: true });
    if (!parsed.success) return refuse("invalid");
    // During an outage, requests would only pile up, and entries could appear to be absent.
    if (store.trouble() !== "") return refuse("unavailable");
    return handler(parsed.output as never, caller);
  };

  return {
    handle: async (
      caller: ApiCaller,
      method: string,
      params: unknown,
    ): ReturnType<typeof dispatch> =>
      isMethod(method) ? dispatch(caller, method, params) : refuse("unsupported"),
    onMail: notifications.subscribe,
    stop: notifications.stop,
  };
}

const isMethod = (name: string): name is ApiMethod => Object.hasOwn(apiMethods, name);

type RemotePresence = ApiResult<"directory.presence">[number];

interface LookUpDeps extends Pick<MailDeps, "ownerOf"> {
  /** What the residents know about a nara. Without `village`, it lives in the first one. */
  lookUp(
    name: string,
  ): Promise<(RemotePresence & { readonly village?: number | undefined }) | undefined>;
}

/** Look-ups of naras in any village. */
const createDirectoryHandlers = (
  deps: LookUpDeps,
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
