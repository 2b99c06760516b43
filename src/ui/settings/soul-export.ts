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
  const noteSaved = (): void => flags.set("soul-reminder-closed", true);
  const read: SoulExport["read"] = async () => {
    const result = await answer.waitFor(client.ask("export-soul", {}));
    return result.ok ? result.value : undefined;
  };
  return {
    read,
    async copy() {
      const kept = await read();
      if (kept === undefined) return;
      try {
        await navigator.clipboard.writeText(kept.soul);
        noteSaved();
        answer.show(texts.copied);
      } catch {
        answer.show(texts.cannotCopy);
      }
    },
    async download() {
      const kept = await read();
      if (kept === undefined) return;
      downloadFile(soulFileName(kept.name), new Blob([`${kept.soul}\n`], { type: "text/plain" }));
      noteSaved();
      answer.show(texts.downloaded(soulFileName(kept.name)));
    },
  };
};
