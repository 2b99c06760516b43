/**
 * Atomic file replacement, a lock between processes, and the errors of the file system.
 *
 * No library replaces files correctly. On a full disk, `write-file-atomic` (7 and 8) and `atomically` (2)
 * ignore a short write and rename the truncated file. `steno` and `fast-write-atomic` keep no mode.
 * Node's `writeFile` continues after a short write, and so it sees the error.
 */
import {
  chmodSync,
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
} from "node:fs";
import * as fs from "node:fs/promises";
import { connect, createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";
import { getSystemErrorMap } from "node:util";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";

/** The code of a system error, such as `ENOENT`. Undefined for other errors. */
export const errorCode = (error: unknown): string | undefined =>
  error instanceof Error && "code" in error ? String(error.code) : undefined;

/** The reason of a system error in words, such as "no such file or directory". For other errors, their code. */
export function errorReason(error: unknown): string | undefined {
  const code = errorCode(error);
  return [...getSystemErrorMap().values()].find(([name]) => name === code)?.[1] ?? code;
}

/**
 * A refusal continues a sentence that names the file.
 *
 * @param ifMissing the text of a file that need not exist
 */
export function readTextFile(file: string, ifMissing?: string): Outcome<string> {
  try {
    // Some editors begin a file with a byte order mark.
    return accept(readFileSync(file, "utf8").replace(/^\u{feff}/u, ""));
  } catch (error) {
    if (ifMissing !== undefined && errorCode(error) === "ENOENT") return accept(ifMissing);
    return refuse(`cannot be read (${errorReason(error)})`);
  }
}

/** Only a crash leaves an unfinished file, and the next write removes it. */
const unfinishedSuffix = ".part";

const charactersPerWrite = 64 * 1024;

/**
 * Afterwards the file is either complete or as it was before, also after a crash or a power loss.
 * Follows symbolic links. An existing file keeps its mode, and its owner if the system allows that.
 * Wait for one call before you make the next for the same file.
 *
 * @param mode for a new file
 * @throws if the file cannot be written
 */
export async function replaceFile(
  file: string,
  content: string | Uint8Array | Iterable<string> | AsyncIterable<Uint8Array>,
  mode = 0o666,
): Promise<void> {
  const target = await followLinks(file);
  const old = await fs.stat(target).catch(() => undefined);
  if (old !== undefined) {
    // A rename would also replace a device such as /dev/null, or a read-only file.
    if (!old.isFile()) throw Object.assign(new Error(`${file} is no file`), { code: "EINVAL" });
    await fs.access(target, fs.constants.W_OK);
  }
  const isBinary = (data: object): data is Uint8Array | AsyncIterable<Uint8Array> =>
    data instanceof Uint8Array || Symbol.asyncIterator in data;
  const chunks =
    typeof content === "string" || isBinary(content) ? content : joinShortTexts(content);
  const unfinished = `${target}${unfinishedSuffix}`;
  await fs.rm(unfinished, { force: true });
  try {
    const handle = await fs.open(unfinished, "wx", old?.mode ?? mode);
    try {
      if (old !== undefined) {
        // Only root may give a file away, and some file systems have neither owners nor modes.
        await Promise.allSettled([handle.chown(old.uid, old.gid), handle.chmod(old.mode)]);
      }
      await fs.writeFile(handle, chunks);
      await handle.sync();
    } finally {
      await handle.close();
    }
    await fs.rename(unfinished, target);
  } catch (error) {
    await Promise.allSettled([fs.rm(unfinished, { force: true })]);
    throw error;
  }
}

/**
 * The same for a file that only the server manages, so that it has no links and no other owner. Each step waits for
 * a turn of the event loop, and this takes a third of the steps.
 */
export async function replaceOwnFile(file: string, content: Uint8Array): Promise<void> {
  const unfinished = `${file}${unfinishedSuffix}`;
  try {
    await fs.writeFile(unfinished, content, { mode: 0o600, flush: true });
    await fs.rename(unfinished, file);
  } catch (error) {
    await Promise.allSettled([fs.rm(unfinished, { force: true })]);
    throw error;
  }
}

/** Also follows a link to a file that does not exist yet. */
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
 * A lock between processes. Its holder listens on a local socket, so the lock ends with the process even after
 * a crash, and the same user (or root) can talk to the holder.
 */
export interface ProcessLock {
  /** False if the folder allows no socket, for example because it is read-only. */
  readonly protects: boolean;
  /** Also closes all connections. */
  release(): void;
}

const noLock: ProcessLock = { protects: false, release() {} };
const isWindows = process.platform === "win32";

/** Systems truncate longer paths of sockets. macOS has the lowest limit, 104 bytes. */
const maxSocketPathBytes = 100;

/**
 * A socket on which nobody listens was left by a crashed process, and is replaced.
 *
 * @param path the file to protect, or a link to it. The socket is beside the file.
 * @returns undefined if another process holds the lock
 */
export async function lockFile(
  path: string,
  onConnection = (connection: Socket): void => void connection.destroy(),
): Promise<ProcessLock | undefined> {
  const socket = socketOf(path);
  try {
    if (!isWindows) mkdirSync(dirname(socket), { recursive: true, mode: 0o700 });
    return await listenAt(socket, onConnection);
  } catch (error) {
    if (errorCode(error) !== "EADDRINUSE") return noLock;
  }
  if ((await connectToHolder(path))?.destroy()) return undefined;
  try {
    rmSync(socket, { force: true });
    return await listenAt(socket, onConnection);
  } catch {
    // Another process was faster.
    return undefined;
  }
}

/** Resolves with undefined if no process holds the lock. */
export const connectToHolder = (path: string): Promise<Socket | undefined> =>
  withShortPath(
    socketOf(path),
    (socket) =>
      new Promise<Socket>((fulfil, reject) => {
        const connection = connect(socket, () => fulfil(connection)).on("error", reject);
      }),
  ).catch(() => undefined);

function socketOf(path: string): string {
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
    // Node deletes the socket only by the path that it has listened at.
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

/** Reaches a socket with a long path through a temporary link to its folder. */
async function withShortPath<Result>(socket: string, use: (path: string) => Promise<Result>) {
  if (!isTooLong(socket)) return use(socket);
  const temporary = mkdtempSync(join(tmpdir(), "nara-"));
  try {
    symlinkSync(resolve(dirname(socket)), join(temporary, "d"));
    const path = join(temporary, "d", basename(socket));
    if (isTooLong(path)) throw new Error(`the name of ${socket} is too long`);
    return await use(path);
  } finally {
    rmSync(temporary, { recursive: true });
  }
}
