/** `nara-tab inspect NAME` and `nara-tab erase NAME` (docs/how-to/administration.md). */
import { createInterface } from "node:readline";
import { Readable } from "node:stream";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { fromUtf8 } from "../../nara/codec/utf8.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { withoutNamePrefix } from "../entry/blocklist.ts";
import {
  type ErasureTarget,
  narasWith,
  readErasureTime,
  writeTombstones,
} from "../erasure/erasures.ts";
import { findEntries, type NaraSet, purge } from "../erasure/purge.ts";
import { quoted } from "../options/given-options.ts";
import { parseSouls, readProvenKey, readRegistration } from "../store/records.ts";
import { type TableId, tables } from "../store/store.ts";
import { type AdminCommand, dateOf, type ProcessDeps } from "./command.ts";
import { readPendingSouls } from "./export-import.ts";

export const inspectCommand: AdminCommand<ProcessDeps> = {
  operands: ["NAME"],
  isReadOnly: true,
  help: "show what the server stores about a nara, without its content",
  async run({ operands: [operand = ""] }, deps) {
    const inspected = await inspect(deps, withoutNamePrefix(operand));
    return inspected.ok ? accept(undefined) : inspected;
  },
};

export const eraseCommand: AdminCommand<ProcessDeps> = {
  operands: ["NAME"],
  switches: ["yes"],
  help: "erase a nara for good; --yes skips the confirmation",
  async run({ operands: [operand = ""], switches }, deps) {
    const name = withoutNamePrefix(operand);
    if (await isResident(deps, name)) return refuse(`${name} is a resident, and cannot be erased`);
    const nara = await inspect(deps, name);
    if (!nara.ok) return nara;
    const confirmed = switches.has("yes") ? accept(undefined) : await confirm(deps, name);
    if (!confirmed.ok) return confirmed;
    const written = await writeTombstones(deps, nara.value);
    if (written !== "stored") {
      const reason = written === "full" ? "is full" : "cannot be written";
      return refuse(`the table ${tables.erasures.name} ${reason}, so nothing was erased`);
    }
    // Running servers purge too, but there may be none, and the operator wants to know when it is done.
    const tombstones = new Set(await deps.store.table(tables.erasures).list(""));
    if (!(await purge(deps.store, narasWith(tombstones), deps)))
      return refuse("some entries could not be deleted; run the command again");
    deps.print(`Erased ${name}.`);
    return accept(undefined);
  },
};

/** Prints what is stored about the nara. Refuses if there is nothing. */
async function inspect(deps: ProcessDeps, name: string): Promise<Outcome<ErasureTarget>> {
  const { store, print } = deps;
  if (!isValidPeerName(name)) return refuse(`${quoted(name)} is not the name of a nara`);
  const nara = { name, publicKey: await readProvenKey(store, name) };
  const usage = new Map<TableId, { label: string; entries: number; bytes: number }>();
  for await (const { tableId, rule, value } of findEntries(store, setOf(nara), deps)) {
    const { entries = 0, bytes = 0 } = usage.get(tableId) ?? {};
    usage.set(tableId, { label: rule.label, entries: entries + 1, bytes: bytes + value.length });
  }
  const erasedAtMs = await readErasureTime(store, name);
  if (usage.size === 0 && erasedAtMs === undefined)
    return refuse(`nothing is stored about ${name}. Use its full name, not its nickname`);

  const registration = await readRegistration(store, name);
  const home = await store.table(tables.homes).get(name);
  const facts = {
    name,
    key: nara.publicKey,
    village: home ? fromUtf8(home) : registration?.village,
    renewed: registration && dateOf(registration.renewedAtMs),
    erased:
      erasedAtMs &&
      `${dateOf(erasedAtMs)}; its name is reserved until ${dateOf(erasedAtMs + tables.erasures.keptMs)}`,
  };
  for (const [label, fact] of Object.entries(facts)) if (fact) print(`${label.padEnd(8)} ${fact}`);
  if (usage.size > 0) print(`\n${row("TABLE", "ENTRIES", "BYTES", "CONTENT")}`);
  for (const [tableId, { entries, bytes, label }] of usage)
    print(row(tables[tableId].name, entries, bytes, label));
  return accept(nara);
}

async function isResident(deps: ProcessDeps, name: string): Promise<boolean> {
  const lists = [await readPendingSouls(deps)];
  for await (const { value } of deps.store.table(tables.souls).scan())
    lists.push(parseSouls(fromUtf8(value)));
  return lists.some((souls) => souls.ok && souls.value.some((soul) => soul.name === name));
}

async function confirm({ stdin, printError }: ProcessDeps, name: string): Promise<Outcome<void>> {
  if (!stdin.isTTY) return refuse("nothing was erased. Add --yes to confirm without a terminal");
  printError(`\nThis cannot be undone. To erase ${name}, type its name:`);
  const input = Readable.from(stdin);
  const typed = await createInterface({ input })[Symbol.asyncIterator]().next();
  input.destroy();
  return typed.value?.trim() === name ? accept(undefined) : refuse("nothing was erased");
}

const setOf = (nara: ErasureTarget): NaraSet => ({
  hasName: (name) => name === nara.name,
  hasKey: (publicKey) => publicKey === nara.publicKey,
});

const row = (table: string, entries: string | number, bytes: string | number, content: string) =>
  `${table.padEnd(18)} ${String(entries).padStart(7)} ${String(bytes).padStart(9)}  ${content}`;
