/** Mints residents that are as different as possible. */

import type { Random } from "../../nara/base/ports.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import { mintIdentity } from "../../nara/identity/identity.ts";

/** Souls that are minted for each resident. The most different ones are used. */
const candidatesPerResident = 12;

/**
 * Mints several souls for each resident and keeps those whose personalities differ most, also from
 * those of `others`.
 */
export function mintResidents(
  count: number,
  random: Random,
  others: readonly Identity[] = [],
): readonly Identity[] {
  const candidates = Array.from({ length: count * candidatesPerResident }, () =>
    mintIdentity(random.bytes(32)),
  );
  const chosen: Identity[] = [];
  const distances = candidates.map((candidate) =>
    Math.min(...others.map((other) => distanceBetween(candidate, other))),
  );
  while (chosen.length < count) {
    const furthest = distances.indexOf(Math.max(...distances));
    const next = candidates[furthest];
    if (next === undefined || distances[furthest] === unusable) break;
    chosen.push(next);
    for (const [index, candidate] of candidates.entries()) {
      distances[index] = Math.min(distances[index] ?? 0, distanceBetween(candidate, next));
    }
  }
  return chosen;
}

const unusable = Number.NEGATIVE_INFINITY;

/**
 * `brave-llama` for `brave-llama-042`. People would confuse two residents with the same base name.
 */
const baseNameOf = ({ name }: Identity): string => name.replace(/-\d+$/, "");

/**
 * Two residents with the same base name are chosen last. Two with the same name are never chosen,
 * because both could not join.
 */
function distanceBetween(one: Identity, other: Identity): number {
  if (one.name === other.name) return unusable;
  if (baseNameOf(one) === baseNameOf(other)) return -1;
  const a = one.personality;
  const b = other.personality;
  return Math.hypot(
    a.agreeableness - b.agreeableness,
    a.sociability - b.sociability,
    a.chill - b.chill,
  );
}
