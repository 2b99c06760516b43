/**
 * The client for the recovery cookie, which restores the user's nara after the browser has evicted
 * IndexedDB (docs/explanation/user-data.md). The cookie holds the key to an encrypted soul on the
 * server.
 *
 * The cookie is `HttpOnly`, so every operation is a request to the server
 * (src/server/web/device-routes.ts). Requests are serialised, so that a slow renewal cannot undo a
 * later deletion.
 */

import * as v from "valibot";
import type { AppNara } from "../../app/app-nara.ts";
import type { SyncState, SyncView } from "../../app/services/user-data/device-sync.ts";
import type { Cancel, Clock, Log, Random } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import { erasedMarker } from "../../shared/server-contract.ts";
import type { TextResponse } from "../base/own-server.ts";
import { createWorkQueue } from "../base/work-queue.ts";

/**
 * `unavailable` means that it is unknown whether there is a cookie. `not-found` and `erased` mean
 * that there is a cookie, but the server has no soul for it.
 */
export type RestoreError = "unavailable" | "not-found" | "erased";

export interface RestoredIdentity extends Identity {
  readonly cookieKey: string;
}

export interface RecoveryCookie {
  /** Returns the identity that the cookie refers to, or undefined if there is no cookie. */
  restore(): Promise<Result<RestoredIdentity | undefined, RestoreError>>;
  /**
   * Keeps the cookie up to date. Sets or renews the cookie while the nara syncs its user data with
   * the server, and deletes the cookie when sync is turned off.
   */
  follow(
    nara: Pick<AppNara, "watch" | "addCookieKey"> & { view(): { readonly sync: SyncView } },
  ): Cancel;
  /** Deletes the cookie and cancels `follow`. Resolves with false if the server is unreachable. */
  remove(): Promise<boolean>;
}

export interface RecoveryCookieDeps {
  readonly clock: Pick<Clock, "after">;
  readonly random: Random;
  readonly log: Log;
  /** Elsewhere, the key would cross the network in plain text, so the cookie is only deleted. */
  readonly isSecureContext: boolean;
  /** Decrypts a soul. It is asynchronous, because the cipher is loaded with the runtime. */
  unwrapSoul(wrappedSoul: string, key: string, random: Random): Promise<Identity | undefined>;
  /**
   * Sends a request to the cookie endpoint. Resolves with undefined on a network error or a
   * timeout.
   */
  request(method: "POST" | "PUT" | "DELETE", body?: string): Promise<TextResponse | undefined>;
}

/**
 * A no-op implementation, for pages that are embedded in another website or served without the nara
 * server.
 */
export const noRecoveryCookie: RecoveryCookie = {
  restore: async () => ok(undefined),
  follow: () => () => {},
  remove: async () => true,
};

type Action = "set" | "delete";
const actionByState: Partial<Record<SyncState, Action>> = {
  synced: "set",
  incomplete: "set",
  quota: "set",
  off: "delete",
};
const retryDelayMs = 30_000;
const responseSchema = v.object({ key: v.string(), wrappedSoul: v.string() });

export function createRecoveryCookie({
  clock,
  random,
  log,
  isSecureContext,
  request,
  unwrapSoul,
}: RecoveryCookieDeps): RecoveryCookie {
  const queue = createWorkQueue((text) => log({ level: "error", service: "recovery", text }));
  let stopFollowing: Cancel | undefined;

  const follow: RecoveryCookie["follow"] = (nara) => {
    let desiredAction: Action | undefined;
    let cancelRetry: Cancel | undefined;

    const send = async (action: Action): Promise<boolean> => {
      if (action === "delete") return isFinal(await request("DELETE"));
      const key = await nara.addCookieKey();
      return key.ok && isFinal(await request("PUT", key.value));
    };
    const reconcile = (): void =>
      void queue.run(async () => {
        cancelRetry?.();
        if (desiredAction !== undefined && !(await send(desiredAction)))
          cancelRetry = clock.after(retryDelayMs, reconcile);
      });
    const onSync = (sync: SyncView | undefined): void => {
      const action = isSecureContext ? sync && actionByState[sync.state] : "delete";
      if (action === undefined || action === desiredAction) return;
      desiredAction = action;
      reconcile();
    };

    const unwatch = nara.watch(({ sync }) => onSync(sync));
    onSync(nara.view().sync);
    stopFollowing = () => {
      desiredAction = undefined;
      unwatch();
      cancelRetry?.();
    };
    return stopFollowing;
  };

  return {
    follow,
    async restore() {
      const response = await queue.run(() => request("POST"));
      if (response === undefined) return err("unavailable");
      if (response.status === 204) return ok(undefined);
      if (response.status === 410)
        return err(response.text === erasedMarker ? "erased" : "not-found");
      if (response.status !== 200) return err("unavailable");
      const found = parseJsonAs(responseSchema, response.text);
      // The response is not from our server, but for example from a captive portal.
      if (found === undefined) return err("unavailable");
      const identity = await unwrapSoul(found.wrappedSoul, found.key, random);
      return identity === undefined ? err("not-found") : ok({ ...identity, cookieKey: found.key });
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

/**
 * Returns whether the response is definitive, as opposed to a transient failure that is worth
 * retrying.
 */
const isFinal = (response: TextResponse | undefined): boolean =>
  response !== undefined && response.status < 500 && ![408, 429].includes(response.status);
