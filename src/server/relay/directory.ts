/** Tells naras which other naras they can reach through the relay. (docs/reference/tunnel.md §5) */
import type { Guide, MeshHint } from "../../nara/base/mesh-transport.ts";
import type { Random } from "../../nara/base/ports.ts";
import { shuffled } from "../../nara/base/random.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { maxListedNaras } from "../../tunnel/relay-requests.ts";
import type { Homes } from "../plaza/villages.ts";
import { insideDomain } from "./addresses.ts";
import type { Announcements } from "./announcements.ts";
import type { NameOwners } from "./names.ts";
import type { NaraInVillage, PresentNaras } from "./present-naras.ts";

/** What one nara can find out. */
export interface Directory {
  /** The nara of its village with this name. */
  find(name: string): Promise<readonly MeshHint[]>;
  /** Some naras of its village, by chance. Those of this relay come first. */
  list(): Promise<readonly MeshHint[]>;
  /** The owners of those names that the server knows, in any village. The addresses are not theirs. */
  findOwners(names: readonly string[]): Promise<readonly MeshHint[]>;
}

export interface DirectoryParts {
  readonly random: Pick<Random, "fraction">;
  readonly present: Pick<PresentNaras, "byName" | "find">;
  /** In the first village. */
  readonly announced: Pick<Announcements, "all" | "firstNamed">;
  readonly names: Pick<NameOwners, "provenKeyOf" | "metKeyOf">;
  readonly homes: Pick<Homes, "homeOf">;
  guidesOf(village: number): Promise<readonly Guide[]>;
}

/** The list is chosen from this many announced naras. */
const maxAnnounced = 16 * maxListedNaras;

export function directoryFor(parts: DirectoryParts, asker: NaraInVillage): Directory {
  const { random, present } = parts;
  const { village } = asker;
  const announced = village === firstVillage ? parts.announced : undefined;

  const find: Directory["find"] = async (name) => {
    const nara = (await present.find(village, name)) ?? announced?.firstNamed(name);
    return nara?.meshIp ? [nara] : [];
  };

  const atOtherRelays = async (): Promise<readonly MeshHint[]> => {
    const found = new Map<string, MeshHint>();
    for (const { name } of announced?.all() ?? []) {
      if (found.size >= maxAnnounced) break;
      const owner = present.byName.has(name) ? undefined : announced?.firstNamed(name);
      if (owner?.meshIp) found.set(name, owner);
    }
    for (const { name } of await parts.guidesOf(village))
      for (const guide of present.byName.has(name) ? [] : await find(name)) found.set(name, guide);
    return [...found.values()];
  };

  const findOwner = async (name: string): Promise<readonly MeshHint[]> => {
    // What the residents of the own village have met proves nothing. They may have asked this very question.
    const isOwnWord = async () => ((await parts.homes.homeOf(name)) ?? firstVillage) === village;
    const publicKey =
      (await parts.names.provenKeyOf(name)) ??
      ((await isOwnWord()) ? undefined : await parts.names.metKeyOf(name));
    return publicKey === undefined ? [] : [{ name, publicKey, meshIp: insideDomain }];
  };

  return {
    find,
    async list() {
      const others = shuffled(await atOtherRelays(), random);
      const here = [...present.byName.values()].filter((one) => one.village === village);
      const local = shuffled(here, random);
      // Naras elsewhere get up to half of the list, so that a crowd here does not hide them.
      const half = maxListedNaras / 2;
      return [
        ...local.slice(0, half),
        ...others.slice(0, half),
        ...local.slice(half),
        ...others.slice(half),
      ]
        .filter(({ name }) => name !== asker.name)
        .slice(0, maxListedNaras);
    },
    findOwners: async (names) =>
      (await Promise.all(names.slice(0, maxListedNaras).map(findOwner))).flat(),
  };
}
