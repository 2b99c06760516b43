/** Finds the methods and fields whose names the build may shorten in the worker (docs/explanation/worker-size.md). */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export interface NameUses {
  /** TypeScript with the interfaces that declare the methods. */
  readonly declarations: string;
  /** The script in which the names are shortened. */
  readonly script: string;
  /** Code that shares objects or messages with this script. */
  readonly otherCode: string;
}

/** A line of an interface, such as `  keyOf(name: string): string;`. Names of one word are too common. */
const methodDeclaration =
  /(?<=^ {2})[a-z]+[A-Z]\w*(?=\??(<.*>)?\((.*\): .*;|\n {4}\w+\??: .*,)$)/gm;
/** A field that is a function, such as `readonly keyOf: (name: string) => string;`. */
const functionField = /readonly (\w+\??): (\([^()\n]*\)) => /g;
/** An interface that is not exported, or the parts that a function needs. A field that is sent or stored must also be in a schema or in other code. */
const internalInterface = /^(export interface \w+Parts\b|interface ).*\{$[\s\S]*?^\}/gm;
const topField = /(?<=^ {2})readonly (\w+\??): /gm;
/** A field of a type, or a key of a schema. Such data may be sent or stored. */
const dataField =
  /(?<=readonly )\w+(?=\??:)|\w+(?=: (v\.|(bool|text|raw|safeInt|u?int64|float64|list|map|pointer|struct|omitEmpty)\b))/g;
/** Strings that the script puts before or after a variable, for example "Changed" in `view-feed.ts`. */
const composedPrefix = /(?<=["'`])[a-z]\w+(?=\$\{|["'`]\+)/g;
const composedSuffix = /(?<=\}|\+["'`])[A-Z]\w+(?=["'`])/g;
const quotedWord = /(?<=["'`])\w+(?=["'`])/g;

/**
 * The declared methods whose names occur neither in other code, nor as data, nor as a string in the script.
 * Fields that are functions, and fields of internal interfaces, count as methods.
 */
export function internalNames({ declarations, script, otherCode }: NameUses): string[] {
  const declared = declarations
    .replaceAll(functionField, "$1$2: ")
    .replaceAll(internalInterface, (body) => body.replaceAll(topField, "$1(): "));
  const kept = new Set([
    ...(otherCode.match(/\w+/g) ?? []),
    ...(script.match(quotedWord) ?? []),
    ...(declared.match(dataField) ?? []),
  ]);
  const prefixes = script.match(composedPrefix) ?? [];
  const suffixes = script.match(composedSuffix) ?? [];
  const mayBeComposed = (name: string): boolean =>
    prefixes.some((part) => name.startsWith(part)) || suffixes.some((part) => name.endsWith(part));
  return [...new Set(declared.match(methodDeclaration))].filter(
    (name) => !kept.has(name) && !mayBeComposed(name),
  );
}

/** The text of all TypeScript files in a folder of `src` and its subfolders, without tests. */
export function sourcesIn(folderName: string): string {
  const folder = fileURLToPath(new URL(`../src/${folderName}`, import.meta.url));
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => /\.tsx?$/.test(name) && !/\.test\.|testing/.test(name))
    .map((name) => readFileSync(join(folder, name), "utf8"))
    .join("\n");
}
