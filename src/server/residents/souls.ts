/**
 * Loads, generates and stores the souls of the residents, the naras that the server runs itself.
 * The table `souls` has one entry per village, so that every server of a cluster can run these
 * residents and give their public keys to its clients.
 *
 * The file of `--souls` takes precedence over the first village's entry, but never removes a soul
 * from that entry.
 */

import { existsSync, statSync } from "node:fs";
import { platform } from "node:os";
import type { Clock, Log, Random } from "../../nara/base/ports.ts";
import { ok, type Result } from "../../nara/base/result.ts";
import { type Identity, mintIdentity } from "../../nara/identity/identity.ts";
import { storesSocial } from "../../nara/trust/personality-filter.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { lockFile } from "../base/file-system.ts";
import { defaultResidents } from "../options/option-table.ts";
import type { Options } from "../options/options.ts";
import { readSoulsFile, writeSoulsFile } from "../store/souls-file.ts";
import { type Store, StoreError } from "../store/store.ts";
import { openVillageSouls } from "../store/stored-souls.ts";

export interface SoulsDeps {
  readonly store: Store;
  readonly random: Random;
  readonly clock: Pick<Clock, "yieldToEventLoop">;
  readonly log: Log;
}

export interface FirstResidents {
  readonly count: number;
  /**
   * Returns the residents. The servers of a cluster must agree on them, so there it stores new ones.
   *
   * @throws {StoreError}
   */
  settle(): Promise<readonly Identity[]>;
  /**
   * Stores the souls. Call it as the last step of startup that can fail, because the next startup
   * assumes that every stored soul has run before.
   *
   * @throws {StoreError}
   */
  save?(): Promise<void>;
  /** Releases the lock on the souls file. Call it when the residents have stopped. */
  release?(): void;
}

const unwrittenText = "the souls of the residents cannot be written";

/**
 * Chooses the residents of the first village, from the souls file, the store or new souls. It writes
 * nothing, and returns an error if the souls file is invalid.
 *
 * @throws {StoreError} also if the stored souls are damaged
 */
export async function chooseResidents(
  deps: SoulsDeps,
  { souls: file, residents: wanted, nats }: Pick<Options, "souls" | "residents" | "nats">,
): Promise<Result<FirstResidents>> {
  const { store, random, log } = deps;
  const warn = (text: string): void => log({ level: "warn", service: "souls", text });
  const read = file ? readSoulsFile(file, warn) : ok([]);
  if (!read.ok) return read;
  const given = read.value;
  const countFor = (known: readonly Identity[]) => wanted ?? (known.length || defaultResidents);
  const entry = await openVillageSouls(store, firstVillage);
  // In a cluster, other servers may already run the stored souls. The file is therefore used only
  // if the store has no souls.
  if (nats.length > 0) {
    const count = countFor(given);
    return ok({ count, settle: () => soulsOfVillage(deps, firstVillage, count, { given }) });
  }

  const lock = file ? await lockFile(file) : undefined;
  if (file && !lock) {
    warn(`another server uses ${file}, so the residents of this one have new souls`);
    return ok(settled(mintResidents(countFor([]), random)));
  }
  if (file && !lock?.protects && existsSync(file))
    warn(`${file} cannot be locked. Make sure that no other server uses it`);
  if (file && isReadableByOthers(file))
    warn(`other users can read the souls in ${file}. Protect them with: chmod 600 ${file}`);

  const known = given.length > 0 ? given : (entry.souls ?? []);
  const all = [
    ...known,
    ...mintResidents(Math.max(0, countFor(known) - known.length), random, known),
  ];
  const save = async (): Promise<void> => {
    // Overwrite the stored souls only if `all` includes every one of them, because the store may
    // hold the only copy of a soul.
    const isSuperset = (entry.souls ?? []).every((stored) =>
      all.some(({ soulText }) => soulText === stored.soulText),
    );
    if (all.length > 0 && isSuperset && (await entry.write(all)) !== "stored")
      throw new StoreError(unwrittenText);
    if (!file || all.length === given.length) return;
    const isMissing = !existsSync(file);
    const written = await writeSoulsFile(file, all.slice(given.length), "append");
    if (!written.ok) warn(written.error);
    else if (isMissing)
      warn(`${file} did not exist. It was created with the souls of the residents`);
  };
  return ok({
    ...settled(all.slice(0, countFor(known))),
    save,
    release: () => lock?.release(),
  });
}

