/**
 * The import rules of `src`, as rules for dependency-cruiser. The layers are described in
 * docs/explanation/architecture.md. All paths are regular expressions.
 */
import type { IForbiddenRuleType as Rule } from "dependency-cruiser";

/**
 * The folders of each root, lowest layer first. A file may import its own folder and those listed
 * before it. The files of the root itself come last, because they wire the folders together.
 */
const layers = {
  "src/": [
    "nara",
    "tunnel",
    "app",
    "shared",
    "adapters",
    "relay",
    "simulation",
    "locales",
    "worker",
    "server",
    "lab",
    "ui",
    "library",
  ],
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
  ],
  "src/app/": ["gate", "base", "activity", "user-data", "services", "view", "device", "outputs"],
  "src/lab/": ["contract", "experiments", "faults", "run"],
  "src/relay/": ["base", "admission", "plaza", "mesh", "web", "options", "process"],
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
  ],
  "src/worker/": ["base", "storage", "hosted-nara", "messaging", "host", "page", "service-worker"],
  "src/ui/": [
    "styles",
    "base",
    "browser",
    "navigation",
    "connection",
    "naras",
    "context",
    "contacts",
    "activity",
    "components",
    "features",
    "embed",
    "lab",
    "app",
  ],
};

/**
 * The page's features, lowest first. An unlisted feature lies between the two lists, so that Home can
 * show its card without an entry here.
 */
const lowFeatures = [
  "moderation",
  "residents",
  "notebook",
  "game",
  "dreams",
  "post",
  "scene",
  "devices",
  "settings",
  "friends",
];
const highFeatures = ["home", "neighbours", "me", "network"];

const anyOf = (names: readonly string[]): string => `(?:${names.join("|")})`;
const sources = (...prefixes: readonly string[]): string => `^src/${anyOf(prefixes)}`;
const packages = (...names: readonly string[]): string =>
  `(?:^|node_modules/)${anyOf(names)}(?:/|$)`;
const anyPackage = "^(?!src/)";

/** Tests and their support code, which may import anything. */
export const testCode = [
  "\\.test\\.tsx?$|-acceptance\\.ts$|/test-[^/]+$|/testing(?:/|\\.ts$)",
  packages("vitest", "@playwright/test"),
];

/** The general helpers that every layer may import. */
const helpers = [
  sources("nara/base/(?:clamp|retry|token-bucket|bounded-map|listeners|failure|watchdog).ts"),
  packages("p-limit"),
];
const pureLibraries = packages("@noble/hashes", "@noble/ciphers", "@scure/base", "valibot");
const naraAndApp = sources("nara/", "app/");

/** Logic that the nara and the page must share. These files import only types, texts and valibot. */
const naraFilesForPages = sources(
  "nara/base/(?:post-limits|schemas).ts",
  "nara/codec/written-text.ts",
  "nara/events/quips.ts",
  // The first screen must not import this file, because its word lists are large.
  "nara/identity/names.ts",
  "nara/base/appearance.ts",
  "nara/identity/(?:appearance-schema|nara-kind).ts",
  "nara/web-api/quips.ts",
  "app/activity/(?:activity|journeys).ts",
  "app/view/(?:absent-neighbour|album-items|sleeping-guest|view-parts).ts",
  "app/base/(?:characters|mail-limits|rounding).ts",
  "app/gate/(?:days|precedence|regulars|standing).ts",
  "app/services/dreams/places.ts",
  "app/services/friends/letter-limit.ts",
  "app/services/recall/event-filter.ts",
);

const forPages = [
  sources("ui/", "shared/", "locales/"),
  sources(
    "worker/protocol.ts",
    "worker/page/(?:connect|app-updates|early-worker).ts",
    "worker/base/(?:own-server|worker-names).ts",
  ),
  // A page imports only the URL of its worker.
  sources("worker/host/(?:nara|village)-worker.ts"),
  naraFilesForPages,
  packages("solid-js", "@solidjs/router", "qr", "valibot", "@noble/hashes"),
];

const forRelay = sources(
  "relay/",
  "tunnel/",
  // Identity and utilities.
  "nara/identity/",
  "nara/base/",
  "nara/runtime/plaza-connection.ts",
  // Wire formats and their bounds.
  "nara/codec/",
  "nara/events/",
  "nara/mesh/wire/",
  "nara/mesh/endpoints/peer-info.ts",
  "nara/neighbours/buzz.ts",
  "nara/runtime/custom-topics.ts",
  "nara/runtime/greeting-(?:router|topics).ts",
  "nara/sync/legacy-ledger.ts",
  // The platform, and the contract with the page.
  "app/gate/standing.ts",
  "adapters/(?:clock|commonjs|commonjs-parsers|random).ts",
  "adapters/(?:crypto|plaza)/",
  "shared/",
);

/** The kinds of imports that the compiler erases. */
const erased = ["type-only", "type-import"] as const;

const forbid = (name: string, from: string, to: Extract<Rule, { to: unknown }>["to"]): Rule =>
  ({ name, severity: "error", from: { path: from, pathNot: testCode }, to }) as Rule;

/** Forbids all imports but those of `allowed`, and those of mere types from `allowedTypes`. */
function allowOnly(
  name: string,
  from: string,
  allowed: string[],
  allowedTypes: string[] = [],
): Rule[] {
  const pathNot = [...helpers, ...allowed];
  return [
    forbid(name, from, { pathNot, dependencyTypesNot: [...erased] }),
    forbid(name, from, { pathNot: [...pathNot, ...allowedTypes], dependencyTypes: [...erased] }),
  ];
}

