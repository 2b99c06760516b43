/**
 * The commands `nara-tab inspect`, `erase` and `sweep` (docs/how-to/administration.md).
 */

import { createInterface } from "node:readline";
import { Readable } from "node:stream";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { retry } from "../../nara/base/retry.ts";
import { fromUtf8 } from "../../nara/codec/utf8.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { quoted } from "../../relay/options/given-options.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { storedFormsOf, withoutNamePrefix } from "../access/block-target.ts";
import { limits } from "../base/limits.ts";
import { eraseNara, findOwnKeys } from "../erasure/erase.ts";
import { applyRule } from "../erasure/rules.ts";
import { sweepNow } from "../erasure/sweep.ts";
import {
  createErasedSet,
  type ErasureTarget,
  readErasureTime,
  tombstonesOf,
} from "../erasure/tombstones.ts";
import { ownerIn, type Reason } from "../store/name-row.ts";
import { openNameRows } from "../store/name-rows.ts";
import type { Store } from "../store/store.ts";
import { parseSouls } from "../store/stored-souls.ts";
import { type TableSpec, tables } from "../store/tables.ts";
import { type AdminCommand, formatDate, type ProcessDeps } from "./command.ts";
import { readPendingSouls } from "./export-import.ts";

export const inspectCommand: AdminCommand<ProcessDeps> = {
  async run({ operands: [operand = ""] }, deps) {
    const inspected = await inspect(deps, withoutNamePrefix(operand));
    return inspected.ok ? ok(undefined) : inspected;
  },
};

export const eraseCommand: AdminCommand<ProcessDeps> = {
  async run({ operands: [operand = ""], switches }, deps) {
    const name = withoutNamePrefix(operand);
    const erasable = await ensureNotResident(deps, name);
    if (!erasable.ok) return erasable;
    const nara = await inspect(deps, name);
    if (!nara.ok) return nara;
    const confirmed = switches.has("yes") ? ok(undefined) : await confirm(deps, name);
    if (!confirmed.ok) return confirmed;
    const result = await eraseNara(deps, nara.value);
    if (result === "full")
      return err(`the table ${tables.erasures.name} is full, so nothing was erased`);
    if (result === "failed")
      return err("the store has failed, so the erasure is incomplete. Run the command again");
    deps.print(`Erased ${name}.`);
    deps.print(
      deps.completeAdvice(
        "Mentions in others' entries are hidden. A running server removes them within a day, and `nara-tab sweep` does so now.",
      ),
    );
    return ok(undefined);
  },
};

/** Outlasts the commits of a running server, which also defer a scrub. */
const scrubBackoff = { firstMs: 10, maxMs: 100, maxRetries: 20 };

export const sweepCommand: AdminCommand<ProcessDeps> = {
  async run(_args, deps) {
    const swept = await sweepNow(deps);
    if (!swept.ok) return swept;
    const scrub = async () => (await deps.store.scrub()) === "scrubbed";
    if (!(await retry(scrub, { ...scrubBackoff, clock: deps.clock })))
      return err(
        "the mentions are deleted, but their bytes remain in the database's files. Stop other programs that read them, such as a backup tool, and run the command again",
      );
    deps.print("Removed all mentions of erased naras.");
    return swept;
  },
};

/**
 * Prints a summary of a nara's own entries, and returns its name and key. Returns an error if it
 * has none.
 */
const whileSigned = (): string => "its name while residents store its events";
const termTexts: Record<Reason, (date: string) => string> = {
  used: (date) => `its name until ${date}`,
  registered: (date) => `its name and data until ${date}`,
  signedInFirst: whileSigned,
  signedAtHome: whileSigned,
  housed: (date) => `its village until ${date}`,
  met: (date) => `its appearance and nickname until ${date}`,
  embedded: (date) => `its appearance for websites until ${date}`,
};

