/**
 * How much clout a nara gives others for their social events. It depends on its soul and
 * personality (docs/reference/protocol/events-and-ledger.md §8, Clout).
 */
import { createTextHasher } from "#sha256";
import type { SocialPayload } from "../events/social.ts";
import type { Personality } from "../identity/looks.ts";

/** The nara whose clout for the others is computed. */
export interface CloutGiver {
  /** Secret. */
  readonly soulText: string;
  readonly personality: Personality;
}

/**
 * Returns a function that tells whether the giver likes the tease or observation with a given id
 * ("resonance" in the protocol).
 */
export function createResonance({ soulText, personality }: CloutGiver): (id: string) => boolean {
  const hasher = createTextHasher();
  const chance = chanceOf(personality);
  return (id) => modulo100(hasher.digest(id + soulText)) < chance;
}

/** How many of a hundred teases a giver with this personality likes. */
export function chanceOf({ agreeableness, sociability, chill }: Personality): number {
  const chance =
    50 + Math.trunc(sociability / 5) - Math.trunc(chill / 10) - Math.trunc(agreeableness / 20);
  return Math.min(95, Math.max(5, chance));
}

/**
 * The first 8 bytes as a big-endian number, modulo 100. It avoids bigints, because it runs for
 * every tease.
 */
function modulo100(digest: Uint8Array): number {
  let rest = 0;
  for (let index = 0; index < 8; index++) rest = (rest * 256 + (digest[index] ?? 0)) % 100;
  return rest;
}

/** Weight of a new event of this type and reason. */
export function freshWeight(
  { type, reason }: Pick<SocialPayload, "type" | "reason">,
  personality: Personality,
): number {
  const character = 1 + personality.sociability / 200 - personality.chill / 400;
  return character * reasonFactor(reason, personality) * (typeFactors.get(type) ?? 1);
}

const typeFactors: ReadonlyMap<string, number> = new Map([
  ["observed", 0.7],
  ["gossip", 0.4],
]);

function reasonFactor(reason: string, { agreeableness, sociability, chill }: Personality): number {
  switch (reason) {
    case "high-restarts":
      return sociability > 70 ? 0.7 : 1;
    case "comeback":
      return sociability > 60 ? 1.4 : 1;
    case "trend-abandon":
      return (agreeableness > 70 ? 0.5 : 1) * (sociability > 60 ? 1.2 : 1);
    case "random":
      return (chill > 60 ? 0.3 : 1) * (agreeableness > 70 ? 0.6 : 1);
    case "nice-number":
      return 1.1;
    case "online":
    case "offline":
      return 0.5;
    case "journey-pass":
      return 0.8;
    case "journey-complete":
      return 1.3;
    case "journey-timeout":
      return 1.2;
    case "stash-stored":
      return 1.5;
    default:
      return 1;
  }
}

/** The weight of very old events. */
const leastWeight = 0.1;
/** An event from the future counts as if it had this age, s. */
const futureAgeS = 604_800;
const dayS = 86_400;

/** The age in seconds at which an event has half of its weight. */
export const halfLifeS = ({ chill, sociability }: Personality): number =>
  dayS * (1 + (50 - chill) / 100) * (1 + sociability / 333);

/** The weight of an event after `ageS` seconds. */
export function agedWeight(fresh: number, ageS: number, halfLife: number): number {
  const age = ageS < 0 ? futureAgeS : ageS;
  const weight = age > 0 ? fresh / (1 + age / halfLife) : fresh;
  return Math.max(weight, leastWeight);
}

/** Whose clout an event changes, and by how many times its weight. */
export interface CloutEffect {
  readonly recipient: "actor" | "target";
  readonly factor: number;
}

/** @param resonates only used for types that `dependsOnResonance` */
export function effectOf(
  { type, reason }: Pick<SocialPayload, "type" | "reason">,
  resonates: boolean,
): CloutEffect | undefined {
  switch (type) {
    case "tease":
      return { recipient: "actor", factor: resonates ? 1 : -0.3 };
    case "observed":
      return resonates ? { recipient: "actor", factor: 0.5 } : undefined;
    case "gossip":
      return { recipient: "actor", factor: 0.1 };
    case "service":
      return { recipient: "actor", factor: reason === "stash-stored" ? 2 : 0.5 };
    case "observation": {
      const factor = observationTimes.get(reason);
      return factor === undefined ? undefined : { recipient: "target", factor };
    }
    default:
      return undefined;
  }
}

/** Whether the effect of a type depends on resonance. */
export const dependsOnResonance = (type: string): boolean =>
  type === "tease" || type === "observed";

const observationTimes: ReadonlyMap<string, number> = new Map([
  ["online", 0.1],
  ["offline", -0.05],
  ["journey-pass", 0.2],
  ["journey-complete", 0.5],
  ["journey-timeout", -0.3],
]);
