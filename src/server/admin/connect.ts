/** Gives a command access to the data that the server's options name. */
import { existsSync, lchownSync, readdirSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { ServerContext } from "../base/context.ts";
import { errorCode, errorReason } from "../base/error-code.ts";
import { openCluster } from "../cluster/cluster.ts";
import { connectToServer, type RemoteServer } from "../cluster/command-socket.ts";
import { createMemoryBus } from "../cluster/memory-bus.ts";
import type { Options } from "../options/options.ts";
import { openDataFolder, storeFolderIn } from "../store/data-folder.ts";
import { soulsFileOf } from "./export.ts";

export interface DataConnection extends RemoteServer {
  close(): Promise<void>;
}

/** @param mayCreate otherwise a missing data folder is an error, because its path is probably wrong */
export async function connectToData(
  context: ServerContext,
  options: Options,
  mayCreate: boolean,
): Promise<Outcome<DataConnection>> {
  if (options.nats.length > 0) return openCluster(context, options);
  const { dataDir } = options;
  if (dataDir === undefined)
    return refuse("with these options the server stores nothing. Give --data-dir or --nats");
  try {
    statSync(storeFolderIn(dataDir));
  } catch (error) {
    if (errorCode(error) !== "ENOENT")
      return refuse(
        `${dataDir} cannot be read (${errorReason(error)}). Run the command as the server's user, or as root`,
      );
    if (!mayCreate)
      return refuse(
        `there is no data in ${resolve(dataDir)}. Give the server's --data-dir, --souls or --nats`,
      );
  }

  const owner = ownerOf(resolve(dataDir));
  const missing = [dataDir, soulsFileOf(options) ?? []].flat().filter((path) => !existsSync(path));
  const access = await openDataFolder(context, dataDir);
  if (!access.ok) return access;
  if (access.value.type === "through-server") {
    const server = connectToServer(access.value.connection);
    return accept({ ...server, close: server.store.close });
  }
  const { store } = access.value;
  const close = async (): Promise<void> => {
    await store.close();
    // The server could not read the files that root has written.
    if (process.getuid?.() !== 0 || owner.uid === 0) return;
    for (const path of missing.filter(existsSync)) lchownSync(path, owner.uid, owner.gid);
    changeOwner(storeFolderIn(dataDir), owner);
  };
  return accept({ store, bus: createMemoryBus(), close });
}

interface Owner {
  readonly uid: number;
  readonly gid: number;
}

/** A folder that does not exist yet will belong to the owner of its parent. */
const ownerOf = (path: string): Owner =>
  existsSync(path) ? statSync(path) : ownerOf(dirname(path));

/** Recursive. It follows no links inside the folder. */
function changeOwner(folder: string, owner: Owner): void {
  lchownSync(folder, owner.uid, owner.gid);
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) changeOwner(path, owner);
    else lchownSync(path, owner.uid, owner.gid);
  }
}
