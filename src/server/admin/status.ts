/** `nara-tab status` */
import { accept } from "../../nara/base/outcome.ts";
import { tables } from "../store/tables.ts";
import type { AdminCommand } from "./command.ts";

export const statusCommand: AdminCommand = {
  operands: [],
  help: "show the running servers, and how full each table is",
  async run(_, { store, print }) {
    for (const spec of Object.values(tables))
      print(`${spec.name} ${(await store.table(spec).list("")).length}`);
    return accept(undefined);
  },
};
