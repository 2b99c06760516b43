/** All administration commands, in the order of `--help`. docs/how-to/administration.md describes them. */
import type { AdminCommand } from "./command.ts";
import { statusCommand } from "./status.ts";

export const adminCommands: Readonly<Record<string, AdminCommand>> = {
  status: statusCommand,
};
