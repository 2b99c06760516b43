/**
 * Atomic file replacement and an inter-process lock.
 *
 * Atomic replacement is implemented here because the available libraries are unsafe. On a full
 * disk, `write-file-atomic` (7 and 8) and `atomically` (2) ignore a short write and rename the
 * truncated file. `steno` and `fast-write-atomic` do not preserve the file mode. Node's `writeFile`
 * continues after a short write, and therefore reports the error.
 */

import {
  chmodSync,
  closeSync,
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
} from "node:fs";
import * as fs from "node:fs/promises";
import { connect, createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";
import { errorCode } from "../../relay/base/text-file.ts";

/** The suffix of temporary files. A crash can leave one behind, and the next write removes it. */
const tempSuffix = ".part";

const charactersPerWrite = 64 * 1024;

/**
 * Replaces a file atomically (write to a temporary file, fsync, rename), so that it has either the
 * old or the new content even after a crash or power loss, and the new one once this resolves.
 * Follows symbolic links. An existing file
 * keeps its mode, and its owner if the system allows that. Calls for the same file must not
 * overlap.
 *
 * @param mode the mode of the file if it does not exist yet
 * @throws if the file cannot be written
 */
export async function replaceFile(
  file: string,
  content: string | Uint8Array | Iterable<string> | AsyncIterable<Uint8Array>,
  mode = 0o666,
): Promise<void> {
  const target = await followLinks(file);
  const old = await fs.stat(target).catch(() => undefined);
  await assertReplaceable(target);
  const isBinary = (data: object): data is Uint8Array | AsyncIterable<Uint8Array> =>
    data instanceof Uint8Array || Symbol.asyncIterator in data;
  const chunks =
    typeof content === "string" || isBinary(content) ? content : joinShortTexts(content);
  const tempFile = `${target}${tempSuffix}`;
  await fs.rm(tempFile, { force: true });
  try {
    const handle = await fs.open(tempFile, "wx", old?.mode ?? mode);
    try {
      if (old !== undefined) {
        // Best effort: only root may change the owner, and some file systems have no owners or
        // modes.
        await Promise.allSettled([handle.chown(old.uid, old.gid), handle.chmod(old.mode)]);
      }
      await fs.writeFile(handle, chunks);
      await handle.sync();
    } finally {
      await handle.close();
    }
    await renameDurably(tempFile, target);
  } catch (error) {
    await Promise.allSettled([fs.rm(tempFile, { force: true })]);
    throw error;
  }
}

/** @throws unless `replaceFile` may write this file, once any missing folders have been created */
export async function assertReplaceable(file: string): Promise<void> {
  const target = await followLinks(file);
  const old = statSync(target, { throwIfNoEntry: false });
  // A rename would also replace a read-only file, or a device such as /dev/null.
  if (old?.isFile() === false)
    throw Object.assign(new Error(`${file} is not a regular file`), { code: "EINVAL" });
  if (old !== undefined) await fs.access(target, fs.constants.W_OK);
  let folder = dirname(resolve(target));
  while (!existsSync(folder) && folder !== dirname(folder)) folder = dirname(folder);
  if (!statSync(folder).isDirectory())
    throw Object.assign(new Error(`${folder} is not a folder`), { code: "ENOTDIR" });
  await fs.access(folder, fs.constants.W_OK);
}

/** Renames, and flushes the folder, so that a power loss cannot undo the step. */
export async function renameDurably(from: string, to: string): Promise<void> {
  await fs.rename(from, to);
  await flushFolder(dirname(to));
}

export async function flushFolder(path: string): Promise<void> {
  // Windows cannot flush a folder.
  if (isWindows) return;
  const folder = await fs.open(path);
  await folder.sync().finally(() => folder.close());
}

/** Resolves symbolic links like `realpath`, but also if the target does not exist yet. */
async function followLinks(file: string): Promise<string> {
  try {
    return await fs.realpath(file);
  } catch (error) {
    if (errorCode(error) !== "ENOENT") throw error;
    const link = await fs.readlink(file).catch(() => undefined);
    return link === undefined ? file : followLinks(resolve(await fs.realpath(dirname(file)), link));
  }
}

function* joinShortTexts(texts: Iterable<string>): Iterable<string> {
  let joined = "";
  for (const text of texts) {
    joined += text;
    if (joined.length < charactersPerWrite) continue;
    yield joined;
    joined = "";
  }
  yield joined;
}

/**
 * An inter-process lock. The holder listens on a Unix socket (a named pipe on Windows), so the lock
 * is released even if the process crashes. Processes of the same user, or root, can use the socket
 * to talk to the holder.
 */
export interface ProcessLock {
  /**
   * False if no socket could be created, for example in a read-only folder. Nothing is locked then.
   */
  readonly protects: boolean;
  /** Releases the lock, and closes all connections to its socket. */
  release(): void;
}

const noLock: ProcessLock = { protects: false, release() {} };
const isWindows = process.platform === "win32";

/** Operating systems truncate longer socket paths. macOS has the lowest limit, 104 bytes. */
const maxSocketPathBytes = 100;

/**
 * Acquires the lock for a file or folder. A stale socket, left by a crashed process, is replaced.
 *
 * @param path the file to protect, or a link to it. The socket is created next to the file
 * @returns undefined if another process holds the lock
 */
export async function lockFile(
  path: string,
  onConnection = (connection: Socket): void => void connection.destroy(),
): Promise<ProcessLock | undefined> {
  const socket = socketPathFor(path);
  try {
    if (!isWindows) mkdirSync(dirname(socket), { recursive: true, mode: 0o700 });
    return await listenAt(socket, onConnection);
  } catch (error) {
    if (errorCode(error) !== "EADDRINUSE") return noLock;
  }
  try {
    if ((await connectToHolder(path))?.destroy()) return undefined;
    rmSync(socket, { force: true });
    return await listenAt(socket, onConnection);
  } catch {
    // The socket belongs to another user, or another process has won the race for it.
    return undefined;
  }
}

/**
 * Connects to the process that holds the lock for `path`. Resolves with undefined if there is none,
 * and rejects if that is unknown.
 */
export const connectToHolder = (path: string): Promise<Socket | undefined> =>
  withShortPath(
    socketPathFor(path),
    (socket) =>
      new Promise<Socket>((fulfil, reject) => {
        const connection = connect(socket, () => fulfil(connection)).on("error", reject);
      }),
  ).catch((error) =>
    ["ENOENT", "ECONNREFUSED", "ENOTSOCK"].includes(errorCode(error) ?? "")
      ? undefined
      : Promise.reject(error),
  );

function socketPathFor(path: string): string {
  const isLink = existsSync(path) && lstatSync(path).isSymbolicLink();
  const file = isLink ? realpathSync(path) : path;
  return isWindows ? join("\\\\?\\pipe", resolve(file)) : `${file}.lock`;
}

function listenAt(
  socket: string,
  onConnection: (connection: Socket) => void,
): Promise<ProcessLock> {
  const connections = new Set<Socket>();
  const server = createServer((connection) => {
    connections.add(connection);
    connection.on("error", () => {}).on("close", () => connections.delete(connection));
    onConnection(connection);
  }).unref();
  const release = (): void => {
    // Node removes the socket file by the path on which it listened. For a long path, Node listened
    // through an alias that no longer exists, so remove the file here.
    if (server.listening && isTooLong(socket)) rmSync(socket, { force: true });
    server.close();
    for (const connection of connections) connection.destroy();
  };
  return withShortPath(socket, async (path) => {
    await new Promise<void>((fulfil, reject) => server.on("error", reject).listen(path, fulfil));
    if (!isWindows) chmodSync(path, 0o600);
    return { protects: true, release };
  });
}

const isTooLong = (socket: string): boolean =>
  !isWindows && Buffer.byteLength(socket) > maxSocketPathBytes;

/**
 * Calls `use` with a path to the socket that fits the system's length limit. If necessary, the path
 * leads through a temporary alias of the socket's folder.
 */
async function withShortPath<Output>(socket: string, use: (path: string) => Promise<Output>) {
  if (!isTooLong(socket)) return use(socket);
  const alias = createAlias(resolve(dirname(socket)));
  try {
    const path = join(alias.path, basename(socket));
    if (isTooLong(path)) throw new Error(`the name of ${socket} is too long`);
    return await use(path);
  } finally {
    alias.remove();
  }
}

/** Gives a folder a short path. On Linux, this writes nothing, so it works with a read-only root. */
function createAlias(folder: string): { readonly path: string; remove(): void } {
  if (process.platform === "linux") {
    const descriptor = openSync(folder, "r");
    return { path: `/proc/self/fd/${descriptor}`, remove: () => closeSync(descriptor) };
  }
  const temporary = mkdtempSync(join(tmpdir(), "nara-"));
  const path = join(temporary, "d");
  symlinkSync(folder, path);
  return { path, remove: () => rmSync(temporary, { recursive: true }) };
}
