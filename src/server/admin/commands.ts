/** All administration commands, in the order of `--help`. docs/how-to/administration.md describes them. */
import type { AdminCommand, ProcessDeps } from "./command.ts";
import { eraseCommand, inspectCommand } from "./erasure-commands.ts";
import { exportCommand } from "./export.ts";
import { importCommand } from "./import.ts";
import { statusCommand } from "./status.ts";

export const adminCommands: Readonly<Record<string, AdminCommand<ProcessDeps>>> = {
  status: statusCommand,
  inspect: inspectCommand,
  erase: eraseCommand,
  export: exportCommand,
  import: importCommand,
};
