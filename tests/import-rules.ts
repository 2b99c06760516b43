/**
 * The import rules between the layers of `src`, and the functions that check them. The layers are
 * described in docs/explanation/architecture.md.
 */

export interface Violation {
  readonly file: string;
  readonly imported: string;
  readonly rule: string;
}

interface Import {
  readonly specifier: string;
  /** Whether the compiler erases the import, as for `import type` and `export type … from`. */
  readonly typeOnly: boolean;
}

interface Layer {
  /** A path prefix under src/. The first layer that matches a file applies to it. */
  readonly folder: string;
  readonly rule: string;
  /** @param target a path under src/, or a package name. */
  mayImport(target: string, typeOnly: boolean): boolean;
}

const startsWithAny = (target: string, ...prefixes: readonly string[]): boolean =>
  prefixes.some((prefix) => target.startsWith(prefix));

const isOneOf = (target: string, ...names: readonly string[]): boolean =>
  names.some((name) => target === name || target.startsWith(`${name}/`));

const isPackage = (target: string): boolean => !target.startsWith("src/");

const workerFilesForPages = [
  "src/worker/protocol.ts",
  "src/worker/page/connect.ts",
  "src/worker/page/app-updates.ts",
  "src/worker/base/own-server.ts",
  "src/worker/base/worker-names.ts",
  // A page imports only the URL of its worker.
  "src/worker/host/nara-worker.ts",
  "src/worker/host/village-worker.ts",
];

/** Logic that the nara and the page must share. These files import only types and texts. */
const naraFilesForPages = [
  "src/nara/codec/written-text.ts",
  "src/nara/events/quips.ts",
  // Only the village embed should import this file, because its word lists are large.
  "src/nara/identity/names.ts",
  "src/app/view/view-parts.ts",
  "src/nara/identity/appearance.ts",
  "src/nara/base/english.ts",
  "src/app/base/characters.ts",
  "src/app/services/dreams/places.ts",
  "src/app/services/friends/letter-limit.ts",
  "src/app/services/recall/event-filter.ts",
];

/**
 * Matches the general helpers that every layer may import: retry, token bucket, cache, listeners
 * and mutex.
 */
const isGeneralHelper = (target: string): boolean =>
  isOneOf(
    target,
    "src/nara/base/retry.ts",
    "src/nara/base/token-bucket.ts",
    "src/nara/base/bounded-map.ts",
    "src/nara/base/listeners.ts",
    "p-limit",
  );

const isNaraForPages = (target: string, typeOnly: boolean): boolean =>
  naraFilesForPages.includes(target) ||
  (typeOnly && startsWithAny(target, "src/nara/", "src/app/"));

const mayPageImport = (target: string, typeOnly: boolean): boolean =>
  startsWithAny(target, "src/ui/", "src/shared/", "src/locales/") ||
  workerFilesForPages.includes(target) ||
  isNaraForPages(target, typeOnly) ||
  isOneOf(target, "solid-js", "@solidjs/router", "qr", "valibot", "@noble/hashes");

/** The folders and files outside src/relay that the relay may import. */
const sourcesForRelay = [
  // Identity and utilities.
  "src/nara/identity/",
  "src/nara/base/",
  "src/nara/runtime/plaza-connection.ts",
  // Wire formats and their bounds.
  "src/nara/codec/",
  "src/nara/events/",
  "src/nara/mesh/wire/",
  "src/nara/mesh/endpoints/peer-info.ts",
  "src/nara/neighbours/buzz.ts",
  "src/nara/runtime/custom-topics.ts",
  "src/nara/sync/legacy-ledger.ts",
  // The platform, and the contract with the page.
  "src/adapters/clock.ts",
  "src/adapters/commonjs.ts",
  "src/adapters/random.ts",
  "src/adapters/crypto/",
  "src/adapters/plaza/",
  "src/shared/",
];

/**
 * The folders of each root, lowest layer first. A file may import its own folder and those listed
 * before it. A folder includes its unlisted subfolders. "" is the root folder itself, which wires
 * the others together.
 */
