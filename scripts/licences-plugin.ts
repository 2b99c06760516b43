/**
 * Generates the licence file of a build. Vite's `build.license` is not enough, because it lists the
 * chunks of a single build, without its workers.
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Plugin } from "vite";
import { licenceFile } from "../src/shared/licence-file.ts";

const separator = `\n\n${"=".repeat(100)}\n`;
/** Many static hosts declare no charset for text files. */
const byteOrderMark = "\uFEFF";

/**
 * Writes LICENSE, NOTICE.md and the licence of each bundled package into one file in the output
 * folder. Builds that share a folder add to the same file. A package without a licence file fails
 * the build.
 */
export function writeLicences(): Plugin {
  const packageFolders = new Set<string>();
  const collector: Plugin = {
    name: "licences",
    apply: "build",
    generateBundle(_options, bundle) {
      const chunks = Object.values(bundle).filter((file) => file.type === "chunk");
      const moduleIds = chunks
        .flatMap((chunk) => chunk.moduleIds)
        .flatMap((id): string[] => this.getModuleInfo(id)?.meta.bundledIds ?? [id]);
      for (const folder of moduleIds.flatMap(packageOf)) packageFolders.add(folder);
    },
  };
  return {
    ...collector,
    config: () => ({ worker: { plugins: () => [collector] } }),
    writeBundle({ dir = "" }) {
      const path = join(dir, licenceFile);
      const [, ...existing] = existsSync(path) ? readText(path).split(separator) : [];
      const sections = new Set([...existing, ...[...packageFolders].map(formatSection)]);
      const notice = ["# nara-tab", readText("LICENSE"), readText("NOTICE.md")].join("\n\n");
      writeFileSync(path, `${byteOrderMark}${[notice, ...[...sections].sort()].join(separator)}\n`);
    },
  };
}

/** Returns the folder of the package that a module belongs to, if any. */
const packageOf = (moduleId: string): string[] =>
  /^[^\0]*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(moduleId.replaceAll("\\", "/")) ?? [];

function formatSection(folder: string): string {
  const { name } = readManifest(folder);
  const files = readdirSync(folder).filter((file) => /^(licen[cs]e|copying|notice)/i.test(file));
  if (files.length === 0) throw new Error(`${name} is bundled, but has no licence file.`);
  const texts = files.sort().map((file) => readText(join(folder, file)));
  return [`Package: ${name}`, ...texts].join("\n\n");
}

const readManifest = (folder: string): { name: string } =>
  JSON.parse(readText(join(folder, "package.json")));

const readText = (path: string): string => readFileSync(path, "utf8").trim();
