/** What the build adds so that a page loads quickly and survives failed downloads (docs/explanation/loading.md). */
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress } from "node:zlib";
import type { Plugin } from "vite";
import { broken as en } from "../src/locales/en/common.ts";
import { broken as es } from "../src/locales/es/common.ts";
import { guardFiles } from "../src/ui/app/guard-files.ts";

/** The hash of a file, as in https://www.w3.org/TR/sri/. */
export const integrityOf = (folder: string, file: string): string =>
  `sha256-${createHash("sha256")
    .update(readFileSync(join(folder, file)))
    .digest("base64")}`;

/**
 * A hash of the page's sources without their tests, so that all servers that were built from the same sources have the same id.
 * It is above 2^48, because the host of a legacy build yields only to a number above its build time.
 */
export function computeBuildId(): number {
  const sources = ["src", "scripts"]
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) => join(folder, name)),
    )
    .filter((path) => !path.startsWith(join("src", "server")) && statSync(path).isFile())
    .filter((path) => !/\.test\.tsx?$|[\\/]testing[\\/]/.test(path))
    .concat("index.html", "village.html", "vite.config.ts", "package-lock.json");
  const hash = createHash("sha256").update(process.env.VITE_PLAZA_URL ?? "");
  for (const path of sources.sort()) hash.update(readFileSync(path));
  return 2 ** 48 + hash.digest().readUIntBE(0, 6);
}

/**
 * A browser remembers that an address has failed as a module, and waits without end for one that hangs. So
 * each new attempt gets a new address. The first module that arrives is used from then on.
 */
const importAgain = `
function importAgain(path) {
  const modules = (importAgain.modules ??= {});
  const again = () => import(path + "?try=" + Date.now());
  let timer;
  return (modules[path] ??= new Promise((resolve, reject) => {
    timer = setInterval(() => again().then(resolve, () => {}), 15000);
    import(path).catch(again).then(resolve, (error) => (delete modules[path], reject(error)));
  }).finally(() => clearInterval(timer)));
}`;

/** Makes every `import()` load its file again if it fails or hangs. */
export const repeatableImports = (): Plugin => ({
  name: "repeatable-imports",
  generateBundle: {
    // Vite must still see `import()`, to find the styles that belong to it.
    order: "post",
    handler(_options, bundle) {
      for (const file of Object.values(bundle)) {
        if (file.type !== "chunk") continue;
        // The frame of a village loads the shared chunk too, and would then run the main page.
        if (file.name === "shared" && file.imports.length > 0)
          this.error(`A module in the shared chunk imports one from ${file.imports.join(", ")}.`);
        const code = file.code.replace(/\bimport\((?=["`]\.\/)/g, "importAgain(");
        if (code !== file.code) file.code = code + importAgain;
      }
    },
  },
});

/** Writes `guardFiles` into each HTML page, because a file of its own could fail too. */
export const inlineFileGuard = (): Plugin => ({
  name: "inline-file-guard",
  apply: "build",
  transformIndexHtml: (html) =>
    html.replace(
      "</title>",
      () => `</title>\n    <script>(${guardFiles})(${JSON.stringify({ en, es })})</script>`,
    ),
});

/**
 * Writes a Brotli copy beside each script and style sheet of the page. They are a sixth smaller than with gzip,
 * but compressing them takes seconds, so the server cannot do it when it starts.
 */
export const precompress = (): Plugin => ({
  name: "precompress",
  applyToEnvironment: ({ name }) => name === "client",
  async writeBundle({ dir = "" }, bundle) {
    const paths = Object.keys(bundle)
      .filter((name) => /\.(js|css)$/.test(name))
      .map((name) => join(dir, name));
    const compress = promisify(brotliCompress);
    await Promise.all(
      paths.map(async (path) => writeFile(`${path}.br`, await compress(readFileSync(path)))),
    );
  },
});
