/** Copies the soul to the clipboard or saves it as a file. */

import type { Catalogue } from "../../../locales/catalogue.ts";
import type { PageContext } from "../../app/page-context.ts";
import type { CommandAnswer } from "../../components/answer.tsx";
import { downloadFile } from "./download-file.ts";
import { soulFileName } from "./soul-file.ts";

export interface SoulExport {
  /** Undefined if the command was refused. The answer shows why. */
  read(): Promise<{ readonly soul: string; readonly name: string } | undefined>;
  copy(): Promise<void>;
  download(): Promise<void>;
}

export const createSoulExport = (
  texts: Catalogue["soul"],
  { client, flags }: Pick<PageContext, "client" | "flags">,
  answer: CommandAnswer,
): SoulExport => {
  const closeReminder = (): void => flags.set("soul-reminder-closed", true);
  const read: SoulExport["read"] = async () => {
    const result = await answer.waitFor(client.ask("export-soul", {}));
    return result.ok ? result.value : undefined;
  };
  return {
    read,
    async copy() {
      const exported = await read();
      if (exported === undefined) return;
      try {
        await navigator.clipboard.writeText(exported.soul);
        closeReminder();
        answer.show(texts.copied);
      } catch {
        answer.show(texts.cannotCopy);
      }
    },
    async download() {
      const exported = await read();
      if (exported === undefined) return;
      downloadFile(
        soulFileName(exported.name),
        new Blob([`${exported.soul}\n`], { type: "text/plain" }),
      );
      closeReminder();
      answer.show(texts.downloaded(soulFileName(exported.name)));
    },
  };
};
