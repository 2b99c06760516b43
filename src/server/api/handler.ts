/** Types and helpers that all handlers of the server API share. */

import type { ApiError, ApiMethod, ApiParams, ApiResult } from "../../app/base/server-api.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import type { DailyQuota } from "../store/capacity.ts";
import { onStoreError } from "../store/failures.ts";
import type { WriteResult } from "../store/store.ts";

/** A nara whose public key has been verified. */
export interface VerifiedNara {
  /** The public key in base64. */
  readonly key: string;
  readonly name: string;
}

/** The authenticated sender of a request, with the limits of its client IP. */
export interface ApiCaller extends VerifiedNara {
  readonly village: number;
  /** Closes the tunnel, because its nara lives in another village now. */
  readonly onMoved?: (() => void) | undefined;
  readonly quota: DailyQuota;
  /**
   * Charges an expensive request to the rate limit, and returns whether it is allowed.
   * @param cost a weight from `limits.cost`
   */
  mayRequest(cost: number): boolean;
  /**
   * Charges background work to the caller's memory and CPU limits until the work ends. `work` must
   * not reject, and must not retain the request.
   */
  waitUntil(work: Promise<unknown>): void;
}

/**
 * Renews the caller's registration (the long-term reservation of its name) in the
 * background. After a failure, the next call retries.
 */
export type RenewRegistration = (caller: ApiCaller) => void;

/**
 * Handlers by method name. They receive validated parameters, and may reject only with a
 * `StoreError`, which the caller receives as "unavailable".
 */
export type ApiHandlers<Methods extends ApiMethod = ApiMethod> = {
  readonly [Method in Methods]: (
    params: ApiParams<Method>,
    caller: ApiCaller,
  ) => Promise<Result<ApiResult<Method>, ApiError>>;
};

/**
 * Maps the result of a store write to an API response. "exists" means that a concurrent write has
 * won, and becomes "unavailable", so that the client retries.
 */
export const toWriteResponse = (result: WriteResult): Result<Record<string, never>, ApiError> =>
  result === "stored" ? ok({}) : err(result === "full" ? "quota" : "unavailable");

/**
 * Returns the number of the current 30-day period. Unchanged entries are not rewritten, so an entry
 * includes this number to force a monthly write, which renews its TTL.
 */
export const currentMonth = (clock: Pick<Clock, "nowNs">): number =>
  Math.floor(msOf(clock.nowNs()) / limits.api.renewalMs);

export type SetAsideDeps = Pick<ServerContext, "metrics" | "warn">;

/**
 * Creates the rejection handler for one item of a batch. It counts and logs a `StoreError`, and
 * returns `outcome` for that item, so that the other items continue.
 */
export const setAside = <const Outcome>(
  { metrics, warn }: SetAsideDeps,
  queue: "mail" | "sync" | "push" | "directory",
  outcome: Outcome,
) =>
  onStoreError(({ message }) => {
    metrics.add("set_aside_items", 1, queue);
    warn(queue, `set aside a ${queue} item: ${message}`);
    return outcome;
  });
