/**
 * The catalogue of all tables. A row in `limits.store` adds one, and export, erasure and metrics find it here.
 * The name of a table is its id in kebab case. It is part of the stored format, so renaming needs a migration.
 */
import { limits } from "../base/limits.ts";
import type { TableSpec } from "./store.ts";

export type TableId = keyof typeof limits.store;

export const tables = Object.fromEntries(
  Object.entries(limits.store).map(([id, capacity]): [string, TableSpec] => [
    id,
    { name: id.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`), ...capacity },
  ]),
) as Readonly<Record<TableId, TableSpec>>;
