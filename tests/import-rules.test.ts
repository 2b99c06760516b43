import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import {
  findCycle,
  folderGraph,
  importGraph,
  orderedFolders,
  reachableFrom,
  repeatedTypeNames,
  violations,
} from "./import-rules.ts";

const root = fileURLToPath(new URL("..", import.meta.url));

const sourcesIn = (folder: string): readonly string[] =>
  readdirSync(join(root, folder), { recursive: true, encoding: "utf8" })
    .filter((path) => /(?<!\.d)\.tsx?$/.test(path))
    .map((path) => join(folder, path).replaceAll("\\", "/"));
const read = (file: string): string => readFileSync(join(root, file), "utf8");

const sources = sourcesIn("src");
const texts = new Map(sources.map((file) => [file, read(file)]));

test("every source file obeys the import rules of its layer", () => {
  const found = [...texts].flatMap(([file, text]) => violations(file, text));
  expect(found).toEqual([]);
  expect(sources.length).toBeGreaterThan(50);
  expect(violations("src/nara/nara.ts", `import { join } from "node:path";`)).toHaveLength(1);
});

test.each(["../app/app-nara.ts", "../locales/en/nara.ts"])(
  "the protocol may not even import a type from %s",
  (target) => {
    expect(violations("src/nara/nara.ts", `import type { A } from "${target}";`)).toHaveLength(1);
  },
);

test.each(["tests/vectors", "tests/sim", "tests/specification"])(
  "%s runs without the app",
  (folder) => {
    // The simulator's command lazily imports the lab, and the random faults with their village.
    const sources = sourcesIn(folder).filter((file) => !file.startsWith("tests/sim/fuzz/"));
    const loaded = reachableFrom(sources, (file) =>
      file === "tests/sim/main.ts" ? read(file).replaceAll("await import", "") : read(file),
    );
    expect(loaded).toContain("src/nara/nara.ts");
    expect(loaded.filter((file) => /^src\/(app|locales)\//.test(file))).toEqual([]);
  },
);

test("a folder imports only itself and the folders before it", () => {
  const post = "src/ui/features/post/album/album-sheet.tsx";
  expect(violations(post, `import "../journey.ts";\nimport "../../game/game.tsx";`)).toEqual([]);
  expect(violations(post, `import "../../home/home.tsx";`)).toHaveLength(1);
  expect(violations(post, `import "../../unlisted/new.ts";`)).toHaveLength(1);
  expect(violations("src/nara/base/ports.ts", `import "../nara.ts";`)).toHaveLength(1);
});

test.for(["server/store/store.ts", "app/base/server-api.ts", "nara/nara.ts"])(
  "the relay may not import %s, not even its types",
  (file) => {
    expect(violations("src/relay/run.ts", `import type { A } from "../${file}";`)).toHaveLength(1);
  },
);

test("a feature may not compute display names itself", () => {
  const source = `import { displayName } from "../../../shared/display-name.ts";`;
  expect(violations("src/ui/features/scene/stage.ts", source)).toHaveLength(1);
});

test("there are no import cycles between files", () => {
  expect(findCycle(importGraph(texts))).toBeUndefined();
});

test("a cycle through a dynamic import or a re-export is detected", () => {
  const files = new Map([
    ["src/ui/app/views.tsx", `const Later = createLazyComponent(() => import("./later.ts"));`],
    ["src/ui/app/later.ts", `export {\n  About,\n  Me,\n} from "./me.tsx";`],
    ["src/ui/app/me.tsx", `import type { Views } from "./views.tsx";`],
  ]);
  expect(findCycle(importGraph(files))).toEqual([...files.keys(), "src/ui/app/views.tsx"]);
});

test("Home may import a feature that is not listed, but that feature may not import Home", () => {
  expect(violations("src/ui/features/home/home.tsx", `import "../chess/card.tsx";`)).toEqual([]);
  expect(violations("src/ui/features/chess/card.tsx", `import "../home/home.tsx";`)).toHaveLength(
    1,
  );
});

test.each(Object.keys(orderedFolders))(
  "there are no import cycles between the folders of %s",
  (top) => {
    const inside = new Map([...texts].filter(([file]) => file.startsWith(top)));
    expect(findCycle(folderGraph(importGraph(inside)))).toBeUndefined();
  },
);

test("no type name is declared in two production files", () => {
  // If both types mean the same, keep one and import it. Otherwise give them distinct names.
  expect(repeatedTypeNames(texts)).toEqual({});
});
