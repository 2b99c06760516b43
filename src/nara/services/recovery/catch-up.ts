/**
 * After the machine slept or the connection was lost, fetches the important events of that time.
 * Nobody publishes a chau again, and observations are only sent once, in zines with the events of
 * five minutes (docs/reference/protocol/events-and-ledger.md §7). So two neighbours are asked for the missed
 * events, page by page (§6). Few naras know of a tease, so more neighbours are asked for teases.
 * The reference has no such function. Residents that slept together also ask naras outside of their
 * server (server/residents/after-sleep.ts).
 */
import type { Cancel } from "../../base/ports.ts";
import { eventKinds } from "../../events/event-kinds.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { zineSpanNs } from "../../sync/zine.ts";
import { createMemorySources } from "./memory-sources.ts";
import type { RecoveryPlan } from "./plan.ts";
import { createSampling, type Sampling } from "./samples.ts";

export interface CatchUp {
  /** Fetches what this nara has missed. @param sinceNs Unix nanoseconds */
  since(sinceNs: bigint): void;
  /** The connection to other naras is back. */
  resume(): void;
  stop(): void;
}

export interface CatchUpParts {
  readonly nara: ServiceContext;
  plan(): RecoveryPlan;
  /** Names of the neighbours that can be called, in the order in which they are asked. */
  candidates(): readonly string[];
  /** A neighbour has sent events, or has said that it has none. */
  onAnswer(): void;
}

export const kindsFetchedAfterSleep = Object.values(eventKinds)
  .filter(({ isFetchedAfterSleep }) => isFetchedAfterSleep)
  .map(({ kind }) => kind);
/** Number of neighbours that are asked for pages. */
const catchUpSourceCount = 2;
/** Number of neighbours that are asked for teases and other social events. */
const socialSourceCount = 5;
/** Social events about one nara that are accepted from one neighbour. */
const maxSocialEvents = 50;
/** While no neighbour can be called, try again after this pause. It doubles each time. */
const pausesMs = { first: 500, last: 60_000 };

export function createCatchUp({ nara, plan, candidates, onAnswer }: CatchUpParts): CatchUp {
  let sampling: Sampling | undefined;
  /** The time from which events are still missing, in Unix nanoseconds. */
  let missedFromNs: bigint | undefined;
  let stopWaiting: Cancel = () => {};

  const fetchWhenReachable = (sinceNs: bigint, pauseMs: number): void => {
    if (candidates().length === 0) {
      stopWaiting = nara.after(pauseMs, () =>
        fetchWhenReachable(sinceNs, Math.min(2 * pauseMs, pausesMs.last)),
      );
      return;
    }
    /** The questions that were answered, as "neighbour subject". */
    const answered = new Set<string>();
    const fetchSocial = async (name: string, subject: string): Promise<void> => {
      const question = `${name} ${subject}`;
      if (answered.has(question)) return;
      const answer = await nara.mesh.client.fetchEvents(name, {
        kinds: ["social"],
        subjects: [subject],
        sinceNs,
        maxEvents: maxSocialEvents,
      });
      if (!answer.ok || answer.value.ids.length > maxSocialEvents) return;
      answered.add(question);
      await nara.take(answer.value.events, { path: "sync", from: name });
      onAnswer();
    };
    /** Each neighbour is asked about this nara and about itself. The requests run in parallel. */
    const askForSocialEvents = (): void => {
      for (const name of candidates().slice(0, socialSourceCount)) {
        for (const subject of [nara.me.name, name]) void fetchSocial(name, subject);
      }
    };
    sampling = createSampling({
      nara,
      plan: { ...plan(), parallel: catchUpSourceCount },
      sources: createMemorySources({
        candidates,
        max: catchUpSourceCount,
        replacesFailed: true,
        monotonicMs: nara.clock.monotonicMs,
      }),
      pages: { kinds: kindsFetchedAfterSleep, sinceNs },
      onTaken: onAnswer,
      onChange: () => {},
      onEnd() {
        missedFromNs = undefined;
        // The connection may have been lost at the first try.
        askForSocialEvents();
      },
    });
    askForSocialEvents();
    sampling.resume();
  };

  const stop = (): void => {
    stopWaiting();
    sampling?.stop();
  };

  return {
    since(sinceNs) {
      const fromNs = sinceNs - zineSpanNs;
      // If this nara misses more before the end, start from the earlier time.
      if (missedFromNs === undefined || fromNs < missedFromNs) missedFromNs = fromNs;
      stop();
      fetchWhenReachable(missedFromNs, pausesMs.first);
    },
    resume: () => sampling?.resume(),
    stop,
  };
}
