/** Opens the store in the server's data folder (`--data-dir`). */
import { access, constants, mkdir } from "node:fs/promises";
import { join } from "node:path";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { ServerContext } from "../base/context.ts";
import { errorReason } from "../base/error-code.ts";
import { lockFile } from "../base/process-lock.ts";
import { createFolderStore } from "./folder-store.ts";
import { createMemoryStore } from "./memory-store.ts";
import type { Store } from "./store.ts";

/**
 * A folder that the operator has named must be usable. Otherwise the store is in memory, with a warning.
 *
 * @param dataFolder undefined keeps everything in memory
 */
export async function openStore(
  { clock, log }: Pick<ServerContext, "clock" | "log">,
  dataFolder: string | undefined,
  isNamed: boolean,
): Promise<Outcome<Store>> {
  if (dataFolder === undefined) return accept(createMemoryStore(clock));
  const unusable = (why: string): Outcome<Store> => {
    if (isNamed) return refuse(`${why}: choose another folder with --data-dir`);
    log({ level: "warn", service: "store", text: `${why}, so names and looks last until the end` });
    return accept(createMemoryStore(clock));
  };
  const folder = join(dataFolder, "store");
  try {
    await mkdir(folder, { recursive: true, mode: 0o700 });
    await access(folder, constants.W_OK);
  } catch (error) {
    return unusable(`${folder} cannot be written (${errorReason(error)})`);
  }
  const lock = await lockFile(folder);
  if (lock === undefined) return unusable(`another server uses ${folder}`);
  const unlocked = `${folder} cannot be locked, so make sure that no other server uses it`;
  if (!lock.protects) log({ level: "warn", service: "store", text: unlocked });
  const store = createFolderStore({ folder, clock, log });
  return accept({ ...store, close: () => store.close().finally(lock.release) });
}
