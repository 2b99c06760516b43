/** All administration commands, in the order of `--help`. docs/how-to/administration.md describes them. */

import { blockCommand, unblockCommand } from "./blocks.ts";
import type { AdminCommand, ProcessDeps } from "./command.ts";
import { eraseCommand, inspectCommand } from "./erasure-commands.ts";
import { exportCommand } from "./export.ts";
import { importCommand } from "./import.ts";
import { reportsCommand } from "./reports.ts";
import { statusCommand } from "./status.ts";

export const adminCommands: Readonly<Record<string, AdminCommand<ProcessDeps>>> = {
  status: statusCommand,
  reports: reportsCommand,
  block: blockCommand,
  unblock: unblockCommand,
  inspect: inspectCommand,
  erase: eraseCommand,
  export: exportCommand,
  import: importCommand,
};
