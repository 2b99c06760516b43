/** Saves a backup file. */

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
  const { name, text, hasUserData } = exported.value;
  const file = `${name}.soul.txt`;
  downloadFile(file, new Blob([text], { type: "text/plain" }));
  const { downloaded, onlySoul } = page.catalogue.backup;
  feedback.show(hasUserData ? downloaded(file) : `${downloaded(file)} ${onlySoul}`);
}
