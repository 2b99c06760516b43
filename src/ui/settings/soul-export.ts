/** Copies the soul to the clipboard or saves it as a file. */
import type { CommandAnswer } from "../answer.tsx";
import type { PageContext } from "../page-context.ts";
import type { soulTexts } from "../texts/en/soul.ts";
import { downloadFile } from "./download-file.ts";
import { soulFileName } from "./soul-file.ts";

export interface SoulExport {
  /** Undefined if the command was refused. The answer shows why. */
  read(): Promise<{ readonly soul: string; readonly name: string } | undefined>;
  copy(): Promise<void>;
  download(): Promise<void>;
}

export const createSoulExport = (
  texts: typeof soulTexts,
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
