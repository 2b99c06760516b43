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

/** Clears the highest bit of a row's time, which follows its key, so that it seems to have expired. */
export function backdateRow(bytes: Buffer, key: string, writtenMs: number): Buffer {
  const time = Buffer.alloc(6);
  time.writeUIntBE(writtenMs, 0, time.length);
  const start = Buffer.concat([Buffer.from(key), time]);
  if (!bytes.includes(start)) throw new Error(`there is no row with the key ${key}`);
  // The unused part of a page may hold a stale copy.
  while (bytes.includes(start)) bytes.writeUInt8(0, bytes.indexOf(start) + Buffer.byteLength(key));
  return bytes;
}

export function createTemporaryDatabase(clock = createVirtualClock()) {
  const folder = mkdtempSync(join(tmpdir(), "nara-store-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const lines: string[] = [];
  const log: Log = ({ text }) => void lines.push(text);
  const deps = { folder, log, clock, maxUsers: defaultMaxUsers };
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
