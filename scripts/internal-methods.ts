/** Finds the methods whose names the build may shorten in the worker (docs/decisions/worker-size.md). */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

export interface MethodUses {
  /** TypeScript with the interfaces that declare the methods. */
  readonly declarations: string;
  /** The script in which the names are shortened. */
  readonly script: string;
  /** All code that shares objects or messages with this script. */
  readonly otherCode: string;
}

/** A line of an interface, such as `  keyOf(name: string): string;`. Names of one word are too common. */
const methodDeclaration = /(?<=^ {2})[a-z]+[A-Z]\w*(?=\??\(.*\): .*;$)/gm;
const quotedWord = /(?<=["'`])\w+(?=["'`])/g;

/** The declared methods that no other code names, and that the script never looks up by a string. */
export function internalMethods({ declarations, script, otherCode }: MethodUses): string[] {
  const kept = new Set([...(otherCode.match(/\w+/g) ?? []), ...(script.match(quotedWord) ?? [])]);
  return [...new Set(declarations.match(methodDeclaration))].filter((name) => !kept.has(name));
}

/** The text of all TypeScript files in a folder and its subfolders, without tests. */
export const sourcesIn = (folder: string): string =>
  readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => /\.tsx?$/.test(name) && !/\.test\.|testing/.test(name))
    .map((name) => readFileSync(join(folder, name), "utf8"))
    .join("\n");
