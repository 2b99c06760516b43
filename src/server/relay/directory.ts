/** Tells naras which other naras they can reach through the relay. (docs/reference/tunnel.md §5) */

import type { MeshHint } from "../../nara/base/mesh-transport.ts";
import type { Random } from "../../nara/base/ports.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import { queryValue } from "../../nara/mesh/wire/target.ts";
import { directoryPath, directoryText, maxListedNaras } from "../../tunnel/directory.ts";
import type { RequestHead } from "../../tunnel/frames.ts";
import { type Exchange, type ExchangeListener, ignoringListener } from "../../tunnel/streams.ts";
import { serveWholeRequest } from "../../tunnel/whole-bodies.ts";
import { createClientCounter } from "../entry/client-counter.ts";
import type { NetworkSource } from "../entry/sources.ts";
import { createTokenBucket } from "../entry/token-bucket.ts";
import { createBudgets } from "./budgets.ts";
import { directoryRequests, maxListedPerSource, maxNames } from "./limits.ts";
import type { Metrics } from "./metrics.ts";

/** A nara that may appear in the list. */
export interface DirectoryCandidate {
  readonly hint: MeshHint;
  /** The network from which its tunnel comes. */
  readonly source: NetworkSource;
  /** How long the relay has known it to be present. */
  readonly presentMs: number;
}

/** A collection of naras whose addresses are known. */
export interface NaraIndex {
  all(): Iterable<DirectoryCandidate>;
  byName(name: string): MeshHint | undefined;
}

export interface DirectoryParts {
  readonly nowMs: () => number;
  readonly random: Pick<Random, "fraction">;
  readonly metrics: Pick<Metrics, "refuse">;
  /** Searched in this order. */
  readonly known: readonly NaraIndex[];
}

/** Added to each nara's presence, so that new naras are also chosen. */
const minPresenceMs = 60_000;

/**
 * Shuffles naras. A nara that has been present twice as long is twice as likely to come first. An
 * attacker can open many tunnels, but cannot have opened them long ago.
 */
export function shuffleByPresence<Nara extends Pick<DirectoryCandidate, "presentMs">>(
  naras: readonly Nara[],
  random: Pick<Random, "fraction">,
): readonly Nara[] {
  // Sorting by exponentially distributed random numbers with these rates gives such an order.
  const waits = naras.map((nara) => ({
    nara,
    wait: -Math.log(1 - random.fraction()) / (nara.presentMs + minPresenceMs),
  }));
  return waits.sort((a, b) => a.wait - b.wait).map(({ nara }) => nara);
}

/** How many naras are in the sample from which each answer is chosen. */
const sampleSize = 256;
/**
 * How long a sample is kept, for each known nara. Choosing a sample takes up to 5 µs for each nara,
 * so this uses at most 1 % of the server's time, however many naras ask.
 */
const keptMsPerNara = 0.5;

export interface SampleParts extends Pick<NaraIndex, "all"> {
  readonly nowMs: () => number;
  readonly random: Pick<Random, "fraction">;
}

/**
 * Returns a sample of all naras with only a few from each source. It chooses a new one when enough
 * time has passed.
 */
export function createSample({
  all,
  nowMs,
  random,
}: SampleParts): () => readonly DirectoryCandidate[] {
  let sample: readonly DirectoryCandidate[] = [];
  let keptUntilMs = Number.NEGATIVE_INFINITY;
  return () => {
    if (nowMs() < keptUntilMs) return sample;
    const naras = [...all()];
    const counter = createClientCounter({
      maxClients: sampleSize,
      maxClientsPerAddress: maxListedPerSource,
    });
    sample = shuffleByPresence(naras, random).filter(
      ({ source }) => counter.add(source) !== undefined,
    );
    keptUntilMs = nowMs() + naras.length * keptMsPerNara;
    return sample;
  };
}

/** @param askingNara the name of the nara that asks. The answer does not contain it. */
export type Directory = (
  askingNara: string,
  head: RequestHead,
  exchange: Exchange,
) => ExchangeListener;

export function createDirectory({ nowMs, random, metrics, known }: DirectoryParts): Directory {
  const { perSecond, burst } = directoryRequests;
  const budgets = createBudgets({
    nowMs,
    fullAfterMs: (burst / perSecond) * 1_000,
    maxKept: maxNames,
    create: () => createTokenBucket(perSecond, burst, nowMs),
  });

  const samples = known.map(({ all }) => createSample({ all, nowMs, random }));

  const findByName = (name: string): readonly MeshHint[] => {
    for (const index of known) {
      const listed = index.byName(name);
      if (listed !== undefined) return [listed];
    }
    return [];
  };

  const sampleFor = (askingNara: string): readonly MeshHint[] => {
    const listed = new Map<string, MeshHint>();
    const counter = createClientCounter({
      maxClients: maxListedNaras,
      maxClientsPerAddress: maxListedPerSource,
    });
    for (const sample of samples) {
      for (const { hint, source } of shuffleByPresence(sample(), random)) {
        if (hint.name === askingNara || listed.has(hint.name)) continue;
        if (counter.add(source) !== undefined) listed.set(hint.name, hint);
      }
    }
    return [...listed.values()];
  };

  return (askingNara, head, exchange) => {
    const [path = ""] = head.target.split("?", 1);
    if (head.method !== "GET" || path !== directoryPath) {
      exchange.cancel("forbidden");
      return ignoringListener;
    }
    if (!budgets.of(askingNara).take(1)) {
      metrics.refuse("too many requests for the list of naras");
      exchange.cancel("busy");
      return ignoringListener;
    }
    const name = queryValue(head.target.slice(path.length + 1), "name");
    return serveWholeRequest(exchange, 0, async () => {
      const body = utf8(directoryText(name === "" ? sampleFor(askingNara) : findByName(name)));
      const fields = [
        ["content-type", "application/json"],
        ["content-length", String(body.length)],
      ] as const;
      return { head: { status: 200, fields }, body };
    });
  };
}
