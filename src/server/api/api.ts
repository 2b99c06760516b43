/**
 * Validates and dispatches requests to the server API, through which naras use mail, sync and
 * look-ups (docs/reference/tunnel.md §6). It is independent of the transport.
 */

import * as v from "valibot";
import {
  type ApiError,
  type ApiMethod,
  apiMethods,
  type RemotePresence,
} from "../../app/base/server-api.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { keySchema } from "../../nara/base/schemas.ts";
import { canonicalBase64 } from "../../nara/codec/base64.ts";
import type { Warn } from "../../relay/base/warn.ts";
import type { Capabilities } from "../../shared/capabilities.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import type { Removals } from "../access/removals.ts";
import { limits } from "../base/limits.ts";
import type { Metrics } from "../base/metrics.ts";
import type { Bus } from "../cluster/bus.ts";
import type { Erasures } from "../erasure/erasures.ts";
import { growthOf } from "../store/capacity.ts";
import { onStoreError, retryOnStoreError } from "../store/failures.ts";
import { mergeDevice, openPatEntries } from "../store/pat-entries.ts";
import { StoreError } from "../store/store.ts";
import { type AbuseReportDeps, createAbuseReportHandlers } from "./abuse-reports.ts";
import {
  type ApiCaller,
  type ApiHandlers,
  type SetAsideDeps,
  setAside,
  toWriteResponse,
} from "./handler.ts";
import {
  createMailHandlers,
  createMailNotifications,
  type MailDeps,
  type MailNotifications,
} from "./mail.ts";
import { createRegistrar, type RegistrarDeps } from "./registrations.ts";
import { createRecoveryHandlers, createSyncHandlers, deleteSyncedData } from "./sync.ts";

export interface ApiDeps
  extends LookUpDeps,
    Omit<MailDeps, "notifications" | "renewRegistration" | "door">,
    Pick<AbuseReportDeps, "crypto" | "log" | "door">,
    Pick<RegistrarDeps, "rows"> {
  readonly bus: Bus;
  readonly clock: Clock;
  readonly metrics: Metrics;
  readonly warn: Warn;
  /** Selects the methods to serve. Without `sync`, the stored copies are deleted too. */
  readonly capabilities: Capabilities;
  readonly erasures: Pick<Erasures, "hasKey" | "erase">;
  readonly removals: Pick<Removals, "find" | "onChange">;
  /** Undefined if push notifications are disabled. */
  readonly pushHandlers?: Partial<ApiHandlers> | undefined;
  readonly villageHandlers?: Partial<ApiHandlers>;
}

/** The server API, independent of its transport. */
export interface Api {
  /** Validates and runs one request. A failure of the store is the error "unavailable". */
  handle(caller: ApiCaller, method: string, params: unknown): Promise<Result<unknown, ApiError>>;
  /** Subscribes to the new-mail notifications for a public key. */
  readonly onMail: MailNotifications["subscribe"];
  /** Tells a nara, on whichever server it is connected, to look for mail and pats. */
  readonly notify: MailNotifications["send"];
  readonly onRemovals: Removals["onChange"];
  stop(): void;
}

