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
import { type AntiEntropy, findPrimaryResident } from "./anti-entropy.ts";
import { pinOwners } from "./missing-keys.ts";
import type { ServiceEventSync } from "./service-events.ts";

/** Why a history that has arrived is not complete. */
export type HistoryGap =
  | { readonly code: "unknown-kind" }
  | { readonly code: "key-conflict"; readonly names: readonly string[] };

interface CompletenessDeps {
  readonly nara: ServiceContext;
  readonly antiEntropy: AntiEntropy;
  readonly serviceEvents: ServiceEventSync;
  /** Resolves with whether the interactions from before a page's window have arrived. */
  fetchAllClout(): Promise<boolean>;
  /** Returns the names whose keys the server has yet to check. */
  uncheckedNames(): readonly string[];
}

const backoff = { firstMs: 250, maxMs: 10_000 };

/** Reads the feeds to their ends, however long that takes. */
export async function completeHistory(deps: CompletenessDeps): Promise<Result<void, HistoryGap>> {
  const { nara, antiEntropy, serviceEvents, fetchAllClout, uncheckedNames } = deps;
  const until = (attempt: () => Promise<boolean>) => retry(attempt, { ...backoff, clock: nara });

  // Later names do not count, or a stream of strangers could prolong the wait for ever.
  const pending = new Set(uncheckedNames());
  await until(async () => !uncheckedNames().some((name) => pending.has(name)));

  const readBuiltIn = async (): Promise<boolean> =>
    nara.trust.policy().fetchesWholeHistory
      ? antiEntropy.bestPeers().length === 0 || antiEntropy.readAll()
      : (await antiEntropy.pollNow()) && fetchAllClout();

  let undecided: readonly string[] | undefined;
  await until(async () => {
    const areRead = await Promise.all([serviceEvents.readAll(), readBuiltIn()]);
    if (!areRead.every(Boolean)) return false;
    // In a village, the residents' keys are the server's.
    if (findPrimaryResident(nara) !== undefined) return true;
    const disputed = new Set([...serviceEvents.disputedNames(), ...antiEntropy.disputedNames()]);
    disputed.delete(nara.me.name);
    const keysOf = (): string => [...disputed].map(nara.keyring.keyOf).join();
    const keys = keysOf();
    undecided = await pinOwners(nara, [...disputed]);
    return undecided !== undefined && keysOf() === keys;
  });
  if (serviceEvents.hasUnknownKind()) return err({ code: "unknown-kind" });
  return undecided?.length ? err({ code: "key-conflict", names: undecided }) : ok(undefined);
}
