/** Makes a newer version of the app, without building it again. */
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { computeBuildId, integrityOf } from "../../../scripts/loading-plugins.ts";
import { buildFolder } from "./server.ts";

/**
 * Copies the build and changes its id (src/worker/messaging/messages.ts).
 *
 * @returns the new folder. It is inside the project, where the server finds its dependencies.
 */
export function copyAsNextBuild(): string {
  const parent = join(dirname(buildFolder), "test-results");
  mkdirSync(parent, { recursive: true });
  const folder = mkdtempSync(join(parent, "next-build-"));
  for (const part of ["page", "server"]) {
    cpSync(join(buildFolder, part), join(folder, part), { recursive: true });
  }
  const page = join(folder, "page");
  const id = computeBuildId();
  for (const name of readdirSync(page, { recursive: true, encoding: "utf8" })) {
    if (!/\.(js|html)$/.test(name)) continue;
    const text = withNewNames(readFileSync(join(page, name), "utf8"))
      // The minifier chooses the notation of a number.
      .replace(/\b\d\w{9,}/g, (literal) => (Number(literal) === id ? String(id + 1) : literal))
      // The service worker downloads files again if their revisions changed.
      .replace(/"revision":(null|"[^"]*")/g, '"revision":"next"');
    rmSync(join(page, name));
    writeFileSync(join(page, withNewNames(name)), text);
  }
  const serviceWorker = join(page, "service-worker.js");
  const withNewHashes = readFileSync(serviceWorker, "utf8").replace(
    /"integrity":"[^"]+"(,"revision":"next","url":"([^"]+)")/g,
    (_all, rest: string, file: string) => `"integrity":"${integrityOf(page, file)}"${rest}`,
  );
  writeFileSync(serviceWorker, withNewHashes);
  return folder;
}

/** Browsers cache a script with a hash in its name forever, so a changed one needs another name. */
const withNewNames = (text: string): string =>
  text.replace(/(?<=(?:assets|\.)[/\\][\w-]+-[\w-]{8})\.js/g, "next.js");