export const orderedFolders: Readonly<Record<string, readonly string[]>> = {
  "src/nara/": [
    "base",
    "codec",
    "identity",
    "events",
    "ledger",
    "life",
    "projections",
    "trust",
    "neighbours",
    "sync",
    "mesh",
    "runtime",
    "services",
    "web-api",
    "",
  ],
  "src/app/": ["base", "user-data", "services", "view", ""],
  "src/lab/": ["contract", "experiments", "run", ""],
  "src/relay/": ["tunnel", "base", "admission", "plaza", "mesh", "web", "options", "process", ""],
  "src/server/": [
    "base",
    "store",
    "cluster",
    "access",
    "erasure",
    "api",
    "villages",
    "options",
    "residents",
    "admin",
    "web",
    "doctor",
    "",
  ],
  "src/worker/": [
    "base",
    "storage",
    "hosted-nara",
    "messaging",
    "host",
    "page",
    "service-worker",
    "",
  ],
  "src/ui/": [
    "styles",
    "base",
    "components",
    "features/moderation",
    "features/residents",
    "features/notebook",
    "features/game",
    "features/dreams",
    "features/post",
    "features/scene",
    "features/devices",
    "features/settings",
    "features/friends",
    // Covers all unlisted features, so that Home can show a new feature's card without an entry
    // here.
    "features",
    "features/home",
    "features/neighbours",
    "features/me",
    "features/network",
    "embed",
    "lab",
    "app",
  ],
};

/**
 * The files of the page that may call `displayName` directly. The others would not know a nara's
 * character, nickname and namesakes, so they must use `NaraNames`.
 */
const namingFiles = [
  "src/ui/app/starting-screen.tsx",
  "src/ui/base/names.ts",
  "src/ui/embed/frame.ts",
  "src/ui/embed/frame-actions.ts",
];

const bypassesNames = (file: string, target: string): boolean =>
  target === "src/shared/display-name.ts" &&
  startsWithAny(file, "src/ui/", "src/locales/") &&
  !namingFiles.includes(file);

const layers: readonly Layer[] = [
  {
    folder: "src/shared/display-name.ts",
    rule: "display names import only the nara files that a page may import",
    mayImport: isNaraForPages,
  },
  {
    folder: "src/shared/",
    rule: "shared code imports only itself and the nara's types",
    mayImport: (target, typeOnly) =>
      target.startsWith("src/shared/") ||
      (typeOnly && startsWithAny(target, "src/nara/", "src/app/")),
  },
  {
    folder: "src/locales/",
    rule: "texts import only other texts, shared code, and the nara files that a page may import",
    mayImport: (target, typeOnly) =>
      startsWithAny(target, "src/locales/", "src/shared/") ||
      (typeOnly && target.startsWith("src/lab/contract/")) ||
      isNaraForPages(target, typeOnly),
  },
  {
    folder: "src/nara/",
    rule: "the protocol imports only itself, #sha256, noble, scure and valibot: no app, no locales, no DOM, no Node",
    mayImport: (target) =>
      target.startsWith("src/nara/") ||
      isOneOf(target, "#sha256", "@noble/hashes", "@noble/ciphers", "@scure/base", "valibot"),
  },
  {
    folder: "src/app/",
    rule: "the app imports only itself, the protocol, its English texts and pure libraries: no DOM, no Node, no adapter",
    mayImport: (target) =>
      startsWithAny(target, "src/nara/", "src/app/") ||
      isOneOf(
        target,
        "src/locales/en/nara.ts",
        "#sha256",
        "@noble/hashes",
        "@noble/ciphers",
        "@noble/curves",
        "@panva/hpke-noble",
        "@scure/base",
        "hpke",
        "valibot",
      ),
  },
  {
    folder: "src/simulation/",
    rule: "the simulation imports only itself, the protocol, time slicing and hashes: no app, no server, no Node",
    mayImport: (target) =>
      startsWithAny(target, "src/simulation/", "src/nara/") ||
      isOneOf(target, "src/adapters/clock.ts", "#sha256", "@noble/hashes", "@noble/ciphers"),
  },
  {
    folder: "src/lab/",
    rule: "the lab imports no browser host and no network adapter, so it can reach neither user data nor a server",
    mayImport: (target) =>
      startsWithAny(
        target,
        "src/lab/",
        "src/simulation/",
        "src/nara/",
        "src/app/",
        "src/shared/",
        "src/locales/",
      ) ||
      isOneOf(
        target,
        "src/adapters/clock.ts",
        "#sha256",
        "@noble/hashes",
        "@scure/base",
        "comlink",
        "valibot",
      ),
  },
  {
    folder: "src/ui/lab/",
    rule: "the lab's page imports the lab's contract, and never connects to the user's nara",
    mayImport: (target, typeOnly) =>
      target.startsWith("src/lab/")
        ? typeOnly || isOneOf(target, "src/lab/contract", "src/lab/lab-worker.ts")
        : isOneOf(target, "comlink", "d3-scale") ||
          (mayPageImport(target, typeOnly) && !target.startsWith("src/worker/page/")),
  },
  {
    folder: "src/ui/features/network/network-page.tsx",
    rule: "the Network page's adapter imports what the page may import",
    mayImport: mayPageImport,
  },
  {
    folder: "src/ui/features/network/",
    rule: "the panels of the Network page know neither the worker's client nor the router",
    mayImport: (target, typeOnly) =>
      isOneOf(target, "d3-force", "d3-scale", "@tanstack/solid-virtual") ||
      (mayPageImport(target, typeOnly) &&
        !isOneOf(
          target,
          "src/ui/base/page-context.ts",
          "src/ui/base/navigation.tsx",
          "@solidjs/router",
        )),
  },
  {
    folder: "src/ui/",
    rule: "the page imports only itself, Solid, qr, valibot, texts, shared code, the page protocol, a few listed files, and the nara's types",
    mayImport: mayPageImport,
  },
  {
    folder: "src/relay/tunnel/",
    rule: "the tunnel imports only itself, noble, valibot, and the nara's codecs and contracts, because both ends use it",
    mayImport: (target) =>
      startsWithAny(target, "src/relay/tunnel/", "src/nara/codec/") ||
      isOneOf(
        target,
        "src/nara/base/result.ts",
        "src/nara/base/ports.ts",
        "src/nara/base/schemas.ts",
        "valibot",
        "@noble/ciphers",
        "@noble/hashes",
      ),
  },
  {
    folder: "src/relay/",
    rule: "the relay imports neither server nor app, and from the nara only wire formats, identity and utilities",
    mayImport: (target) =>
      isPackage(target) || startsWithAny(target, "src/relay/", ...sourcesForRelay),
  },
  {
    folder: "src/adapters/",
    rule: "an adapter imports the nara's contracts, the tunnel and libraries, no host and no page",
    mayImport: (target) =>
      isPackage(target) ||
      startsWithAny(target, "src/nara/", "src/app/base/", "src/adapters/", "src/relay/tunnel/"),
  },
  {
    folder: "src/library/",
    rule: "the library imports neither a browser host nor the page, except the types of the embed",
    mayImport: (target, typeOnly) =>
      !startsWithAny(target, "src/worker/", "src/ui/") ||
      (typeOnly && target === "src/ui/embed/embed-element.ts"),
  },
  {
    folder: "src/worker/",
    rule: "a browser host imports neither server nor page, nor Node",
    mayImport: (target) =>
      (isPackage(target) && !target.startsWith("node:")) ||
      startsWithAny(
        target,
        "src/nara/",
        "src/app/",
        "src/adapters/",
        "src/worker/",
        "src/shared/",
        "src/locales/",
      ),
  },
  {
    folder: "src/server/",
    rule: "the server imports neither a browser host nor the page",
    mayImport: (target) =>
      isPackage(target) ||
      startsWithAny(
        target,
        "src/nara/",
        "src/app/",
        "src/adapters/",
        "src/relay/",
        "src/server/",
        "src/shared/",
        "src/locales/",
      ),
  },
];

