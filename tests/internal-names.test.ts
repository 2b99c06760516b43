import { expect, test } from "vitest";
import { internalNames } from "../scripts/internal-names.ts";

const declarations = `
export interface Keyring {
  keyOf(name: string): string;
  onConflict?(name: string): void;
  forget(name: string): void;
  readonly publicKey: string;
}`;
const methodsWith = (script: string, otherCode: string) =>
  internalNames({ declarations, script, otherCode });

test("methods with several words are shortened", () => {
  expect(methodsWith("", "")).toEqual(["keyOf", "onConflict"]);
});

test("a field that is a function counts as a method", () => {
  const fields =
    "  readonly onOpen?: (name: string) => void;\n  readonly allNames: (string | 0)[];";
  expect(internalNames({ declarations: fields, script: "", otherCode: "" })).toEqual(["onOpen"]);
});

test("a method that other code names keeps its name", () => {
  expect(methodsWith("", "const{keyOf:e}=t")).toEqual(["onConflict"]);
});

test("a method that is looked up by a string keeps its name", () => {
  expect(methodsWith('forward(e,"keyOf",`onConflict`)', "")).toEqual([]);
});

test("a name that is also a field of a type or a key of a schema is kept", () => {
  const data = "interface View { readonly keyOf?: string }; struct({ onConflict: bool });";
  const uses = { declarations: `${declarations}\n${data}`, script: "", otherCode: "" };
  expect(internalNames(uses)).toEqual([]);
});

test("a method whose name the script may compose from parts keeps its name", () => {
  expect(methodsWith(`[\`\${part}Of\`]`, "")).toEqual(["onConflict"]);
  expect(methodsWith('[part+"Of"]', "")).toEqual(["onConflict"]);
  expect(methodsWith(`[\`on\${part}\`]`, "")).toEqual(["keyOf"]);
  expect(methodsWith('["on"+part]', "")).toEqual(["keyOf"]);
});

test("a field of an internal interface counts as a method, unless exported data has the same name", () => {
  const fields = `
export interface StashParts {
  readonly mayHaveNote: boolean;
  readonly publicKey: string;
}
interface Holder {
  readonly keptAtMs: number;
}${declarations}`;
  const methods = internalNames({ declarations: fields, script: "", otherCode: "" });
  expect(methods).toEqual(["mayHaveNote", "keptAtMs", "keyOf", "onConflict"]);
});

test("generic methods and those with one parameter on each line are shortened", () => {
  const lines =
    "  askGuide<Answer>(path: string): Answer;\n  sendTo(\n    name: string,\n  ): void;";
  const methods = internalNames({ declarations: lines, script: "", otherCode: "" });
  expect(methods).toEqual(["askGuide", "sendTo"]);
});
