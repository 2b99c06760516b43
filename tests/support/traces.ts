/** Searches stored bytes for a nara, in every encoding that a store or its values might use. */
import { base58 } from "@scure/base";

export interface TracedNara {
  readonly name: string;
  readonly id: string;
  /** Base64. */
  readonly publicKey: string;
}

/**
 * @param contents texts in Latin-1, by a path whose folder is the name of a table
 * @returns the tables that contain the name, id or key, sorted
 */
export function tablesWithTraces(
  contents: Readonly<Record<string, string>>,
  { name, id, publicKey }: TracedNara,
): string[] {
  const needles = [Buffer.from(name), base58.decode(id), Buffer.from(publicKey, "base64")].flatMap(
    (bytes) => [
      base58.encode(bytes),
      ...(["latin1", "hex", "base64", "base64url"] as const).map((encoding) =>
        Buffer.from(bytes).toString(encoding).replace(/=+$/, ""),
      ),
    ],
  );
  const found = Object.entries(contents).filter(([path, content]) =>
    withDecodedParts(`${path}\n${content}`).some((text) =>
      needles.some((needle) => text.includes(needle)),
    ),
  );
  return [...new Set(found.map(([path]) => path.split("/").at(-2) ?? path))].sort();
}

/** The text, and every run of base64 in it, decoded at each alignment. */
const withDecodedParts = (text: string): string[] => [
  text,
  ...(text.match(/[\w+/-]{16,}/g) ?? []).flatMap((run) =>
    [0, 1, 2, 3].map((offset) => Buffer.from(run.slice(offset), "base64").toString("latin1")),
  ),
];