/** Matches tests and test support code, which may import anything. */
const isForTests = (path: string): boolean =>
  /\.test\.tsx?$|-acceptance\.ts$|\/test-[^/]+$|\/testing(\/|\.ts$)/.test(path) ||
  isOneOf(path, "vitest", "fast-check", "@playwright/test");

/**
 * Returns the imports of a file that break the rules of its layer.
 *
 * @param file the path from the repository root, with `/` as the separator.
 * @param source the content of the file.
 */
export function violations(file: string, source: string): readonly Violation[] {
  const layer = layers.find(({ folder }) => file.startsWith(folder));
  if (isForTests(file)) {
    return [];
  }
  if (layer === undefined) {
    return [{ file, imported: "", rule: "every file under src/ belongs to a layer" }];
  }
  return importsOf(source).flatMap(({ specifier, typeOnly }) => {
    const target = targetOf(file, specifier);
    if (isForTests(target)) {
      return [{ file, imported: target, rule: "only tests import test support code" }];
    }
    if (!typeOnly && bypassesNames(file, target)) {
      return [{ file, imported: target, rule: "the page gets display names from `NaraNames`" }];
    }
    const folderRule = brokenFolderRule(file, target);
    if (folderRule !== undefined) {
      return [{ file, imported: target, rule: folderRule }];
    }
    return isGeneralHelper(target) || layer.mayImport(target, typeOnly)
      ? []
      : [{ file, imported: target, rule: layer.rule }];
  });
}

/** Returns the folder order rule that an import breaks, or undefined if it breaks none. */
function brokenFolderRule(file: string, target: string): string | undefined {
  const [root, folders] =
    Object.entries(orderedFolders).find(([prefix]) => file.startsWith(prefix)) ?? [];
  if (root === undefined || folders === undefined || !target.startsWith(root)) return undefined;
  const positionOf = (path: string): number => {
    const folder = path.slice(root.length, path.lastIndexOf("/"));
    const matches = folders.filter((listed) => isOneOf(folder, listed));
    const [mostSpecific] = matches.toSorted((a, b) => b.length - a.length);
    return mostSpecific === undefined ? -1 : folders.indexOf(mostSpecific);
  };
  const position = positionOf(file);
  const targetPosition = positionOf(target);
  if (position === -1 || targetPosition === -1) return "a folder is missing in orderedFolders";
  if (targetPosition <= position) return undefined;
  const others = folders.slice(0, position).map((folder) => `\`${folder}\``);
  return `\`${folders[position]}\` may import only ${["itself", ...others].join(", ")}`;
}