const inOrder = (root: string, folders: readonly string[]): Rule[] =>
  folders.map((folder, index) =>
    forbid(`${root}${folder} imports only the layers below it`, `^${root}${folder}/`, {
      path: `^${root}`,
      pathNot: `^${root}${anyOf(folders.slice(0, index + 1))}/`,
    }),
  );

export const importRules: Rule[] = [
  forbid("files form no cycle", "^src/", { circular: true }),
  {
    ...forbid("folders form no cycle", "^src/[^/]+/[^/]+/[^/]+", { circular: true }),
    scope: "folder",
  },
  forbid("only tests import test code", "^src/", { path: testCode }),
  forbid(
    "only tests and the fault generator use fast-check",
    sources("(?!lab/faults/generator.ts)"),
    { path: packages("fast-check") },
  ),
  ...Object.entries(layers).flatMap(([root, folders]) => [
    ...inOrder(root, folders),
    forbid(
      `each folder of ${root} is listed in \`layers\``,
      `^${root}(?!${anyOf(folders)}/)[^/]+/`,
      {},
    ),
  ]),
  ...inOrder("src/ui/features/", [
    ...lowFeatures,
    `(?!${anyOf([...lowFeatures, ...highFeatures])}/)[^/]+`,
    ...highFeatures,
  ]),

  ...allowOnly("the protocol uses only pure libraries", sources("nara/"), [
    sources("nara/"),
    pureLibraries,
  ]),
  ...allowOnly(
    "the tunnel uses only codecs and contracts, because both of its ends import it",
    sources("tunnel/"),
    [sources("tunnel/", "nara/codec/", "nara/base/(?:result|ports|schemas).ts"), pureLibraries],
  ),
  ...allowOnly(
    "the app uses only the protocol and pure libraries",
    sources("app/"),
    [naraAndApp, pureLibraries, packages("@noble/curves", "@panva/hpke-noble", "hpke")],
    [sources("tunnel/")],
  ),
  ...allowOnly(
    "shared code uses only the nara's types and appearance",
    sources("shared/(?!display-name.ts)"),
    [sources("shared/", "nara/base/appearance.ts")],
    [naraAndApp],
  ),
  ...allowOnly(
    "texts and display names use only what a page may",
    sources("locales/", "shared/display-name.ts"),
    [sources("locales/", "shared/"), naraFilesForPages],
    [naraAndApp],
  ),
  ...allowOnly(
    "an adapter uses only the protocol, the tunnel, and the contracts of the app and the server",
    sources("adapters/"),
    [
      sources(
        "adapters/",
        "nara/",
        "app/(?:base|gate)/",
        "tunnel/",
        "shared/(?:server-contract|watched-fetch).ts",
      ),
      anyPackage,
    ],
  ),
  ...allowOnly(
    "the relay uses only the protocol's wire formats, identity and utilities",
    sources("relay/"),
    [forRelay, anyPackage],
    [sources("app/gate/standing.ts")],
  ),
  ...allowOnly("the simulation uses neither the app nor Node", sources("simulation/"), [
    sources("simulation/", "nara/", "adapters/clock.ts"),
    pureLibraries,
  ]),

  forbid("the worker uses neither the relay nor the simulation", sources("worker/"), {
    path: sources("relay/", "simulation/"),
  }),
  forbid("the worker does not use Node", sources("worker/"), { dependencyTypes: ["core"] }),
  forbid("the server uses neither the worker nor the simulation", sources("server/"), {
    path: sources("worker/", "simulation/"),
  }),
  ...allowOnly("the lab can reach neither user data nor a server", sources("lab/"), [
    naraAndApp,
    sources("lab/", "simulation/", "shared/", "locales/", "adapters/(?:clock|transform-bytes).ts"),
    pureLibraries,
    packages("comlink", "fast-check"),
  ]),
  ...allowOnly(
    "the library uses neither the worker nor the page",
    sources("library/"),
    ["^(?!src/(?:worker|ui)/)"],
    [sources("ui/embed/embed-types.ts")],
  ),

  ...allowOnly("the page bundles no nara", sources("ui/(?!lab/|features/network/)"), forPages, [
    naraAndApp,
  ]),
  ...allowOnly(
    "the Network page bundles no nara",
    sources("ui/features/network/"),
    [...forPages, packages("d3-force", "d3-scale", "@tanstack/solid-virtual")],
    [naraAndApp],
  ),
  forbid(
    "the Network page's panels know neither the worker's client nor the router",
    sources("ui/features/network/(?!network-page.tsx)"),
    {
      path: [
        sources("ui/context/page-context.ts", "ui/navigation/navigation.tsx"),
        packages("@solidjs/router"),
      ],
    },
  ),
  ...allowOnly(
    "the lab's page uses only the lab's contract",
    sources("ui/lab/"),
    [...forPages, sources("lab/contract/", "lab/lab-worker.ts"), packages("comlink", "d3-scale")],
    [naraAndApp, sources("lab/")],
  ),
  forbid("the lab's page never connects to the user's nara", sources("ui/lab/"), {
    path: sources("worker/page/"),
  }),
  // Other files would not know a nara's character, nickname and namesakes.
  forbid(
    "the page gets display names from `NaraNames`",
    sources(
      "locales/",
      "ui/(?!naras/names.ts|app/starting-screen.tsx|embed/frame.ts|embed/frame-actions.ts|embed/village/village-host.ts)",
    ),
    { path: sources("shared/display-name.ts"), dependencyTypesNot: [...erased] },
  ),

  {
    name: "the protocol's tests run without the app",
    severity: "error",
    // The simulator's command lazily imports the lab, the random faults and the ageing village.
    from: {
      path: "^tests/(?:vectors|sim|specification)/",
      pathNot: "^tests/sim/(?:fuzz/|ageing/|main.ts)",
    },
    to: { path: sources("app/", "locales/"), reachable: true },
  },
];
