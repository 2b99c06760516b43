/**
 * The commands `nara-tab inspect NAME` and `nara-tab erase NAME` (docs/how-to/administration.md).
 */
import { createInterface } from "node:readline";
import { Readable } from "node:stream";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { fromUtf8 } from "../../nara/codec/utf8.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { withoutNamePrefix } from "../entry/blocklist.ts";
import {
  createErasedSet,
  type ErasureTarget,
  readErasureTime,
  writeTombstones,
} from "../erasure/erasures.ts";
import { findEntries, type NaraSet, purge } from "../erasure/purge.ts";
import { quoted } from "../options/given-options.ts";
import { parseSouls, readProvenKey, readRegistration } from "../store/records.ts";
import { type TableId, tables } from "../store/store.ts";
import { type AdminCommand, formatDate, type ProcessDeps } from "./command.ts";
import { readPendingSouls } from "./export-import.ts";

export const inspectCommand: AdminCommand<ProcessDeps> = {
  operands: ["NAME"],
  help: "summarise the stored data of a nara, without showing its content",
  async run({ operands: [operand = ""] }, deps) {
    const inspected = await inspect(deps, withoutNamePrefix(operand));
    return inspected.ok ? ok(undefined) : inspected;
  },
};

export const eraseCommand: AdminCommand<ProcessDeps> = {
  operands: ["NAME"],
  switches: ["yes"],
  help: "permanently delete a nara's data; --yes skips the confirmation",
  async run({ operands: [operand = ""], switches }, deps) {
    const name = withoutNamePrefix(operand);
    if (await isResident(deps, name)) return err(`${name} is a resident, and cannot be erased`);
    const nara = await inspect(deps, name);
    if (!nara.ok) return nara;
    const confirmed = switches.has("yes") ? ok(undefined) : await confirm(deps, name);
    if (!confirmed.ok) return confirmed;
    const written = await writeTombstones(deps, nara.value);
    if (written !== "stored") {
      const reason = written === "full" ? "is full" : "cannot be written";
      return err(`the table ${tables.erasures.name} ${reason}, so nothing was erased`);
    }
    // Running servers purge the data when they see the tombstones. Purge it here too, because no
    // server may be running, and because the data must be gone when the command ends.
    const tombstones = new Set(await deps.store.table(tables.erasures).list(""));
    if (!(await purge(deps.store, createErasedSet(tombstones), deps)))
      return err("some entries could not be deleted; run the command again");
    deps.print(`Erased ${name}.`);
    return ok(undefined);
  },
};

/**
 * Prints a summary of what is stored about a nara, and returns its name and key. Returns an error
 * if nothing is stored.
 */
async function inspect(deps: ProcessDeps, name: string): Promise<Result<ErasureTarget>> {
  const { store, print } = deps;
  if (!isValidPeerName(name)) return err(`${quoted(name)} is not a valid nara name`);
  const nara = { name, publicKey: await readProvenKey(store, name) };
  const usage = new Map<TableId, { label: string; entries: number; bytes: number }>();
  for await (const { tableId, rule, value } of findEntries(store, toNaraSet(nara), deps)) {
    const { entries = 0, bytes = 0 } = usage.get(tableId) ?? {};
    usage.set(tableId, { label: rule.label, entries: entries + 1, bytes: bytes + value.length });
  }
  const erasedAtMs = await readErasureTime(store, name);
  if (usage.size === 0 && erasedAtMs === undefined)
    return err(`nothing is stored about ${name}. Use its full name, not its nickname`);

  const registration = await readRegistration(store, name);
  const assignment = await store.table(tables.homes).get(name);
  const facts = {
    name,
    key: nara.publicKey,
    village: assignment ? fromUtf8(assignment) : registration?.village,
    renewed: registration && formatDate(registration.renewedAtMs),
    erased:
      erasedAtMs &&
      `${formatDate(erasedAtMs)}; its name is reserved until ${formatDate(erasedAtMs + tables.erasures.ttlMs)}`,
  };
  for (const [label, fact] of Object.entries(facts)) if (fact) print(`${label.padEnd(8)} ${fact}`);
  if (usage.size > 0) print(`\n${row("TABLE", "ENTRIES", "BYTES", "CONTENT")}`);
  for (const [tableId, { entries, bytes, label }] of usage)
    print(row(tables[tableId].name, entries, bytes, label));
  return ok(nara);
}

async function isResident(deps: ProcessDeps, name: string): Promise<boolean> {
  const lists = [readPendingSouls(deps)];
  for await (const { value } of deps.store.table(tables.souls).scan())
    lists.push(parseSouls(fromUtf8(value)));
  return lists.some((souls) => souls.ok && souls.value.some((soul) => soul.name === name));
}

async function confirm({ stdin, printError }: ProcessDeps, name: string): Promise<Result<void>> {
  if (!stdin.isTTY) return err("nothing was erased. Add --yes to confirm without a terminal");
  printError(`\nThis cannot be undone. To erase ${name}, type its name:`);
  const input = Readable.from(stdin);
  const typed = await createInterface({ input })[Symbol.asyncIterator]().next();
  input.destroy();
  return typed.value?.trim() === name ? ok(undefined) : err("nothing was erased");
}

const toNaraSet = (nara: ErasureTarget): NaraSet => ({
  hasName: (name) => name === nara.name,
  hasKey: (publicKey) => publicKey === nara.publicKey,
});

const row = (table: string, entries: string | number, bytes: string | number, content: string) =>
  `${table.padEnd(18)} ${String(entries).padStart(7)} ${String(bytes).padStart(9)}  ${content}`;
