/**
 * Writes and reads backup files.
 *
 * The first line of a backup file contains the soul, and the second line contains the user data.
 * The nara's name is in the file name.
 */

import { downloadFile } from "../browser/downloads.ts";
import type { PageContext } from "../context/page-context.ts";
import type { CommandFeedback } from "./feedback.tsx";

/**
 * Downloads a backup. If the user data cannot be read, saves the soul alone and says so.
 * @param replacedId selects a replaced nara instead of the current one
 */
export async function saveBackup(
  page: PageContext,
  feedback: CommandFeedback,
  replacedId?: string,
): Promise<void> {
  const exported = await feedback.request("exportBackup", [replacedId]);
  if (!exported.ok) return;
  const { soul, name, userData } = exported.value;
  const lines = [soul, ...(userData.ok ? [userData.value] : [])];
  const file = soulFileName(name);
  downloadFile(file, new Blob([`${lines.join("\n")}\n`], { type: "text/plain" }));
  const { downloaded, onlySoul } = page.catalogue.backup;
  feedback.show(userData.ok ? downloaded(file) : `${downloaded(file)} ${onlySoul}`);
}

/** The size limit for a backup file, which is enough for tens of thousands of long letters. */
export const maxSoulFileBytes = 64 * 2 ** 20;

export const soulFileName = (name: string): string => `${name}.soul.txt`;

export interface BackupFile {
  readonly soul: string;
  /** If empty, the name is generated from the soul. */
  readonly name: string;
  readonly userData?: string | undefined;
}

export const readSoulFile = (fileName: string, text: string): BackupFile => ({
  soul: text.trim().split(/\s/, 1)[0] ?? "",
  userData: text.trim().replace(/^\S*\s*/, "") || undefined,
  // Browsers append " (1)" to the name of a file that is downloaded again.
  name: /^([a-z0-9][a-z0-9-]{0,62})\.soul(?: ?\(\d+\))?\.txt$/.exec(fileName)?.[1] ?? "",
});
