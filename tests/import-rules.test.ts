import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import {
  findCycle,
  folderGraph,
  importGraph,
  importsOf,
  repeatedTypeNames,
  violations,
} from "./import-rules.ts";

const root = fileURLToPath(new URL("..", import.meta.url));

const sources = readdirSync(join(root, "src"), { recursive: true, encoding: "utf8" })
  .filter((path) => /(?<!\.d)\.tsx?$/.test(path))
  .map((path) => join("src", path).replaceAll("\\", "/"));

const texts = new Map(sources.map((file) => [file, readFileSync(join(root, file), "utf8")]));

const broken = (file: string, source: string): readonly string[] =>
  violations(file, source).map(({ imported }) => imported);

test("every source file keeps to its layer", () => {
  const found = [...texts].flatMap(([file, text]) => violations(file, text));
  expect(found).toEqual([]);
  expect(sources.length).toBeGreaterThan(50);
});

test("no files import each other in a circle, and no folders of the nara", () => {
  expect(findCycle(importGraph(texts))).toBeUndefined();
  const nara = new Map([...texts].filter(([file]) => file.startsWith("src/nara/")));
  expect(findCycle(folderGraph(importGraph(nara)))).toBeUndefined();
});

test("no type name is declared in two production files", () => {
  // If both mean the same, import one. Otherwise give them names that say what they are.
  expect(repeatedTypeNames(texts)).toEqual({});
});

test("a repeated type name is found, but not in a re-export or in a test", () => {
  const files = new Map([
    ["src/a/one.ts", "export interface Turn {}\nexport type Hand = string;"],
    ["src/b/two.ts", `type Turn<Value> = Value[];\nexport type { Hand } from "../a/one.ts";`],
    ["src/b/two.test.ts", "type Hand = number;"],
  ]);
  expect(repeatedTypeNames(files)).toEqual({ Turn: ["src/a/one.ts", "src/b/two.ts"] });
});

test("a circle of files is refused, and one of folders that needs no circle of files", () => {
  const circle = new Map([
    ["src/a/one.ts", `import { two } from "./two.ts";`],
    ["src/a/two.ts", `import type { Three } from "../b/three.ts";`],
    ["src/b/three.ts", `export { one } from "../a/one.ts";`],
  ]);
  expect(findCycle(importGraph(circle))).toEqual([
    "src/a/one.ts",
    "src/a/two.ts",
    "src/b/three.ts",
    "src/a/one.ts",
  ]);
  const folders = new Map([
    ["src/a/one.ts", `import { three } from "../b/three.ts";`],
    ["src/b/four.ts", `import { two } from "../a/two.ts";`],
    ["src/a/two.ts", ""],
    ["src/b/three.ts", ""],
  ]);
  expect(findCycle(importGraph(folders))).toBeUndefined();
  expect(findCycle(folderGraph(importGraph(folders)))).toEqual(["src/a", "src/b", "src/a"]);
});

test("inside the nara, imports only go down", () => {
  const upward = `import type { Presence } from "../services/presence/presence.ts";`;
  expect(broken("src/nara/ledger/ledger.ts", upward)).toHaveLength(1);
  expect(violations("src/nara/codec/utf8.ts", upward)[0]?.rule).toBe(
    "`codec` may import only itself, `base`",
  );
  expect(broken("src/nara/view/view-feed.ts", upward)).toEqual([]);
  expect(broken("src/nara/mesh/wire/auth.ts", `import { x } from "../../nara.ts";`)).toHaveLength(
    1,
  );
  // A new folder needs a place in the order.
  expect(broken("src/nara/stray/file.ts", `import { x } from "../base/limits.ts";`)).toHaveLength(
    1,
  );
});

test("the nara may import itself, #sha256, noble and valibot, and nothing else", () => {
  const source = `
    import * as v from "valibot";
    import { sha256 } from "#sha256";
    import { hmac } from "@noble/hashes/hmac.js";
    import type { Clock } from "../base/ports.ts";
    import { createClock } from "../../adapters/clock.ts";
    import type { KeyObject } from "node:crypto";
    import { readFileSync } from "fs";
    import "mqtt";
  `;
  expect(broken("src/nara/ledger/ledger.ts", source)).toEqual([
    "src/adapters/clock.ts",
    "node:crypto",
    "fs",
    "mqtt",
  ]);
});

test("the page may import the nara's types, but none of its code", () => {
  expect(broken("src/ui/app.tsx", `import type { NaraView } from "../nara/view.ts";`)).toEqual([]);
  expect(broken("src/ui/app.tsx", `export type { NaraView } from "../nara/view.ts";`)).toEqual([]);
  expect(broken("src/ui/app.tsx", `import { limits } from "../nara/base/limits.ts";`)).toEqual([
    "src/nara/base/limits.ts",
  ]);
});

test("the page reaches the worker by its protocol alone", () => {
  const source = `
    import { connect } from "../worker/connect.ts";
    import { protocolVersion } from "../worker/protocol.ts";
    import { loadSoul } from "../worker/soul-store.ts";
    const late = await import("../worker/nara-worker.ts");
    new SharedWorker(new URL("../worker/leader.ts", import.meta.url));
  `;
  expect(broken("src/ui/main.tsx", source)).toEqual([
    "src/worker/soul-store.ts",
    "src/worker/nara-worker.ts",
    "src/worker/leader.ts",
  ]);
});

test("hosts do not import each other, and a browser host no Node", () => {
  expect(broken("src/worker/host.ts", `import { serve } from "../server/serve.ts";`)).toHaveLength(
    1,
  );
  expect(broken("src/worker/host.ts", `import { join } from "node:path";`)).toHaveLength(1);
  expect(broken("src/server/main.ts", `import { host } from "../worker/host.ts";`)).toHaveLength(1);
  expect(broken("src/adapters/clock.ts", `import { host } from "../server/main.ts";`)).toHaveLength(
    1,
  );
});

test("what serves tests is imported by tests alone", () => {
  const source = `import { virtualClock } from "./testing/clock.ts";`;
  expect(broken("src/nara/nara.ts", source)).toEqual(["src/nara/testing/clock.ts"]);
  expect(broken("src/nara/nara.test.ts", source)).toEqual([]);
  expect(broken("src/adapters/clock.ts", `import { expect } from "vitest";`)).toEqual(["vitest"]);
});

test("a file outside every layer is refused", () => {
  expect(violations("src/stray.ts", "")).toHaveLength(1);
});

test("imports over many lines are seen, and those in comments are not", () => {
  const source = `
    /* import { a } from "in-a-comment"; */
    // import { b } from "in-a-line-comment";
    import {
      one,
      type Two,
    } from "many-lines";
    export * from "everything";
    export const text = "words";
  `;
  expect(importsOf(source).map(({ specifier }) => specifier)).toEqual(["many-lines", "everything"]);
});
