/**
 * Defines scenarios. A scenario scripts what random faults (fuzz/) do not cover, such as an attack
 * or a whole day, and asserts what is particular to it. Afterwards, the judge checks convergence.
 */
import type { World, WorldSettings } from "./world.ts";

/** How many naras a scenario has, and how long it lasts. */
export interface ScenarioSize {
  readonly naras: number;
  /** Virtual hours. */
  readonly hours: number;
}

export interface Scenario extends ScenarioSpec {
  readonly name: string;
}

export interface ScenarioSpec {
  /** A one-line description for `--help`. */
  readonly about: string;
  /** The default size for `npm run sim`. */
  readonly size: ScenarioSize;
  /** The size for the test suite, where a scenario may take only seconds. */
  readonly testSize: ScenarioSize;
  /** The smallest size at which the scenario is meaningful. */
  readonly minNaras?: number;
  readonly minHours?: number;
  readonly world?: Omit<WorldSettings, "seed">;
  /** Signs with real Ed25519 instead of the fast simulated signatures. */
  readonly realKeys?: boolean;
  run(world: World, size: ScenarioSize, expect: Expect): Promise<void>;
}

/** A soft assertion: records a failure if `condition` is false, and lets the scenario continue. */
export type Expect = (condition: boolean, description: string) => void;

export const scenario = (name: string, spec: ScenarioSpec): Scenario => ({ name, ...spec });

/** Returns a share (0–1) of the scenario's duration. */
export const partOf = ({ hours }: ScenarioSize, share: number): { readonly minutes: number } => ({
  minutes: 60 * hours * share,
});
