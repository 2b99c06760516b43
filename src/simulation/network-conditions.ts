/**
 * Simulates an unreliable network between naras: latency, loss, duplication and partitions. Latency
 * varies per message, so messages can be reordered.
 */
import type { Cancel, Random } from "../nara/base/ports.ts";

export interface LinkQuality {
  /** The range of the one-way latency, which is uniformly distributed. */
  readonly latencyMs: { readonly least: number; readonly most: number };
  /** The probability that a message is lost, from 0 to 1. */
  readonly loss: number;
  /** The probability that a delivered message arrives twice, from 0 to 1. */
  readonly duplicates: number;
}

/**
 * Returns the delay in milliseconds of each delivered copy of a message. A lost message has no
 * copies.
 */
export type DeliveryDelays = (from: string, to: string) => readonly number[];

/** A temporary fault of some links, in addition to their usual quality. */
export interface Impairment {
  /** Returns whether messages in this direction are affected. */
  affects(from: string, to: string): boolean;
  /** The probability that a message is lost. 1 makes a partition, which may be one-way. */
  readonly loss?: number;
  /** The maximum additional delay, which is uniformly distributed. */
  readonly delayMs?: number;
  /** The probability that a delivered message arrives twice. */
  readonly duplicates?: number;
}

export interface NetworkConditions {
  readonly deliveryDelaysMs: DeliveryDelays;
  /** Changes the quality of all links from now on. */
  setQuality(conditions: Partial<LinkQuality>): void;
  /** Partitions the network into groups. Naras that are not listed form one additional group. */
  split(groups: readonly (readonly string[])[]): void;
  heal(): void;
  /** Returns whether two naras are in different partitions. */
  areSeparated(a: string, b: string): boolean;
  /** Impairs links until the returned function is called. Impairments add up. */
  impair(impairment: Impairment): Cancel;
  /** Returns whether a partition or an impairment affects messages in this direction. */
  isImpaired(from: string, to: string): boolean;
}

export const perfectLinks: LinkQuality = {
  latencyMs: { least: 0, most: 0 },
  loss: 0,
  duplicates: 0,
};

export function createNetworkConditions(
  random: Random,
  initialQuality: Partial<LinkQuality> = {},
): NetworkConditions {
  let quality: LinkQuality = { ...perfectLinks, ...initialQuality };
  let groupOf = new Map<string, number>();
  const impairments = new Set<Impairment>();

  const latency = (): number => {
    const { least, most } = quality.latencyMs;
    return least === most ? least : least + random.fraction() * (most - least);
  };
  const isDrawn = (share: number): boolean => share > 0 && random.fraction() < share;
  const areSeparated = (a: string, b: string): boolean => groupOf.get(a) !== groupOf.get(b);

  return {
    areSeparated,
    deliveryDelaysMs(from, to) {
      if (areSeparated(from, to) || isDrawn(quality.loss)) return [];
      let extraMs = 0;
      let isDuplicated = false;
      for (const { affects, loss = 0, delayMs = 0, duplicates = 0 } of impairments) {
        if (!affects(from, to)) continue;
        if (isDrawn(loss)) return [];
        extraMs += delayMs * random.fraction();
        isDuplicated ||= isDrawn(duplicates);
      }
      const delayMs = (): number => latency() + extraMs;
      return isDuplicated || isDrawn(quality.duplicates) ? [delayMs(), delayMs()] : [delayMs()];
    },
    impair(impairment) {
      impairments.add(impairment);
      return () => void impairments.delete(impairment);
    },
    isImpaired: (from, to) =>
      areSeparated(from, to) || [...impairments].some(({ affects }) => affects(from, to)),
    setQuality(changes) {
      quality = { ...quality, ...changes };
    },
    split(groups) {
      groupOf = new Map(groups.flatMap((names, group) => names.map((name) => [name, group])));
    },
    heal() {
      groupOf = new Map();
    },
  };
}
