/**
 * The one place in which the server writes files.
 *
 * No library does this correctly. On a full disk, `write-file-atomic` (7 and 8) and `atomically` (2)
 * ignore a short write and rename the truncated file. `steno` and `fast-write-atomic` keep no mode.
 * Node's `writeFile` continues after a short write, and so it sees the error.
 */
import * as fs from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { errorCode } from "./error-code.ts";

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
