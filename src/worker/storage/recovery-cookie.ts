/**
 * The client of the recovery cookie (docs/explanation/devices.md). The cookie is `HttpOnly`, so only the
 * server can read and write it (src/server/web/device-routes.ts). Requests are serialised, so a slow
 * renewal cannot undo a later deletion.
 */

import * as v from "valibot";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Cancel, Clock, Log, Random } from "../../nara/base/ports.ts";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import { unwrapSoul } from "../../nara/identity/seal.ts";
import type { Nara } from "../../nara/nara.ts";
import type { SyncState, SyncView } from "../../nara/services/user-data/sync.ts";
import { erasedMarker } from "../../shared/server-contract.ts";
import type { TextResponse } from "../base/own-server.ts";
import { createWorkQueue } from "../base/work-queue.ts";

/** `not-found` and `erased`: there is a cookie, but the server has no soul for it. */
export type RestoreError = "unavailable" | "not-found" | "erased";

export interface RecoveryCookie {
  /** Returns the nara that the cookie stands for, or undefined if there is no cookie. */
  restore(): Promise<Outcome<Identity | undefined, RestoreError>>;
  /** Sets or renews the cookie once the nara's sync is active, and deletes it when sync is turned off. */
  follow(nara: Pick<Nara, "view" | "watch" | "addCookieKey">): Cancel;
  /** Deletes the cookie and stops following. Resolves with false if the server cannot be reached. */
  remove(): Promise<boolean>;
}

export interface RecoveryCookieDeps {
  readonly clock: Pick<Clock, "after">;
  readonly random: Random;
  readonly log: Log;
  /** Resolves with undefined after a network error or a timeout. */
  request(method: "POST" | "PUT" | "DELETE", body?: string): Promise<TextResponse | undefined>;
}

/** For embeds and static hosts. */
export const noRecoveryCookie: RecoveryCookie = {
  restore: async () => accept(undefined),
  follow: () => () => {},
  remove: async () => true,
};

type Action = "set" | "delete";
const actionByState: Partial<Record<SyncState, Action>> = {
  synced: "set",
  quota: "set",
  off: "delete",
};
const retryDelayMs = 30_000;
const responseSchema = v.object({ key: v.string(), wrappedSoul: v.string() });

export function createRecoveryCookie({
  clock,
  random,
  log,
  request,
}: RecoveryCookieDeps): RecoveryCookie {
  const queue = createWorkQueue((text) => log({ level: "error", service: "recovery", text }));
  let stopFollowing: Cancel | undefined;

  const follow: RecoveryCookie["follow"] = (nara) => {
    let wanted: Action | undefined;
    let cancelRetry: Cancel | undefined;

    const send = async (action: Action): Promise<boolean> => {
      if (action === "delete") return isFinal(await request("DELETE"));
      const key = await nara.addCookieKey();
      return key.ok && isFinal(await request("PUT", key.value));
    };
    const reconcile = (): void =>
      void queue.run(async () => {
        cancelRetry?.();
        if (wanted !== undefined && !(await send(wanted)))
          cancelRetry = clock.after(retryDelayMs, reconcile);
      });
    const onSync = (sync: SyncView | undefined): void => {
      const action = sync && actionByState[sync.state];
      if (action === undefined || action === wanted) return;
      wanted = action;
      reconcile();
    };

    const unwatch = nara.watch(({ sync }) => onSync(sync));
    onSync(nara.view().sync);
    stopFollowing = () => {
      wanted = undefined;
      unwatch();
      cancelRetry?.();
    };
    return stopFollowing;
  };

  return {
    follow,
    async restore() {
      const response = await queue.run(() => request("POST"));
      if (response === undefined || !isFinal(response)) return refuse("unavailable");
      if (response.status === 410)
        return refuse(response.text === erasedMarker ? "erased" : "not-found");
      if (response.status !== 200) return accept(undefined);
      const found = parseJsonAs(responseSchema, response.text);
      // Something else has responded, such as a captive portal.
      if (found === undefined) return refuse("unavailable");
      const identity = unwrapSoul(found.wrappedSoul, found.key, random);
      return identity === undefined ? refuse("not-found") : accept(identity);
    },
    async remove() {
      const stop = stopFollowing;
      const isRemoved = await queue.run(async () => {
        if ((await request("DELETE"))?.status !== 204) return false;
        stop?.();
        return true;
      });
      return isRemoved === true;
    },
  };
}

/** Whether a retry would get the same response. */
const isFinal = (response: TextResponse | undefined): boolean =>
  response !== undefined && response.status < 500 && ![408, 429].includes(response.status);
