/**
 * The names, keys and addresses that the operator has blocked (docs/reference/server.md, Blocklist). They are
 * the keys of the table `blocks`, which all servers of a cluster share, and the lines of this server's file.
 */

import { unwatchFile, watchFile } from "node:fs";
import pLimit from "p-limit";
import * as v from "valibot";
import { createListeners } from "../../nara/base/listeners.ts";
import type { Log } from "../../nara/base/ports.ts";
import { keySchema } from "../../nara/base/schemas.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { blockedReason } from "../../shared/server-contract.ts";
import { readTextFile } from "../base/file-system.ts";
import { type IpRange, ipRangesOf, isInRanges, readIpRange } from "../base/network-address.ts";
import type { Bus } from "../cluster/bus.ts";
import { type Store, tables } from "../store/store.ts";

export type Blocklist = Awaited<ReturnType<typeof openBlocklist>>;

/** An empty message on this subject makes all servers reload the table. */
export const blocksChangedSubject = "blocks changed";
/** The bus delivers at most once, so the table is also polled. */
const pollIntervalMs = 60_000;

/** Marks a name explicitly, because a nara can have one that looks like an IPv4 address or an option. */
const namePrefix = "name:";

export const withoutNamePrefix = (text: string): string =>
  text.startsWith(namePrefix) ? text.slice(namePrefix.length) : text;

/** The name as commands and lists need it: with the prefix only if it could be mistaken. */
export const formatName = (name: string): string =>
  name.startsWith("-") || readIpRange(name) !== undefined ? namePrefix + name : name;

/** Returns undefined if the text cannot be blocked. */
export function classifyBlock(text: string): "address" | "key" | "name" | undefined {
  if (readIpRange(text) !== undefined) return "address";
  if (v.is(keySchema, text)) return "key";
  return isValidPeerName(withoutNamePrefix(text)) ? "name" : undefined;
}

/** @param options.blocklist the file, which need not exist */
export async function openBlocklist(
  { store, bus, log }: { readonly store: Store; readonly bus: Bus; readonly log: Log },
  options: { readonly blocklist: string | undefined; readonly contact: string | undefined },
) {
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
    ranges = ipRangesOf(...all);
    warn(`blocked names and keys: ${naras.size}, blocked networks: ${ranges.length}`);
    changes.notify();
  };

  const table = store.table(tables.blocks);
  const mutex = pLimit(1);
  /** Loads are serialised, so that an older list cannot replace a newer one. */
  const loadTable = () => mutex(async () => update("table", [...(await table.list(""))].sort()));
  const subscription = bus.subscribe(blocksChangedSubject, () => void loadTable());
  const polling = setInterval(() => store.trouble() === "" && loadTable(), pollIntervalMs);
  await subscription.ready;
  await loadTable();

  const file = options.blocklist;
  const loadFile = (): void => {
    const entries = file === undefined ? undefined : readBlocklistFile(file, warn);
    if (entries !== undefined) update("file", entries);
  };
  loadFile();
  if (file !== undefined) watchFile(file, { interval: 1000 }, loadFile);

  return {
    /** @param namesOrKeys keys in base64 */
    hasNara: (...namesOrKeys: readonly string[]) =>
      namesOrKeys.some((nameOrKey) => naras.has(nameOrKey)),
    hasAddress: (address: string) => isInRanges(address, ranges),
    /** What blocked users are told. */
    reason: blockedReason(options.contact),
    onChange: changes.add,
    stop() {
      subscription.cancel();
      clearInterval(polling);
      if (file !== undefined) unwatchFile(file, loadFile);
    },
  };
}

/** Returns undefined if the file exists but cannot be read. */
export function readBlocklistFile(
  file: string,
  warn: (text: string) => void,
): string[] | undefined {
  const text = readTextFile(file, "");
  if (!text.ok) return void warn(`${file} ${text.refusal}, so the last list stays`);
  return text.value.split("\n").flatMap((line, index) => {
    const entry = line.replace(/#.*/, "").trim();
    if (classifyBlock(entry) !== undefined) return entry;
    if (entry !== "") warn(`${file}, line ${index + 1}: no name, key, address or CIDR`);
    return [];
  });
}
