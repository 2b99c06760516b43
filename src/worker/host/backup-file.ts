/**
 * Writes a backup file (docs/reference/backup-file.md), which backup-reader.ts reads. Only the
 * writer is part of the runtime, because a backup must be possible when nothing can be downloaded.
 */
import { encodeBase64 } from "../../nara/codec/base64.ts";
import { sha256Hex } from "../../nara/codec/sha256.ts";
import { utf8 } from "../../nara/codec/utf8.ts";

export const backupVersion = 1;

export interface Backup {
  readonly soul: string;
  /** If empty, the name is generated from the soul. */
  readonly name: string;
  /** The output of `exportUserData`. */
  readonly userData?: string | undefined;
}

/** Gives 64 characters of base64, which leaves room for quote marks in a mail. */
const bytesPerLine = 48;

export const checksumOf = (text: string): string => sha256Hex(text).slice(0, 16);

export function formatBackup({ soul, name, userData = "" }: Backup): string {
  const bytes = utf8(userData);
  const data = Array.from({ length: Math.ceil(bytes.length / bytesPerLine) }, (_, line) =>
    encodeBase64(bytes.subarray(line * bytesPerLine, (line + 1) * bytesPerLine)).replace(/=/g, ""),
  );
  const escaped = name.replace(/[^a-zA-Z\d-]/gu, (other) => `(${other.codePointAt(0)})`);
  return [
    `NARA BACKUP (VERSION ${backupVersion})`,
    "Keep this file private. Anyone who has it can use your nara.",
    "",
    `Name: ${escaped}`,
    `Soul: ${soul}`,
    `Check: ${checksumOf(`${name} ${soul}`)}`,
    "",
    "Data:",
    ...data,
    `Check: ${checksumOf(userData)}`,
    "",
  ].join("\n");
}
