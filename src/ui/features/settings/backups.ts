/**
 * Backup files, and the naras that this browser has replaced.
 *
 * The first line of a backup is the soul, and the second has the user data. The name of the nara is in the
 * file name.
 */

import { createResource, type Resource } from "solid-js";
import type { CommandResults } from "../../../worker/protocol.ts";
import { downloadFile } from "../../base/downloads.ts";
import type { NaraClient } from "../../base/nara-client.ts";
import type { PageContext } from "../../base/page-context.ts";
import type { CommandAnswer } from "../../components/answer.tsx";

export async function saveBackup(page: PageContext, answer: CommandAnswer): Promise<void> {
  const exported = await answer.waitFor(page.client.ask("exportSoul", []));
  if (!exported.ok) return;
  // A nara that cannot run still has its soul saved.
  const userData = await page.client.ask("exportUserData", []);
  const lines = [exported.value.soul, ...(userData.ok ? [userData.value] : [])];
  const file = soulFileName(exported.value.name);
  downloadFile(file, new Blob([`${lines.join("\n")}\n`], { type: "text/plain" }));
  const { downloaded, onlySoul } = page.catalogue.backup;
  answer.show(userData.ok ? downloaded(file) : `${downloaded(file)} ${onlySoul}`);
}

/** Tens of thousands of long letters fit. */
export const largestSoulFileBytes = 64 * 2 ** 20;

export const soulFileName = (name: string): string => `${name}.soul.txt`;

export interface BackupFile {
  readonly soul: string;
  /** "" stands for the name that the soul generates. */
  readonly name: string;
  readonly userData?: string | undefined;
}

export const readSoulFile = (fileName: string, text: string): BackupFile => ({
  soul: text.trim().split(/\s/, 1)[0] ?? "",
  userData: text.trim().replace(/^\S*\s*/, "") || undefined,
  // Browsers add " (1)" to a second download.
  name: /^([a-z0-9][a-z0-9-]{0,62})\.soul(?: ?\(\d+\))?\.txt$/.exec(fileName)?.[1] ?? "",
});

/** The naras that were replaced in the last day, the newest one first. */
export const fetchReplacedNaras = (
  client: NaraClient,
): Resource<CommandResults["listReplacedNaras"]> => {
  const [replaced] = createResource(async () => {
    const answer = await client.ask("listReplacedNaras", []);
    return answer.ok ? answer.value : [];
  });
  return replaced;
};
