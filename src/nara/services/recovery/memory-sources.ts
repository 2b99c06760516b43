/**
 * Remembers the neighbours that are asked for events: which one is next, which ones have sent
 * everything, and which ones have failed. Each one gets one request at a time.
 */
import { type AskRefusal, isOverloaded } from "../../mesh/ask.ts";
import type { IntakeResult } from "../../trust/intake.ts";

export interface MemorySources {
  /**
   * The neighbour to ask next; undefined if there is none. It is not returned again until one of
   * the following functions was called for it.
   */
  next(): string | undefined;
  /** It has answered. @param hasSentAll whether it has no more events */
  markAnswered(name: string, hasSentAll: boolean): void;
  /** It has not answered, or its answer was invalid. */
  markFailed(name: string, refusal: Pick<AskRefusal, "type" | "status">): void;
  markLied(name: string): void;
  /** It was not asked, because this nara had no connection. */
  release(name: string): void;
  /** The connection was lost and is back. Neighbours that did not answer may be asked again. */
  retrySilent(): void;
  /** Milliseconds until the next pause of a neighbour ends; undefined if there is none. */
  remainingPauseMs(): number | undefined;
  /** Names of the neighbours that have sent events. */
  senders(): readonly string[];
  givenUp(): readonly string[];
  /** Names of the neighbours that were asked, but have not sent events. */
  withoutAnswer(): readonly string[];
  isLiar(name: string): boolean;
}

export interface MemorySourcesParts {
  /** Names of the neighbours that can be asked, in this order. */
  candidates(): readonly string[];
  readonly max: number;
  /** Whether another neighbour is asked at once for each one that has failed. */
  readonly replacesFailed?: boolean;
  monotonicMs(): number;
}

/** Failures in a row after which a neighbour is no longer asked. */
const maxFailures = 3;
/** Pause after each failure. A relay that restarts is back within this time. */
const pauseMs = 30_000;
/** A list counts as forged if it has at least this many forged events, and fewer new valid ones. */
const minForged = 10;

interface MemorySource {
  isBusy: boolean;
  hasSentAll: boolean;
  hasSentEvents: boolean;
  failures: number;
  readyAtMs: number;
  givenUp: "" | "silent" | "refused" | "lied";
}

export function createMemorySources({
  candidates,
  max,
  replacesFailed,
  monotonicMs,
}: MemorySourcesParts): MemorySources {
  /** In order of their last request. */
  const sources = new Map<string, MemorySource>();

  const sourceOf = (name: string): MemorySource =>
    sources.get(name) ?? {
      isBusy: false,
      hasSentAll: false,
      hasSentEvents: false,
      failures: 0,
      readyAtMs: 0,
      givenUp: "",
    };

  const isFree = (name: string): boolean => {
    const { isBusy, hasSentAll, givenUp, readyAtMs } = sourceOf(name);
    return !isBusy && !hasSentAll && givenUp === "" && readyAtMs <= monotonicMs();
  };

  const giveUp = (name: string, why: Exclude<MemorySource["givenUp"], "">): void => {
    sourceOf(name).givenUp = why;
  };

  const namesWhere = (wanted: (source: MemorySource) => boolean): string[] =>
    [...sources].filter(([, source]) => wanted(source)).map(([name]) => name);

  return {
    next() {
      const names = candidates();
      const reachable = new Set(names);
      const usable = namesWhere(({ givenUp }) => givenUp === "");
      const notAsked = names.filter((name) => !sources.has(name));
      const counted = usable.filter((name) => !replacesFailed || sourceOf(name).failures === 0);
      const order = [...notAsked.slice(0, Math.max(0, max - counted.length)), ...usable];
      const name = order.find((one) => reachable.has(one) && isFree(one));
      if (name === undefined) return undefined;
      const source = sourceOf(name);
      source.isBusy = true;
      sources.delete(name);
      sources.set(name, source);
      return name;
    },
    markAnswered(name, hasSentAll) {
      Object.assign(sourceOf(name), {
        isBusy: false,
        hasSentAll,
        hasSentEvents: true,
        failures: 0,
      });
    },
    markFailed(name, { type, status }) {
      const source = sourceOf(name);
      source.isBusy = false;
      source.failures += 1;
      source.readyAtMs = monotonicMs() + pauseMs;
      if (type === "untrusted" || type === "too_large") giveUp(name, "lied");
      else if (type === "refused" && !isOverloaded(status)) giveUp(name, "refused");
      else if (source.failures >= maxFailures) giveUp(name, "silent");
    },
    markLied(name) {
      sourceOf(name).isBusy = false;
      giveUp(name, "lied");
    },
    release(name) {
      sourceOf(name).isBusy = false;
    },
    retrySilent() {
      for (const source of sources.values()) {
        Object.assign(source, { failures: 0, readyAtMs: 0 });
        if (source.givenUp === "silent") source.givenUp = "";
      }
    },
    remainingPauseMs() {
      const paused = [...sources.values()].filter(
        ({ givenUp, hasSentAll, isBusy, readyAtMs }) =>
          givenUp === "" && !hasSentAll && !isBusy && readyAtMs > monotonicMs(),
      );
      if (paused.length === 0) return undefined;
      return Math.min(...paused.map(({ readyAtMs }) => readyAtMs)) - monotonicMs();
    },
    senders: () => namesWhere(({ hasSentEvents }) => hasSentEvents),
    givenUp: () => namesWhere(({ givenUp }) => givenUp !== ""),
    withoutAnswer: () => namesWhere(({ hasSentEvents }) => !hasSentEvents),
    isLiar: (name) => sourceOf(name).givenUp === "lied",
  };
}

/** Whether most events in a list are forged. */
export function isMostlyForged({ added, dropped }: IntakeResult): boolean {
  const forged = (dropped.get("id_mismatch") ?? 0) + (dropped.get("invalid_signature") ?? 0);
  return forged >= minForged && forged > added;
}
