/** Downloads the soul of the present nara as a file. */
import type { PageContext } from "../../base/page-context.ts";
import type { CommandAnswer } from "../../components/answer.tsx";
import { downloadFile } from "../../components/download-file.ts";
import { soulFileName } from "./soul-file.ts";

export async function saveBackup(page: PageContext, answer: CommandAnswer): Promise<void> {
  const exported = await answer.waitFor(page.client.ask("export-soul", {}));
  if (!exported.ok) return;
  const file = soulFileName(exported.value.name);
  downloadFile(file, new Blob([`${exported.value.soul}\n`], { type: "text/plain" }));
  page.flags.set("soul-reminder-closed", true);
  answer.show(page.catalogue.backup.downloaded(file));
}
