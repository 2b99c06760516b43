/**
 * Decides when a nara may call its history complete (promise 9). The rule is that it holds every event
 * that its sources offer and that it wants, and none that is signed with a false key.
 *
 * The server decides which key is true. If it does not know a name, the nara believes the key that it was
 * told first. Should a peer then offer events under another key, the history is not complete.
 */
import { err, ok, type Result } from "../../base/result.ts";
import { retry } from "../../base/retry.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { AntiEntropy } from "./anti-entropy.ts";
import { pinOwners } from "./name-owners.ts";
import type { Peers } from "./peers.ts";

/** Why a history that has arrived is not complete. */
export type IncompleteReason =
  | { readonly code: "unknown-kind" }
  | { readonly code: "key-conflict"; readonly names: readonly string[] };

interface CompletenessDeps {
  readonly nara: ServiceContext;
  readonly peers: Peers;
  readonly feeds: AntiEntropy;
  /** Returns the names whose keys the server has yet to check. */
  uncheckedNames(): readonly string[];
}

const backoff = { firstMs: 250, maxMs: 10_000 };

/** Reads the feeds to their ends, however long that takes. Resolves with undefined if it is aborted. */
export async function completeHistory(
  { nara, peers, feeds, uncheckedNames }: CompletenessDeps,
  signal?: AbortSignal,
): Promise<Result<void, IncompleteReason> | undefined> {
  const until = (attempt: () => Promise<boolean>) =>
    retry(attempt, { ...backoff, clock: nara, signal, retryOn: nara.mesh.onRecovery });
  // Later names do not count, or a stream of strangers could prolong the wait for ever.
  const pending = new Set(uncheckedNames());
  const areNamesChecked = async () => !uncheckedNames().some((name) => pending.has(name));

  /** In a village, the residents' keys are the server's, so nothing is in dispute. */
  const listDisputed = (): readonly string[] =>
    (peers.primary() === undefined ? feeds.sources() : [])
      .flatMap((peer) => feeds.subscriptionTo(peer).disputedNames())
      .filter((name) => name !== nara.me.name);

  let undecided: readonly string[] = [];
  const readFeeds = async (): Promise<boolean> => {
    if ((await feeds.catchUp()) !== "ended" || !(await feeds.readPost())) return false;
    const keys = new Map(listDisputed().map((name) => [name, nara.keyring.keyOf(name)]));
    const unknown = await pinOwners(nara, [...keys.keys()]);
    undecided = unknown ?? [];
    // After the server has corrected a key, the feeds must be read again.
    return (
      unknown !== undefined && [...keys].every(([name, key]) => nara.keyring.keyOf(name) === key)
    );
  };

  if (signal?.aborted || !(await until(areNamesChecked)) || !(await until(readFeeds)))
    return undefined;
  const primary = peers.primary();
  const stored = primary === undefined ? undefined : feeds.subscriptionTo(primary).interests();
  if (
    stored !== undefined &&
    nara.serviceKinds.customLabels().some((label) => !stored.includes(label))
  )
    return err({ code: "unknown-kind" });
  return undecided.length > 0 ? err({ code: "key-conflict", names: undecided }) : ok(undefined);
}
