/** Simulates a newer version of the app without rebuilding it. */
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
 * Copies the build and changes its build id (src/shared/build-id.ts).
 *
 * @returns the new folder. It is inside the project, so that the server can resolve its
 *   dependencies.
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
    if (!/\.(js|html|txt)$/.test(name)) continue;
    const text = withNewNames(readFileSync(join(page, name), "utf8"))
      // Compare the id numerically, because the minifier may print it in any notation.
      .replace(/\b\d\w{9,}/g, (literal) => (Number(literal) === id ? String(id + 1) : literal))
      // Change the revisions, so that the service worker downloads all files again.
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

/**
 * Renames the scripts that have a content hash in their name. Browsers cache these as immutable, so
 * a changed script needs a new name.
 */
const withNewNames = (text: string): string =>
  text.replace(/(?<=(?:assets|\.)[/\\][\w-]+-[\w-]{8})\.js/g, "next.js");
