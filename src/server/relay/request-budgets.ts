/**
 * Limits how many requests each nara of this relay gets: from one source, and from all sources
 * together.
 */
import type { RequestHead } from "../../tunnel/frames.ts";
import { streamLimits } from "../../tunnel/streams.ts";
import { maxLongRequests } from "../../tunnel/whole-bodies.ts";
import { type ClientCounter, createClientCounter, sharedPlaces } from "../entry/client-counter.ts";
import { createLongTransferCounter, type LongTransferCounter } from "../entry/long-transfers.ts";
import { createSourceCodes, type NetworkSource } from "../entry/sources.ts";
import { createBudgets, createRateBudgets, createSourceBudgets, sourceFor } from "./budgets.ts";
import { type MeshLimits, maxExchanges, maxNames } from "./limits.ts";

/** Who sends a request. */
export interface Requester {
  /**
   * How the request reached the relay. Each way has a budget of its own, so that callers from
   * outside cannot use up the requests of naras at this relay.
   */
  readonly via: "mesh address" | "this relay" | "another relay";
  readonly source: NetworkSource;
}

/** Counts the open exchanges with one nara. */
export interface ExchangeCounters {
  readonly all: ClientCounter;
  /** Incomplete requests above 64 KB, because a nara has little memory for them. */
  readonly long: LongTransferCounter;
}

export interface RequestBudgets {
  /** Takes one request to a nara from the budgets. Returns the reason if there are too many. */
  refusalOf(
    name: string,
    head: RequestHead,
    requester: Requester,
  ): "too many requests" | "too many requests from one source" | undefined;
  /** Takes one request only from the budget of the source. For naras at another relay. */
  takeFromSource(name: string, head: RequestHead, source: NetworkSource): boolean;
  exchangesOf(name: string): ExchangeCounters;
  /** The code by which naras limit their work for callers without a name (sources.ts). */
  codeOf(source: NetworkSource): string;
}

export function createRequestBudgets(limits: MeshLimits, nowMs: () => number): RequestBudgets {
  const rateOfAll = { perSecond: limits.requestsPerSecond, burst: limits.requestBurst };
  const ofSources = createSourceBudgets(limits.requestsFromSource, nowMs, rateOfAll);
  const ofAll = createRateBudgets(nowMs, rateOfAll, maxNames);
  const exchanges = createBudgets({
    nowMs,
    // All exchanges have ended by then.
    fullAfterMs: streamLimits.exchangeTimeoutMs,
    maxKept: maxNames,
    create: (): ExchangeCounters => ({
      // Another relay has many naras, and half of them may greet a newcomer at the same time.
      all: createClientCounter(sharedPlaces(maxExchanges)),
      long: createLongTransferCounter(sharedPlaces(maxLongRequests)),
    }),
  });
  const takeFromSource: RequestBudgets["takeFromSource"] = (name, head, source) =>
    ofSources.take(sourceFor(`${name} ${kindOf(head)}`, source), 1);
  return {
    takeFromSource,
    exchangesOf: exchanges.of,
    codeOf: createSourceCodes(),
    refusalOf: (name, head, { via, source }) => {
      // Takes from the source's budget first, so that refused requests take nothing from others.
      if (!takeFromSource(name, head, source)) return "too many requests from one source";
      const isLeft = ofAll.of(`${name} ${kindOf(head)} ${via}`).take(1);
      return isLeft ? undefined : "too many requests";
    },
  };
}

/** Pings have a budget of their own, because others use them to check whether a nara is there. */
const kindOf = ({ target }: RequestHead): string => (target === "/ping" ? "ping" : "request");
