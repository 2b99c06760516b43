/** Reactive queries: read-only commands to the nara that are refetched when their input changes. */
import { createMemo, createRenderEffect, createSignal, on, untrack } from "solid-js";
import { createStore, reconcile } from "solid-js/store";
import type { CommandInputs, CommandName, CommandResults } from "../../worker/protocol.ts";
import type { NaraClient, ShownResult } from "../connection/nara-client.ts";
import { useDisplay } from "./display-context.ts";
import { usePage } from "./page-context.ts";

export type QuerySource = Pick<NaraClient, "request"> & Partial<Pick<NaraClient, "snapshotCount">>;

export interface QueryOptions {
  /** A reactive dependency. The query is refetched when the returned value changes. */
  readonly refetchOn?: () => unknown;
  /** Also refetches at this interval while the page is visible. By default, there is no polling. */
  readonly pollIntervalMs?: number;
  /** The property that identifies list items when results are reconciled. Default: `"id"`. */
  readonly key?: string;
}

/** Queries the page's nara. See {@link createQueryWith}. */
export const createQuery = <Name extends CommandName>(
  name: Name,
  input: () => CommandInputs[Name],
  options?: QueryOptions,
) => createQueryWith(usePage().client, name, input, options);

/**
 * Sends the command now, and again whenever its input changes. Only the response to the latest
 * request is applied.
 */
export const createQueryWith = <Name extends CommandName>(
  client: QuerySource,
  name: Name,
  input: () => CommandInputs[Name],
  { refetchOn, pollIntervalMs, key = "id" }: QueryOptions = {},
) => {
  const { now, pollKey } = useDisplay();
  const [response, setResponse] = createStore<{ value?: CommandResults[Name] }>({});
  const [failure, setFailure] = createSignal<ShownResult<unknown> & { ok: false }>();
  const queryKey = createMemo(() =>
    JSON.stringify([
      input(),
      client.snapshotCount?.(),
      refetchOn?.(),
      pollIntervalMs && (pollKey?.() ?? Math.floor(now() / pollIntervalMs)),
    ]),
  );
  let latestRequestId = 0;
  const refetch = async (): Promise<void> => {
    latestRequestId += 1;
    const requestId = latestRequestId;
    const result = await client.request(name, untrack(input));
    if (requestId !== latestRequestId) return;
    setFailure(result.ok ? undefined : result);
    if (result.ok) setResponse(reconcile({ value: result.value }, { key }));
  };
  // Ask before the component is laid out, so that the worker computes in the meantime.
  createRenderEffect(on(queryKey, () => void refetch()));
  return {
    /**
     * The latest successful result, or undefined before the first one. Results are reconciled into
     * a Solid store, so only changed properties trigger updates.
     */
    value: () => response.value,
    /** The user-facing error message of the latest request, or undefined if it succeeded. */
    error: createMemo(() => failure()?.error.toString()),
    errorCode: () => failure()?.code,
  };
};
