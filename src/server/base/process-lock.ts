/**
 * A lock between processes. Its holder listens on a local socket, so the lock ends with the process even after
 * a crash, and the same user (or root) can talk to the holder.
 */
import * as fs from "node:fs";
import { connect, createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";
import { errorCode } from "./error-code.ts";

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
    if (!isWindows) fs.mkdirSync(dirname(socket), { recursive: true, mode: 0o700 });
    return await listenAt(socket, onConnection);
  } catch (error) {
    if (errorCode(error) !== "EADDRINUSE") return noLock;
  }
  if ((await connectToHolder(path))?.destroy()) return undefined;
  try {
    fs.rmSync(socket, { force: true });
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
  const isLink = fs.existsSync(path) && fs.lstatSync(path).isSymbolicLink();
  const file = isLink ? fs.realpathSync(path) : path;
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
    if (server.listening && isTooLong(socket)) fs.rmSync(socket, { force: true });
    server.close();
    for (const connection of connections) connection.destroy();
  };
  return withShortPath(socket, async (path) => {
    await new Promise<void>((fulfil, reject) => server.on("error", reject).listen(path, fulfil));
    if (!isWindows) fs.chmodSync(path, 0o600);
    return { protects: true, release };
  });
}

const isTooLong = (socket: string): boolean =>
  !isWindows && Buffer.byteLength(socket) > maxSocketPathBytes;

/** Reaches a socket with a long path through a temporary link to its folder. */
async function withShortPath<Result>(socket: string, use: (path: string) => Promise<Result>) {
  if (!isTooLong(socket)) return use(socket);
  const temporary = fs.mkdtempSync(join(tmpdir(), "nara-"));
  try {
    fs.symlinkSync(resolve(dirname(socket)), join(temporary, "d"));
    const path = join(temporary, "d", basename(socket));
    if (isTooLong(path)) throw new Error(`the name of ${socket} is too long`);
    return await use(path);
  } finally {
    fs.rmSync(temporary, { recursive: true });
  }
}
