/** The command `nara-tab repair` (docs/how-to/hosting.md). */
import { err, ok } from "../../nara/base/result.ts";
import { discardDatabase, type Repair, repairDatabase } from "../store/data-folder.ts";
import { StoreError } from "../store/store.ts";
import type { AdminCommand, ProcessDeps } from "./command.ts";

export const repairCommand: AdminCommand<ProcessDeps> = {
  replacesData: true,
  async prepareFolder(folder, { clock, print, showProgress, completeAdvice }, switches) {
    if (switches.has("discard")) {
      const file = await discardDatabase({ folder, clock });
      return print(
        completeAdvice(
          `The database is now empty, and the old one is kept as ${file}. Restore a backup with \`nara-tab import FILE --replace\`.`,
        ),
      );
    }
    const repair = await repairDatabase({ folder, clock }, (saved) =>
      showProgress(`Reading the database (entries so far: ${saved})`),
    );
    if (repair === undefined) return print("The database is intact. Nothing was changed.");
    for (const line of describeRepair(repair)) print(line);
    if (repair.areLossesKnown && repair.losses.length === 0) return print("Nothing was lost.");
    throw new StoreError(
      "the database is usable again, but entries were lost. To return to a backup instead, run `nara-tab import FILE --replace`",
    );
  },
  run: async (_args, { options }) =>
    options.nats.length > 0
      ? err(
          "repair works only on a data folder. In NATS, restore a backup with `nara-tab import FILE --replace`",
        )
      : ok(undefined),
};

function* describeRepair({ saved, losses, areLossesKnown, damagedFile, lossFile }: Repair) {
  yield `Rebuilt the database with ${saved} intact entries.`;
  if (saved === 0)
    yield "The database is now empty. Restore a backup before you make the next one.";
  for (const { tableName, entries } of losses) yield `Lost from the table ${tableName}: ${entries}`;
  if (losses.length > 0) yield `The lost keys that are still readable are listed in ${lossFile}.`;
  if (!areLossesKnown) yield "An unknown number of other entries is lost.";
  yield `The damaged database is kept as ${damagedFile}. Erasure does not reach it, so delete it when you no longer need it.`;
}
