/** What all handlers of the server API share. */
import { msOf } from "../../nara/base/nanoseconds.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Clock } from "../../nara/base/ports.ts";
import type { ApiError, ApiMethod, ApiParams, ApiResult } from "../../nara/base/server-api.ts";
import { limits } from "../base/limits.ts";
import type { DailyQuota } from "../store/capacity.ts";
import type { WriteResult } from "../store/store.ts";

/** A nara whose key is verified. */
export interface Correspondent {
  /** Base64. */
  readonly key: string;
  readonly name: string;
}

/** The authenticated sender of a request, with the limits of its client IP. */
export interface ApiCaller extends Correspondent {
  readonly village: number;
  readonly quota: DailyQuota;
  /** Charges an expensive request to the rate limit. @param cost from `limits.cost` */
  mayRequest(cost: number): boolean;
  /** Charges work that continues after the response. It must not reject, or retain the request. */
  waitUntil(work: Promise<unknown>): void;
}

/** Creates or renews the caller's registration in the background. After a failure, the next call tries again. */
export type Register = (caller: ApiCaller) => void;

/** The parameters have been validated. A handler never rejects. */
export type ApiHandlers<Methods extends ApiMethod = ApiMethod> = {
  readonly [Method in Methods]: (
    params: ApiParams<Method>,
    caller: ApiCaller,
  ) => Promise<Outcome<ApiResult<Method>, ApiError>>;
};

/** "exists" means that a concurrent write has won, so the client retries. */
export const responseTo = (result: WriteResult): Outcome<Record<string, never>, ApiError> =>
  result === "stored" ? accept({}) : refuse(result === "full" ? "quota" : "unavailable");

/** An entry that contains this number is rewritten, and thereby renewed, at most once a month. */
export const currentMonth = (clock: Pick<Clock, "nowNs">): number =>
  Math.floor(msOf(clock.nowNs()) / limits.api.renewalMs);
