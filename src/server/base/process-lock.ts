/** A lock between processes. It ends with the process that holds it, even if that one crashes. */
import { existsSync, lstatSync, mkdirSync, realpathSync, rmSync } from "node:fs";
import { connect, createServer } from "node:net";
import { dirname, join, resolve } from "node:path";
import { errorCode } from "./error-code.ts";

export interface ProcessLock {
  /** False if the folder allows no socket, for example because it is read-only or its path is too long. */
  readonly protects: boolean;
  release(): void;
}

const noLock: ProcessLock = { protects: false, release() {} };

/** Systems cut longer paths of sockets. macOS has the lowest limit, 104 bytes. */
const maxSocketPathBytes = 100;

/**
 * The holder of the lock listens on a local socket. A socket on which nobody listens was left by a
 * crashed process, and is replaced.
 *
 * @param path the file to protect, or a link to it. The socket is beside the file.
 * @returns undefined if another process holds the lock
 */
export async function lockFile(path: string): Promise<ProcessLock | undefined> {
  const file = existsSync(path) && lstatSync(path).isSymbolicLink() ? realpathSync(path) : path;
  const isWindows = process.platform === "win32";
  const socket = isWindows ? join("\\\\?\\pipe", resolve(file)) : `${file}.lock`;
  if (!isWindows && Buffer.byteLength(socket) > maxSocketPathBytes) return noLock;
  try {
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    return await listenAt(socket);
  } catch (error) {
    if (errorCode(error) !== "EADDRINUSE") return noLock;
  }
  if (await isAnswered(socket)) return undefined;
  try {
    rmSync(socket, { force: true });
    return await listenAt(socket);
  } catch {
    // Another process was faster.
    return undefined;
  }
}

function listenAt(socket: string): Promise<ProcessLock> {
  const server = createServer((connection) => connection.destroy());
  return new Promise((fulfil, reject) => {
    server.once("error", reject);
    server.listen(socket, () => fulfil({ protects: true, release: () => void server.close() }));
    server.unref();
  });
}

function isAnswered(socket: string): Promise<boolean> {
  return new Promise((fulfil) => {
    const connection = connect(socket, () => {
      connection.destroy();
      fulfil(true);
    });
    connection.once("error", () => fulfil(false));
  });
}
