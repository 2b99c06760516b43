/** Tells naras which other naras they can reach through the relay. (docs/reference/tunnel.md §5) */
import type { MeshHint } from "../../nara/base/mesh-transport.ts";
import type { Random } from "../../nara/base/ports.ts";
import { shuffled } from "../../nara/base/shuffled.ts";
import { maxListedNaras } from "../../tunnel/directory.ts";
import type { Announcements } from "./announcements.ts";

export interface DirectoryParts {
  readonly random: Pick<Random, "fraction">;
  /** The naras of this relay, by name. */
  readonly here: ReadonlyMap<string, MeshHint>;
  readonly announced: Pick<Announcements, "all" | "firstNamed">;
}

/** The list is chosen from this many announced naras. */
const maxAnnounced = 16 * maxListedNaras;

export function findNara({ here, announced }: DirectoryParts, name: string): readonly MeshHint[] {
  const nara = here.get(name) ?? announced.firstNamed(name);
  return nara?.meshIp ? [nara] : [];
}

/** Some naras, by chance. Those of this relay come first. */
export function listNaras(parts: DirectoryParts, asker: string): readonly MeshHint[] {
  const { random, here } = parts;
  const local = shuffled([...here.values()], random);
  const elsewhere = new Map<string, MeshHint>();
  for (const { name } of parts.announced.all()) {
    if (elsewhere.size >= maxAnnounced) break;
    for (const owner of here.has(name) ? [] : findNara(parts, name)) elsewhere.set(name, owner);
  }
  // Naras elsewhere get up to half of the list, so that a crowd here does not hide them.
  const others = shuffled([...elsewhere.values()], random);
  const half = maxListedNaras / 2;
  return [
    ...local.slice(0, half),
    ...others.slice(0, half),
    ...local.slice(half),
    ...others.slice(half),
  ]
    .filter(({ name }) => name !== asker)
    .slice(0, maxListedNaras);
}
