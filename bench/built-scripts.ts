/** Finds the scripts of the built page that belong together, and measures their size. */
import { existsSync, readFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { gzipSync } from "node:zlib";
import { gzipLevel } from "../src/server/web/static-pages.ts";
import { printMeasurement } from "./report.ts";

/** One entry of Vite's manifest, with the fields that are used here. */
interface ManifestEntry {
  readonly file: string;
  /** Keys of the chunks that it imports statically. */
  readonly imports?: readonly string[];
}

export interface ScriptSize {
  readonly bytes: number;
  /** The sum of all files, each compressed alone, as a server sends them. */
  readonly gzipBytes: number;
}

/**
 * The scripts that must be loaded before a page shows anything: its entry and all static imports.
 *
 * @param page folder of the built page.
 * @param entry key in the manifest, `index.html`.
 * @returns paths below `page`.
 * @throws if the manifest or the entry is missing.
 */
export function scriptsForFirstPaint(page: string, entry: string): readonly string[] {
  const manifest: { readonly [key: string]: ManifestEntry } = JSON.parse(
    readFileSync(join(page, ".vite", "manifest.json"), "utf8"),
  );
  const keys = collectReachable(entry, (key) => chunkOf(manifest, key).imports ?? []);
  return keys.map((key) => chunkOf(manifest, key).file);
}

/**
 * A worker's script and all scripts that it may load. Workers are not in the manifest, so this
 * searches the scripts for the names of others.
 *
 * @returns paths below `page`.
 */
export function scriptsOfWorker(page: string, script: string): readonly string[] {
  return collectReachable(script, (path) => scriptsNamedIn(page, path));
}

export function measureSize(page: string, scripts: readonly string[]): ScriptSize {
  const files = scripts.map((script) => readFileSync(join(page, script)));
  const sum = (sizes: readonly number[]) => sizes.reduce((total, size) => total + size, 0);
  return {
    bytes: sum(files.map((file) => file.length)),
    gzipBytes: sum(files.map((file) => gzipSync(file, { level: gzipLevel }).length)),
  };
}

/** Prints the size of scripts of the page, compressed, with its budget. */
export function printSize(
  name: string,
  page: string,
  scripts: readonly string[],
  budgetKb: number,
): void {
  const { bytes, gzipBytes } = measureSize(page, scripts);
  printMeasurement({
    name: `${name}, gzip`,
    figure: gzipBytes / 1000,
    unit: "KB",
    baseline: bytes / 1000,
    ratio: gzipBytes / bytes,
    budget: `≤ ${budgetKb} KB`,
    isWithinBudget: gzipBytes <= budgetKb * 1000,
  });
}

function chunkOf(manifest: { readonly [key: string]: ManifestEntry }, key: string): ManifestEntry {
  const chunk = manifest[key];
  if (chunk === undefined) {
    throw new Error(`the manifest of the build has no "${key}"`);
  }
  return chunk;
}

function scriptsNamedIn(page: string, path: string): readonly string[] {
  const text = readFileSync(join(page, path), "utf8");
  return [...text.matchAll(/["'`]([^"'`\s]+\.js)["'`]/g)]
    .map(([, name = ""]) =>
      name.startsWith("/") ? join(page, name) : resolve(page, dirname(path), name),
    )
    .filter((file) => file.startsWith(resolve(page)) && existsSync(file))
    .map((file) => relative(page, file));
}

/** `start` and everything that `next` leads to, each once. */
function collectReachable(
  start: string,
  next: (from: string) => readonly string[],
): readonly string[] {
  const found = new Set([start]);
  for (const from of found) {
    for (const to of next(from)) {
      found.add(to);
    }
  }
  return [...found];
}