const settled = (identities: readonly Identity[]): FirstResidents => ({
  count: identities.length,
  settle: async () => identities,
});

interface VillageSoulsOptions {
  /** Used if the store has no souls for this village. */
  readonly given?: readonly Identity[];
  /**
   * Reserves a resident's name. Resolves with false if another key owns it. By default, all names
   * are granted.
   */
  claimName?(resident: Identity): Promise<boolean>;
}

/**
 * Returns the residents of a village, and mints and stores any that are missing. A name reservation
 * can expire while a village is inactive, so a resident whose name has since been taken is
 * replaced.
 */
export async function soulsOfVillage(
  deps: Omit<SoulsDeps, "log">,
  village: number,
  count: number,
  { given = [], claimName = async () => true }: VillageSoulsOptions,
): Promise<readonly Identity[]> {
  const entry = await openVillageSouls(deps.store, village);
  const souls: Identity[] = [];
  const claim = async (wanted: readonly Identity[]): Promise<void> => {
    const areGranted = await Promise.all(wanted.map(claimName));
    souls.push(...wanted.filter((_, index) => areGranted[index]));
  };
  await claim(entry.souls ?? given);
  if (entry.souls && souls.length >= count) return souls.slice(0, count);

  while (souls.length < count) {
    await deps.clock.yieldToEventLoop();
    await claim(mintResidents(count - souls.length, deps.random, souls));
  }
  const result = await entry.write(souls);
  // If another server has written its souls first, use those.
  if (result === "exists") return soulsOfVillage(deps, village, count, { claimName });
  if (result !== "stored") throw new StoreError(unwrittenText);
  return souls.slice(0, count);
}

/**
 * Returns whether other users can read a file. Always false on Windows, which has no POSIX file
 * modes.
 */
const isReadableByOthers = (file: string): boolean =>
  platform() !== "win32" && ((statSync(file, { throwIfNoEntry: false })?.mode ?? 0) & 0o044) !== 0;

/** The number of candidate souls to mint per resident. */
const candidatesPerResident = 12;

/**
 * Mints `count` residents with diverse personalities. It generates a pool of candidates, and
 * greedily picks the one farthest from those already chosen and from `others` (farthest-point
 * sampling). Without `others`, the first pick stores the teases of users, so that one can be left
 * for a sleeper.
 */
export function mintResidents(
  count: number,
  random: Random,
  others: readonly Identity[] = [],
): readonly Identity[] {
  const candidates = Array.from({ length: count * candidatesPerResident }, () =>
    mintIdentity(random.bytes(32)),
  ).sort((a, b) => Number(storesTeases(b)) - Number(storesTeases(a)));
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

const storesTeases = ({ personality }: Identity): boolean =>
  storesSocial(personality, "tease", "random");

/** The lowest distance, for a candidate that must never be chosen. */
const unusable = Number.NEGATIVE_INFINITY;

/**
 * Returns a name without its number, such as `brave-llama` for `brave-llama-042`. Users would
 * confuse two residents with the same base name.
 */
const baseNameOf = ({ name }: Identity): string => name.replace(/-\d+$/, "");

/**
 * Returns the Euclidean distance between two personalities. Returns -1 if the base names are equal,
 * so that such a candidate is chosen last. Returns `unusable` if the full names are equal, because
 * names must be unique.
 */
function distanceBetween(first: Identity, second: Identity): number {
  if (first.name === second.name) return unusable;
  if (baseNameOf(first) === baseNameOf(second)) return -1;
  const a = first.personality;
  const b = second.personality;
  return Math.hypot(
    a.agreeableness - b.agreeableness,
    a.sociability - b.sociability,
    a.chill - b.chill,
  );
}
