/** A SQLite store in a temporary data folder, which is deleted after the current test. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import type { Log } from "../../nara/base/ports.ts";
import { unwrap } from "../../nara/testing/unwrap.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { openDataFolder, pathsIn, shareDataFolder } from "../store/data-folder.ts";
import { defaultMaxUsers } from "../store/tables.ts";

export const pageBytes = 4096;

/** Overwrites the page of a database that contains the byte at `offset`. */
export function zeroPageAt(bytes: Buffer, offset: number): Buffer {
  const start = offset - (offset % pageBytes);
  return bytes.fill(0, start, start + pageBytes);
}

export function createTemporaryDatabase() {
  const folder = mkdtempSync(join(tmpdir(), "nara-store-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const lines: string[] = [];
  const log: Log = ({ text }) => void lines.push(text);
  const deps = { folder, log, clock: createVirtualClock(), maxUsers: defaultMaxUsers };
  const file = pathsIn(folder).database;

  async function closeLater(opening: ReturnType<typeof openDataFolder>) {
    const store = await unwrap(opening);
    onTestFinished(store.close);
    return store;
  }

  return {
    ...deps,
    file,
    lines,
    /** Opens the store as a server does. */
    open: (maxUsers = defaultMaxUsers) => closeLater(openDataFolder({ ...deps, maxUsers })),
    /** Opens the store as a command does. */
    share: () => closeLater(shareDataFolder(deps)),
    /** Replaces the closed database with a changed copy, of which SQLite has nothing cached. */
    damage(change: (bytes: Buffer) => Uint8Array) {
      const bytes = change(readFileSync(file));
      for (const path of Object.values(pathsIn(folder)))
        rmSync(path, { force: true, recursive: true });
      writeFileSync(file, bytes);
    },
  };
}
