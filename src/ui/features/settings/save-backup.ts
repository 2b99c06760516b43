/** Downloads the present nara as a file: its soul and all user data. */
import type { PageContext } from "../../base/page-context.ts";
import type { CommandAnswer } from "../../components/answer.tsx";
import { downloadFile } from "../../components/download-file.ts";
import { soulFileName } from "./soul-file.ts";

export async function saveBackup(page: PageContext, answer: CommandAnswer): Promise<void> {
  const exported = await answer.waitFor(page.client.ask("export-soul", {}));
  if (!exported.ok) return;
  // A nara that cannot run still has its soul saved.
  const userData = await page.client.ask("exportUserData", []);
  const lines = [exported.value.soul, ...(userData.ok ? [userData.value] : [])];
  const file = soulFileName(exported.value.name);
  downloadFile(file, new Blob([`${lines.join("\n")}\n`], { type: "text/plain" }));
  const { downloaded, onlySoul } = page.catalogue.backup;
  answer.show(userData.ok ? downloaded(file) : `${downloaded(file)} ${onlySoul}`);
}