async function inspect(deps: ProcessDeps, name: string): Promise<Result<ErasureTarget>> {
  const { store, print } = deps;
  if (!isValidPeerName(name)) return err(`${quoted(name)} is not a valid nara name`);
  const stored = await openNameRows(deps).read(name);
  const nara = { name, publicKey: ownerIn(stored) };
  const usage = new Map<TableSpec, { label: string; entries: number; bytes: number }>();
  for await (const { spec, label, value } of readOwnEntries(store, nara)) {
    const { entries = 0, bytes = 0 } = usage.get(spec) ?? {};
    usage.set(spec, { label, entries: entries + 1, bytes: bytes + value.length });
  }
  const erasedAtMs = await readErasureTime(store, name);
  if (usage.size === 0 && nara.publicKey === undefined && erasedAtMs === undefined)
    return err(`nothing is stored under the name ${name}. Use its full name, not its nickname`);

  const terms = Object.entries(stored.untilMs).map(([reason, untilMs]) =>
    termTexts[reason as Reason](formatDate(untilMs)),
  );
  const facts = {
    name,
    key: nara.publicKey,
    village: stored.village,
    renewed: stored.renewalDueMs && formatDate(stored.renewalDueMs - limits.api.renewalMs),
    kept: [...new Set(terms)].join("; "),
    erased:
      erasedAtMs &&
      `${formatDate(erasedAtMs)}; its name is reserved until ${formatDate(erasedAtMs + tables.erasures.ttlMs)}`,
  };
  for (const [label, fact] of Object.entries(facts)) if (fact) print(`${label.padEnd(8)} ${fact}`);
  if (usage.size > 0) print(`\n${row("TABLE", "ENTRIES", "BYTES", "CONTENT")}`);
  for (const [spec, { entries, bytes, label }] of usage)
    print(row(spec.name, entries, bytes, label));
  return ok(nara);
}

/** Yields the entries that an erasure deletes immediately, and the nara's blocks. */
async function* readOwnEntries(store: Store, nara: ErasureTarget) {
  const naras = createErasedSet(new Set(tombstonesOf(nara)));
  for (const { spec, rule, own, key } of await findOwnKeys(store, nara)) {
    const value = await store.table(spec).get(key);
    if (value && applyRule(rule, key, value, naras) !== value)
      yield { spec, label: own.label, value };
  }
  for (const key of [storedFormsOf(nara.name), nara.publicKey ?? []].flat()) {
    const value = await store.table(tables.blocks).get(key);
    if (value) yield { spec: tables.blocks, label: "blocks (not erased)", value };
  }
}

/** Returns an error if the nara is a resident, or if unreadable souls leave that open. */
async function ensureNotResident(deps: ProcessDeps, name: string): Promise<Result<void>> {
  const table = deps.store.table(tables.souls);
  const { village } = await openNameRows(deps).read(name);
  // The assignments of an inactive village's residents expire, so a nara without one could be a
  // resident of any village.
  const villages = village === undefined ? await table.list("") : [firstVillage, village];
  const lists = [readPendingSouls(deps)];
  for (const key of new Set(villages.map(String))) {
    const text = fromUtf8((await table.get(key)) ?? new Uint8Array());
    if (text.includes(name)) lists.push(parseSouls(text));
  }
  for (const souls of lists) {
    if (!souls.ok) return err(`the residents' souls cannot be read: ${souls.error}`);
    if (souls.value.some((soul) => soul.name === name))
      return err(`${name} is a resident, and cannot be erased`);
  }
  return ok(undefined);
}

async function confirm({ stdin, printError }: ProcessDeps, name: string): Promise<Result<void>> {
  if (!stdin.isTTY) return err("nothing was erased. To confirm without a terminal, use `--yes`");
  printError(`\nThis cannot be undone. To erase ${name}, type its name:`);
  const input = Readable.from(stdin);
  const typed = await createInterface({ input })[Symbol.asyncIterator]().next();
  input.destroy();
  return typed.value?.trim() === name ? ok(undefined) : err("nothing was erased");
}

const row = (table: string, entries: string | number, bytes: string | number, content: string) =>
  `${table.padEnd(18)} ${String(entries).padStart(7)} ${String(bytes).padStart(9)}  ${content}`;
