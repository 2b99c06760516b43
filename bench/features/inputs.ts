/** The inputs of the table. Each is written on first use, in a format that earlier builds open. */
import { cpSync, mkdtempSync } from "node:fs";
import { join } from "node:path";
import { type BuiltServer, startBuiltServer } from "../support/built-server.ts";
import { waitUntil } from "../support/wait-until.ts";
import {
  type WeekOldVillage,
  waitUntilRestored,
  writeWeekOldVillage,
} from "../support/week-old-village.ts";

export const usualSize = {
  regulars: 25,
  users: 10_000,
  friends: 20,
  letters: 1000,
  albumItems: 300,
};
export const smokeSize: Size = { regulars: 2, users: 10, friends: 2, letters: 4, albumItems: 4 };

export type Size = Readonly<typeof usualSize>;

export const tenTimes = (size: Size): Size =>
  Object.fromEntries(Object.entries(size).map(([noun, count]) => [noun, 10 * count])) as Size;

export const describeSize = (size: Size): string =>
  Object.entries(size)
    .map(([noun, count]) => `${count.toLocaleString("en-US")} ${noun}`)
    .join(", ");

export interface Input {
  readonly size: Size;
  /** Returns an empty folder, which is deleted after the run. */
  newFolder(): string;
  /** Returns a data folder of its own with the week-old village. */
  copyVillage(): Promise<WeekOldVillage & { readonly dataDir: string }>;
}

export function createInput(parent: string, size: Size): Input {
  const newFolder = (): string => mkdtempSync(join(parent, "input-"));
  const original = newFolder();
  let written: Promise<WeekOldVillage> | undefined;
  return {
    size,
    newFolder,
    async copyVillage() {
      written ??= writeWeekOldVillage(original, size.regulars, "features");
      const village = await written;
      const dataDir = newFolder();
      cpSync(original, dataDir, { recursive: true });
      return { ...village, dataDir };
    },
  };
}

export interface ServedVillage extends WeekOldVillage {
  readonly server: BuiltServer;
}

/** In a large village, version 1.0 keeps reading feeds for many minutes, and is measured as it is. */
const maxRecoveryMs = 10_000;

/**
 * Returns a check of whether each restored resident has read the feeds of the others, which ends its
 * start. For another checkout, it is also true once `maxRecoveryMs` have passed.
 */
export function createRecoveryCheck({ residents }: WeekOldVillage, checkout: string) {
  const endMs = performance.now() + (checkout === "." ? Number.POSITIVE_INFINITY : maxRecoveryMs);
  return (server: BuiltServer): boolean =>
    performance.now() > endMs ||
    residents.every(({ name }) => server.output().includes(`(${name}) history: remembers`));
}

/**
 * Serves the week-old village, and calls `work` once the start of its residents has ended. The rows
 * of the command time that start, and the responses during it.
 */
export async function withVillage(
  checkout: string,
  input: Input,
  options: readonly string[],
  work: (village: ServedVillage) => Promise<void>,
): Promise<void> {
  const village = await input.copyVillage();
  const args = ["--data-dir", village.dataDir, "--verbose", ...options];
  const server = await startBuiltServer(args, [], checkout);
  try {
    await waitUntilRestored(server, village);
    const hasRecovered = createRecoveryCheck(village, checkout);
    await waitUntil("all residents have recovered", () => hasRecovered(server));
    await work({ ...village, server });
  } finally {
    await server.stop();
  }
}
