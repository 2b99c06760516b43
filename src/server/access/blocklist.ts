/**
 * The nara names, public keys and IP addresses that the operator has blocked
 * (docs/reference/server.md, Blocklist). The list is the union of the table `blocks`, which a
 * cluster shares, and this server's blocklist file.
 */

import { unwatchFile, watchFile } from "node:fs";
import pLimit from "p-limit";
import * as v from "valibot";
import { createListeners } from "../../nara/base/listeners.ts";
import type { Log } from "../../nara/base/ports.ts";
import { keySchema } from "../../nara/base/schemas.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import type { Blocklist } from "../../relay/admission/blocklist.ts";
import {
  type IpRange,
  isInRanges,
  parseIpRange,
  parseIpRanges,
} from "../../relay/base/network-address.ts";
import { readTextFile } from "../../relay/base/text-file.ts";
import { blockedReason } from "../../shared/server-contract.ts";
import type { Bus } from "../cluster/bus.ts";
import { ignoreStoreError } from "../store/failures.ts";
import type { Store } from "../store/store.ts";
import { tables } from "../store/tables.ts";

/** An empty message on this subject makes all servers reload the table. */
export const blocksChangedSubject = "blocks changed";
/** Bus messages can be lost, so the table is also polled. */
const pollIntervalMs = 60_000;

/**
 * Marks an entry as a name, because a nara's name can look like an IPv4 address or a command-line
 * option.
 */
const namePrefix = "name:";

export const withoutNamePrefix = (text: string): string =>
  text.startsWith(namePrefix) ? text.slice(namePrefix.length) : text;

/** Formats a name for commands and lists, with the `name:` prefix only if it would be ambiguous. */
export const formatName = (name: string): string =>
  name.startsWith("-") || parseIpRange(name) !== undefined ? namePrefix + name : name;

/** Returns the type of a blocklist entry, or undefined if the entry is invalid. */
export function classifyBlock(text: string): "address" | "key" | "name" | undefined {
  if (parseIpRange(text) !== undefined) return "address";
  if (v.is(keySchema, text)) return "key";
  return isValidPeerName(withoutNamePrefix(text)) ? "name" : undefined;
}

/**
 * Loads the blocklist, and watches the table and the file for changes.
 * @param options.blocklist the path of the file, which need not exist
 */
export async function openBlocklist(
  { store, bus, log }: { readonly store: Store; readonly bus: Bus; readonly log: Log },
  options: { readonly blocklist: string | undefined; readonly contact: string | undefined },
): Promise<Blocklist & { stop(): void }> {
  const changes = createListeners<void>();
  const warn = (text: string): void => log({ level: "warn", service: "blocklist", text });
  const lists: Record<"table" | "file", readonly string[]> = { table: [], file: [] };
  let naras = new Set<string>();
  let ranges: readonly IpRange[] = [];

  const update = (origin: keyof typeof lists, entries: readonly string[]): void => {
    if (entries.join() === lists[origin].join()) return;
    lists[origin] = entries;
    const all = [...lists.table, ...lists.file];
    naras = new Set(
      all.filter((entry) => classifyBlock(entry) !== "address").map(withoutNamePrefix),
    );
    ranges = parseIpRanges(...all);
    warn(`blocked names and keys: ${naras.size}, blocked networks: ${ranges.length}`);
    changes.notify();
  };

  const table = store.table(tables.blocks);
  const mutex = pLimit(1);
  /** Loads are serialised, so that an older list cannot replace a newer one. */
  const loadTable = () => mutex(async () => update("table", [...(await table.list(""))].sort()));
  /** After a failure, the previous list stays in effect until the next poll. */
  const reload = () => void loadTable().catch(ignoreStoreError);
  const subscription = bus.subscribe(blocksChangedSubject, reload);
  await subscription.ready;
  await loadTable();
  const polling = setInterval(() => store.outage() === undefined && reload(), pollIntervalMs);

  const file = options.blocklist;
  const loadFile = (): void => {
    const entries = file === undefined ? undefined : readBlocklistFile(file, warn);
    if (entries !== undefined) update("file", entries);
  };
  loadFile();
  if (file !== undefined) watchFile(file, { interval: 1000 }, loadFile);

  return {
    hasNara: (...namesOrKeys: readonly string[]) =>
      namesOrKeys.some((nameOrKey) => naras.has(nameOrKey)),
    hasAddress: (address: string) => isInRanges(address, ranges),
    reason: blockedReason(options.contact),
    onChange: changes.add,
    stop() {
      subscription.cancel();
      clearInterval(polling);
      if (file !== undefined) unwatchFile(file, loadFile);
    },
  };
}

/** Returns the valid entries of a blocklist file, or undefined if it exists but cannot be read. */
export function readBlocklistFile(
  file: string,
  warn: (text: string) => void,
): string[] | undefined {
  const text = readTextFile(file, "");
  if (!text.ok)
    return void warn(`${file} ${text.error}, so the previous blocklist remains in effect`);
  return text.value.split("\n").flatMap((line, index) => {
    const entry = line.replace(/#.*/, "").trim();
    if (classifyBlock(entry) !== undefined) return entry;
    if (entry !== "")
      warn(`${file}, line ${index + 1}: not a name, public key, IP address or CIDR`);
    return [];
  });
}
