/**
 * The souls of the residents. They are in the table `souls`, one entry for each village, so that every server can
 * run them and name them as guides. The file of `--souls` takes precedence over the first village's entry,
 * but never removes a soul from it.
 */
import { existsSync, statSync } from "node:fs";
import { platform } from "node:os";
import { accept, type Outcome } from "../../nara/base/outcome.ts";
import type { Clock, Log, Random } from "../../nara/base/ports.ts";
import { type Identity, mintIdentity } from "../../nara/identity/identity.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { lockFile } from "../base/file-system.ts";
import { defaultResidents } from "../options/option-table.ts";
import type { Options } from "../options/options.ts";
import { openVillageSouls, readSoulsFile, writeSoulsFile } from "../store/records.ts";
import type { Store } from "../store/store.ts";

export interface SoulsDeps {
  readonly store: Store;
  readonly random: Random;
  readonly clock: Pick<Clock, "yieldToEventLoop">;
  readonly log: Log;
}

export interface FirstResidents {
  readonly identities: readonly Identity[];
  /**
   * Stores their souls. Call this when nothing can prevent the start any more. Otherwise the next start would take
   * new souls for old ones, whose start time the server does not know.
   */
  save?(): Promise<void>;
  /** Lets another server use the souls file. Call this when the residents have stopped. */
  release?(): void;
}

/** Chooses the residents of the first village. Refuses an invalid souls file. */
export async function chooseResidents(
  deps: SoulsDeps,
  { souls: file, residents: wanted, nats }: Pick<Options, "souls" | "residents" | "nats">,
): Promise<Outcome<FirstResidents>> {
  const { store, random, log } = deps;
  const warn = (text: string): void => log({ level: "warn", service: "souls", text });
  const read = file ? readSoulsFile(file) : accept([]);
  if (!read.ok) return read;
  const given = read.value;
  const countFor = (known: readonly Identity[]) => wanted ?? (known.length || defaultResidents);
  // Other servers may be running the stored souls, so a file only gives a cluster its first ones.
  if (nats.length > 0)
    return accept({
      identities: await soulsOfVillage(deps, firstVillage, countFor(given), { given }),
    });

  const lock = file ? await lockFile(file) : undefined;
  if (file && !lock)
    warn(`another server uses ${file}, so the residents of this one have new souls`);
  if (file !== undefined && !lock)
    return accept({ identities: mintResidents(countFor([]), random) });
  if (file && !lock?.protects && existsSync(file))
    warn(`${file} cannot be locked. Make sure that no other server uses it`);
  if (file && isReadableByOthers(file))
    warn(`other users can read the souls in ${file}. Protect them with: chmod 600 ${file}`);

  const entry = await openVillageSouls(store, firstVillage);
  const known = given.length > 0 ? given : (entry.souls ?? []);
  const all = [
    ...known,
    ...mintResidents(Math.max(0, countFor(known) - known.length), random, known),
  ];
  const save = async (): Promise<void> => {
    // The store may have the only copy of a soul that the file lacks.
    const isSuperset = (entry.souls ?? []).every((stored) =>
      all.some(({ soulText }) => soulText === stored.soulText),
    );
    if (all.length > 0 && isSuperset && (await entry.write(all)) !== "stored")
      warn("the souls cannot be stored, so the next start may have other residents");
    if (!file || all.length === given.length) return;
    const isMissing = !existsSync(file);
    const written = await writeSoulsFile(file, all.slice(given.length), "append");
    if (!written.ok) warn(written.refusal);
    else if (isMissing)
      warn(`${file} did not exist. It was created with the souls of the residents`);
  };
  return accept({
    identities: all.slice(0, countFor(known)),
    save,
    release: () => lock?.release(),
  });
}

interface VillageSoulsOptions {
  /** Used if the store has no souls for this village. */
  readonly given?: readonly Identity[];
  /** Reserves a name. False if it belongs to another key. By default, all names are granted. */
  claimName?(resident: Identity): Promise<boolean>;
}

/**
 * Mints and stores the souls that a village lacks. A name is reserved for a shorter time than a village may rest,
 * so a resident whose name has got another owner is replaced.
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
    souls.push(...wanted.filter((_, at) => areGranted[at]));
  };
  await claim(entry.souls ?? given);
  if (entry.souls && souls.length >= count) return souls.slice(0, count);

  while (souls.length < count) {
    await deps.clock.yieldToEventLoop();
    await claim(mintResidents(count - souls.length, deps.random, souls));
  }
  // If another server was faster, its souls count.
  const isOvertaken =
    (await entry.write(souls)) === "exists" && (await openVillageSouls(deps.store, village)).souls;
  return isOvertaken ? soulsOfVillage(deps, village, count, { claimName }) : souls.slice(0, count);
}

/** Windows has no such modes. */
const isReadableByOthers = (file: string): boolean =>
  platform() !== "win32" && ((statSync(file, { throwIfNoEntry: false })?.mode ?? 0) & 0o044) !== 0;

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
