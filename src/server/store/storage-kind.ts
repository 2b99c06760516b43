/** Finds out whether the stored data would survive a redeployment, for `nara-tab doctor`. */

import { access, constants, realpath } from "node:fs/promises";
import { readTextFileLossy } from "../../relay/base/text-file.ts";
import type { StorageKind } from "../../relay/web/diagnostics.ts";
import { pathsIn } from "./data-folder.ts";
import type { Store } from "./store.ts";

export async function findStorageKind(
  store: Pick<Store, "isDurable" | "outage">,
  dataDir: string | undefined,
): Promise<StorageKind> {
  if (!store.isDurable) return "memory";
  if (store.outage() !== undefined) return "unwritable";
  if (dataDir === undefined) return "nats";
  try {
    // An open database keeps working after it was deleted or protected, but only until a restart.
    const database = await realpath(pathsIn(dataDir).database);
    await Promise.all([dataDir, database].map((path) => access(path, constants.W_OK)));
    const mounts = readTextFileLossy("/proc/self/mountinfo");
    return classifyLocation(database, mounts.ok ? mounts.value : "");
  } catch {
    return "unwritable";
  }
}

/** @param mountInfo the mount table in the format of proc_pid_mountinfo(5). Only Linux has it */
export function classifyLocation(file: string, mountInfo: string): StorageKind {
  const mounts = [...mountInfo.matchAll(/^\S+ \S+ \S+ (\S+) (\S+) .*? - (\S+)/gm)].map(
    ([, root = "", point = "", type = ""]) => ({
      root,
      type,
      prefix: point.replaceAll("\\040", " ").replace(/\/?$/, "/"),
    }),
  );
  const { root = "", type = "" } =
    mounts
      .toSorted((a, b) => a.prefix.length - b.prefix.length)
      .findLast(({ prefix }) => file.startsWith(prefix)) ?? {};
  if (type === "tmpfs" || type === "ramfs") return "ram-disk";
  if (/overlay|aufs/.test(type)) return "container-layer";
  if (/\/volumes\/([0-9a-f]{64}|kubernetes\.io~empty-dir)\//.test(root)) return "unnamed-volume";
  return /^(\/private)?(\/var)?\/tmp\//.test(file) ? "temporary-folder" : "disk";
}
