/**
 * Searches stored bytes for a nara's name, id and key, in every encoding that the store might use.
 */
import { base58 } from "@scure/base";

export interface TracedNara {
  readonly name: string;
  readonly id: string;
  /** Base64. */
  readonly publicKey: string;
}

/**
 * Returns the sorted names of the tables that contain the nara's name, id or key.
 *
 * @param contents Latin-1 file contents by path. A file's parent folder is the name of its table.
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

/** Returns the text, and every base64 run in it decoded at each of the four alignments. */
const withDecodedParts = (text: string): string[] => [
  text,
  ...(text.match(/[\w+/-]{16,}/g) ?? []).flatMap((run) =>
    [0, 1, 2, 3].map((offset) => Buffer.from(run.slice(offset), "base64").toString("latin1")),
  ),
];
