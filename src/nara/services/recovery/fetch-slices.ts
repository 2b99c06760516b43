/**
 * Requests events from older naras: each neighbour sends one slice of its events. Slices that
 * failed or were empty are requested again, from neighbours that have answered.
 * (docs/reference/protocol/presence-and-life.md §3, legacy; docs/reference/protocol/events-and-ledger.md §6, other)
 */
import { maxSyncEvents } from "../../base/limits.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { inParallel } from "./in-parallel.ts";
import { isMostlyForged } from "./memory-sources.ts";
import type { RecoveryPlan } from "./plan.ts";
import { retryOnTransportError } from "./retry-on-transport-error.ts";

export interface SlicesParts {
  readonly nara: Pick<ServiceContext, "mesh" | "take" | "after">;
  readonly plan: Pick<RecoveryPlan, "wanted" | "parallel">;
  /** Names of the neighbours that are asked. */
  readonly names: readonly string[];
  /** The naras that the events are about: all online neighbours, and this nara. */
  readonly subjects: readonly string[];
  onTaken(name: string, added: number): void;
}

/** Smallest number of events that one neighbour is asked for (§3). */
const minEvents = 100;

interface Slice {
  readonly name: string;
  readonly index: number;
}

/** Assigns the failed slices to the neighbours that have answered, in turn. */
export const redistribute = (
  failed: readonly number[],
  responders: readonly string[],
): readonly Slice[] =>
  failed.flatMap((index, at) => {
    const name = responders[at % Math.max(1, responders.length)];
    return name === undefined ? [] : [{ name, index }];
  });

/** Resolves when all neighbours have answered or failed. */
export async function fetchSlices(parts: SlicesParts): Promise<void> {
  const { nara, plan, names, subjects } = parts;
  const maxEvents = Math.min(
    maxSyncEvents,
    Math.max(minEvents, Math.floor(plan.wanted / Math.max(1, names.length))),
  );

  /** @returns the number of received events; undefined without a valid answer */
  const fetch = async ({ name, index }: Slice): Promise<number | undefined> => {
    const question = { subjects, sliceIndex: index, sliceTotal: names.length, maxEvents };
    const answer = await retryOnTransportError(nara, () =>
      nara.mesh.client.fetchEvents(name, question),
    );
    if (!answer.ok || answer.value.ids.length > maxEvents) return undefined;
    const taken = await nara.take(answer.value.events, { path: "sync", from: name });
    parts.onTaken(name, taken.added);
    return isMostlyForged(taken) ? undefined : answer.value.ids.length;
  };

  const slices = names.map((name, index) => ({ name, index }));
  const counts = await inParallel(slices, plan.parallel, fetch);
  const failed = slices.filter(({ index }) => (counts[index] ?? 0) === 0);
  const responders = names.filter((_, index) => counts[index] !== undefined);
  await inParallel(
    redistribute(
      failed.map(({ index }) => index),
      responders,
    ),
    plan.parallel,
    fetch,
  );
}
