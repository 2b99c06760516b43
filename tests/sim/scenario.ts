/** A scenario: what happens in a simulated network, and what must be true in it. */
import type { World, WorldSettings } from "./world.ts";

/** How many naras a scenario has, and how long it lasts. */
export interface ScenarioSize {
  readonly naras: number;
  /** Virtual hours. */
  readonly hours: number;
}

export interface Scenario extends ScenarioParts {
  readonly name: string;
}

export interface ScenarioParts {
  /** For people, in one line. */
  readonly about: string;
  /** For `npm run sim` without options. */
  readonly size: ScenarioSize;
  /** For `npm test`, where a scenario may take seconds, not minutes. */
  readonly testSize: ScenarioSize;
  /** The least `opinionAgreementOfAll` (run.ts) that the test run accepts. Default: 1. */
  readonly testAgreementOfAll?: number;
  /** The scenario makes no sense with fewer naras or hours. */
  readonly leastNaras?: number;
  readonly leastHours?: number;
  readonly world?: Omit<WorldSettings, "seed">;
  /** Signs with real Ed25519 instead of the fast simulated signatures. */
  readonly realKeys?: boolean;
  run(world: World, size: ScenarioSize, expect: Expect): Promise<void>;
}

/** Records a failure if `isSo` is false. The scenario continues. */
export type Expect = (isSo: boolean, what: string) => void;

export const scenario = (name: string, parts: ScenarioParts): Scenario => ({ name, ...parts });

/** @param share part of the scenario's duration, 0 to 1. */
export const partOf = ({ hours }: ScenarioSize, share: number): { readonly minutes: number } => ({
  minutes: 60 * hours * share,
});
