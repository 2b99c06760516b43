/**
 * The kinds of villages, and what each allows (docs/explanation/server.md).
 *
 * | kind | what it is |
 * |---|---|
 * | `first` | a server's first village, or a broker without a server |
 * | `numbered` | any further village of a server's users |
 * | `closed` | a village that a user has founded, and that admits only its members |
 * | `website` | the village of the readers of a website that embeds it |
 *
 * Invariants:
 * 1. A nara or a plaza is in exactly one village, which has exactly one kind.
 * 2. Naras and plazas read a rule below, and never test the kind itself.
 */

export type VillageKind = "first" | "numbered" | "closed" | "website";

export interface VillageRules {
  /** Guests have no account on the server, and cannot change their names. */
  readonly audience: "visitors" | "guests";
  readonly mayHaveGoNaras: boolean;
  /**
   * Whether naras can call each other. Without a mesh, nobody can make up for a message that the
   * plaza has lost.
   */
  readonly hasMesh: boolean;
  /** Whether a device stores whom it has met there, and says what kind of device it is. */
  readonly isRemembered: boolean;
}

export const villageKinds: Readonly<Record<VillageKind, VillageRules>> = {
  first: { audience: "visitors", mayHaveGoNaras: true, hasMesh: true, isRemembered: true },
  numbered: { audience: "visitors", mayHaveGoNaras: false, hasMesh: true, isRemembered: true },
  closed: { audience: "visitors", mayHaveGoNaras: false, hasMesh: true, isRemembered: true },
  website: { audience: "guests", mayHaveGoNaras: false, hasMesh: false, isRemembered: false },
};

/** A closed village has a random number from this range, so that nobody can count or guess them. */
export const closedNumbers = { min: 1_000_000, max: 2 ** 40 - 1 };

export function kindOfNumber(number: number) {
  if (number >= closedNumbers.min) return "closed";
  return number > 1 ? "numbered" : "first";
}

/** Returns the rules of the village to which a mesh transport belongs. */
export const villageRulesOf = (transport: {
  readonly village?: () => number;
  readonly villageKind?: VillageKind;
}): VillageRules => villageKinds[transport.villageKind ?? kindOfNumber(transport.village?.() ?? 1)];