/** Returns the files that each file imports, excluding packages and test support code. */
export function importGraph(
  sources: ReadonlyMap<string, string>,
): ReadonlyMap<string, readonly string[]> {
  const graph = new Map<string, readonly string[]>();
  for (const [file, source] of sources) {
    if (isForTests(file)) continue;
    const targets = importsOf(source).map(({ specifier }) => targetOf(file, specifier));
    graph.set(
      file,
      targets.filter((target) => sources.has(target)),
    );
  }
  return graph;
}

/**
 * Returns the given files, and all files that they import directly or indirectly.
 *
 * @param read returns the content of a file, given its path from the repository root.
 */
export function reachableFrom(
  entries: readonly string[],
  read: (file: string) => string,
): readonly string[] {
  const found = new Set(entries);
  for (const file of found)
    for (const { specifier } of importsOf(read(file)))
      if (/^\..*\.tsx?$/.test(specifier)) found.add(targetOf(file, specifier));
  return [...found];
}

/** Collapses an import graph of files into the import graph of their folders. */
export function folderGraph(
  files: ReadonlyMap<string, readonly string[]>,
): ReadonlyMap<string, readonly string[]> {
  const folderOf = (file: string): string => file.slice(0, file.lastIndexOf("/"));
  const graph = new Map<string, readonly string[]>();
  for (const [file, targets] of files) {
    const folder = folderOf(file);
    const others = targets.map(folderOf).filter((other) => other !== folder);
    graph.set(folder, [...(graph.get(folder) ?? []), ...others]);
  }
  return graph;
}

/**
 * Returns an import cycle with its first member repeated at the end, or undefined if there is none.
 */
export function findCycle(
  graph: ReadonlyMap<string, readonly string[]>,
): readonly string[] | undefined {
  const done = new Set<string>();
  const path: string[] = [];
  const visit = (node: string): readonly string[] | undefined => {
    if (path.includes(node)) return [...path.slice(path.indexOf(node)), node];
    if (done.has(node)) return undefined;
    path.push(node);
    for (const next of graph.get(node) ?? []) {
      const cycle = visit(next);
      if (cycle !== undefined) return cycle;
    }
    path.pop();
    done.add(node);
    return undefined;
  };
  for (const node of graph.keys()) {
    const cycle = visit(node);
    if (cycle !== undefined) return cycle;
  }
  return undefined;
}

/** Returns each type name that is declared in several production files, with those files. */
export function repeatedTypeNames(
  sources: ReadonlyMap<string, string>,
): Readonly<Record<string, readonly string[]>> {
  const filesByName = new Map<string, ReadonlySet<string>>();
  for (const [file, source] of sources) {
    if (isForTests(file)) continue;
    for (const [, name = ""] of source.matchAll(/^(?:export )?(?:interface|type) (\w+)/gm)) {
      filesByName.set(name, new Set(filesByName.get(name)).add(file));
    }
  }
  return Object.fromEntries(
    [...filesByName]
      .filter(([, files]) => files.size > 1)
      .map(([name, files]) => [name, [...files]]),
  );
}

/**
 * Returns the static and dynamic imports, re-exports and `new URL(…, import.meta.url)` references.
 */
export function importsOf(source: string): readonly Import[] {
  const code = source.replace(/\/\*[\s\S]*?\*\//g, "").replace(/^\s*\/\/.*$/gm, "");
  const fromClauses = code.matchAll(
    /^\s*(?:import|export)\s+(type\s+)?(?:[\w$*\s{},]+?\s+from\s+)?["']([^"']+)["']/gm,
  );
  const calls = code.matchAll(/\bimport\(\s*["']([^"']+)["']/g);
  const urls = code.matchAll(/\bnew URL\(\s*["']([^"']+)["']\s*,\s*import\.meta\.url/g);
  return [
    ...[...fromClauses].map(([, type, specifier = ""]) => ({
      specifier,
      typeOnly: type !== undefined,
    })),
    ...[...calls, ...urls].map(([, specifier = ""]) => ({ specifier, typeOnly: false })),
  ];
}

export function targetOf(file: string, specifier: string): string {
  return specifier.startsWith(".")
    ? new URL(specifier.replace(/\?.*$/, ""), `file:///${file}`).pathname.slice(1)
    : specifier;
}
