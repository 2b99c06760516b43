/**
 * Writes and reads backup files. Also lists the naras that the user has replaced in this browser,
 * for example by restoring a backup.
 *
 * The first line of a backup file contains the soul, and the second line contains the user data.
 * The nara's name is in the file name.
 */

import { createResource, type Resource } from "solid-js";
import type { CommandResults } from "../../../worker/protocol.ts";
import { downloadFile } from "../../base/downloads.ts";
import type { NaraClient } from "../../base/nara-client.ts";
import type { PageContext } from "../../base/page-context.ts";
import type { CommandFeedback } from "../../components/feedback.tsx";

export async function saveBackup(page: PageContext, feedback: CommandFeedback): Promise<void> {
  const exported = await feedback.waitFor(page.client.request("exportSoul", []));
  if (!exported.ok) return;
  // If the user data cannot be exported, for example because the nara is not running, the soul is
  // saved alone.
  const userData = await page.client.request("exportUserData", []);
  const lines = [exported.value.soul, ...(userData.ok ? [userData.value] : [])];
  const file = soulFileName(exported.value.name);
  downloadFile(file, new Blob([`${lines.join("\n")}\n`], { type: "text/plain" }));
  const { downloaded, onlySoul } = page.catalogue.backup;
  feedback.show(userData.ok ? downloaded(file) : `${downloaded(file)} ${onlySoul}`);
}

/** The size limit for a backup file, which is enough for tens of thousands of long letters. */
export const maxSoulFileBytes = 64 * 2 ** 20;

export const soulFileName = (name: string): string => `${name}.soul.txt`;

export interface BackupFile {
  readonly soul: string;
  /**
   * The initial text of the form's name field. If it stays empty, the name is generated from the
   * soul.
   */
  readonly name: string;
  readonly userData?: string | undefined;
}

export const readSoulFile = (fileName: string, text: string): BackupFile => ({
  soul: text.trim().split(/\s/, 1)[0] ?? "",
  userData: text.trim().replace(/^\S*\s*/, "") || undefined,
  // Browsers append " (1)" to the name of a file that is downloaded again.
  name: /^([a-z0-9][a-z0-9-]{0,62})\.soul(?: ?\(\d+\))?\.txt$/.exec(fileName)?.[1] ?? "",
});

/**
 * Fetches the replaced naras that can still be restored in this browser, newest first. A nara
 * expires one day after it was replaced, unless it is pinned.
 */
export const fetchReplacedNaras = (
  client: NaraClient,
): Resource<CommandResults["listReplacedNaras"]> => {
  const [replaced] = createResource(async () => {
    const result = await client.request("listReplacedNaras", []);
    return result.ok ? result.value : [];
  });
  return replaced;
};
