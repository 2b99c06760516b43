/**
 * Distributes names among neighbours, so that each is asked about a part of them
 * (docs/reference/protocol/events-and-ledger.md §6).
 */

/**
 * Divides names into parts by their hash. All naras divide them in the same way.
 *
 * @param parts wanted number of parts; there is at least one, but never more than names
 */
export function partitionSubjects(
  subjects: readonly string[],
  parts: number,
): readonly (readonly string[])[] {
  const count = Math.min(Math.max(parts, 1), subjects.length);
  const partitions: string[][] = Array.from({ length: count }, () => []);
  for (const subject of subjects) partitions[partOf(subject, count)]?.push(subject);
  return partitions;
}

function partOf(subject: string, parts: number): number {
  let part = 0;
  for (const character of subject) {
    part = (part * 31 + (character.codePointAt(0) ?? 0)) % parts;
  }
  return part;
}