export function createApi(deps: ApiDeps): Api {
  const { store, capabilities } = deps;
  const isSyncEnabled = capabilities.has("sync");
  const notifications = createMailNotifications(deps.bus, deps.clock);
  const { withRegistration, renewRegistration } = createRegistrar(deps);
  const pats = openPatEntries(deps);
  const handlers: Partial<ApiHandlers> = {
    ...createMailHandlers({ ...deps, notifications, renewRegistration }),
    ...createDirectoryHandlers(deps),
    ...(capabilities.has("reports") && createAbuseReportHandlers(deps)),
    ...(isSyncEnabled && createSyncHandlers({ ...deps, renewRegistration })),
    ...(isSyncEnabled && createRecoveryHandlers({ ...deps, renewRegistration })),
    "directory.removals": async ({ fingerprints }, { mayRequest }) =>
      mayRequest(limits.cost.lookUp) ? ok(deps.removals.find(fingerprints)) : err("unavailable"),
    async "pats.sync"(device, caller) {
      const { result, entry } = await pats.update(
        caller.key,
        (stored) => mergeDevice(stored, device),
        // Pats alone must not register a nara.
        (write, from, to) =>
          device.sites.length + device.removed.length > 0
            ? caller.quota.write("pats", growthOf(from, to), write)
            : write(),
      );
      if (entry.sites.length > 0) renewRegistration(caller);
      return result === "stored" || result === "full" ? ok(entry) : err("unavailable");
    },
    async "nara.erase"(_params, { name, key, quota }) {
      // A tunnel can outlast its reservation, and must not erase the name's next owner.
      if (((await deps.ownerOf(name)) ?? key) !== key) return err("invalid");
      const result = await deps.erasures.erase({ name, publicKey: key }, quota);
      return result === "erased" ? ok({}) : toWriteResponse(result);
    },
    ...deps.pushHandlers,
    ...deps.villageHandlers,
  };
  if (!isSyncEnabled) void retryOnStoreError(deps.clock, () => deleteSyncedData(store));

  const dispatch = async <Method extends ApiMethod>(
    caller: ApiCaller,
    method: Method,
    params: unknown,
  ): Promise<Result<unknown, ApiError>> => {
    const handler = handlers[method];
    if (handler === undefined) return err("unsupported");
    const parsed = v.safeParse(apiMethods[method].params, params, { abortEarly: true });
    if (!parsed.success) return err("invalid");
    // Fail fast during an outage of the store, because requests would pile up.
    if (store.outage() !== undefined) return err("unavailable");
    return handler(parsed.output as never, withRegistration(caller)).catch(
      onStoreError(({ message }) => {
        deps.warn("api", `${method} failed: ${message}`);
        return err("unavailable" as const);
      }),
    );
  };

  return {
    handle: async (caller, method, params) =>
      isMethod(method) ? dispatch(caller, method, params) : err("unsupported"),
    onMail: notifications.subscribe,
    notify: notifications.send,
    onRemovals: deps.removals.onChange,
    stop: notifications.stop,
  };
}

const isMethod = (name: string): name is ApiMethod => Object.hasOwn(apiMethods, name);

interface LookUpDeps extends SetAsideDeps, Pick<MailDeps, "ownerOf"> {
  /**
   * Returns what the residents know about a nara. If the result has no `village`, the nara is in
   * the first village.
   */
  lookUp(
    name: string,
  ): Promise<
    | (RemotePresence & { readonly village?: number | undefined; readonly isHidden?: true })
    | undefined
  >;
}

/** Creates the handlers that look up the keys and presence of naras across all villages. */
const createDirectoryHandlers = (
  deps: LookUpDeps,
): ApiHandlers<"directory.owners" | "directory.presence"> => ({
  "directory.owners": ({ names }, caller) =>
    lookUpAll(deps, names, caller, async (name) => {
      const publicKey = await deps.ownerOf(name);
      return publicKey ? { name, publicKey: toCanonicalKey(publicKey) } : undefined;
    }),
  "directory.presence": ({ names }, caller) =>
    lookUpAll(deps, names, caller, async (name) => {
      const found = await deps.lookUp(name);
      if (!found?.publicKey || found.isHidden || (found.village ?? firstVillage) === caller.village)
        return undefined;
      return {
        publicKey: toCanonicalKey(found.publicKey),
        isOnline: found.isOnline,
        aura: {
          primary: dropIfTooLong(found.aura.primary),
          secondary: dropIfTooLong(found.aura.secondary),
        },
        trend: dropIfTooLong(found.trend),
        trendEmoji: dropIfTooLong(found.trendEmoji),
      };
    }),
});

async function lookUpAll<Found>(
  deps: SetAsideDeps,
  names: readonly string[],
  caller: ApiCaller,
  lookUp: (name: string) => Promise<Found | undefined>,
) {
  if (!caller.mayRequest(limits.cost.lookUp)) return err("unavailable" as const);
  const lookUps = names.map((name) =>
    lookUp(name).catch(setAside(deps, "directory", { unreadable: name })),
  );
  return ok((await Promise.all(lookUps)).filter((found) => found !== undefined));
}

/**
 * Normalises a stored key. A client rejects the whole response if one key is not canonical.
 *
 * @throws {StoreError} if the text is not a key
 */
function toCanonicalKey(stored: string): string {
  const key = canonicalBase64(stored);
  if (!v.is(keySchema, key)) throw new StoreError("a stored public key is invalid");
  return key;
}

/**
 * Replaces an overlong text with "". Naras choose the texts in their status freely, and long texts
 * would exceed the size limit of the response.
 */
const dropIfTooLong = (text: string): string => (text.length > 64 ? "" : text);
