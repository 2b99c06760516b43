/**
 * The nara names, public keys and IP addresses that the operator has blocked
 * (docs/reference/server.md, Blocklist). The list is the union of the table `blocks`, which a
 * cluster shares, and this server's blocklist file.
 */

import { stat } from "node:fs/promises";
import pLimit from "p-limit";
import { createListeners } from "../../nara/base/listeners.ts";
import type { Clock, Log } from "../../nara/base/ports.ts";
import { ok, type Result } from "../../nara/base/result.ts";
import type { Blocklist } from "../../relay/admission/blocklist.ts";
import { type IpRange, isInRanges, parseIpRanges } from "../../relay/base/network-address.ts";
import { blockedReason } from "../../shared/server-contract.ts";
import type { Bus } from "../cluster/bus.ts";
import { ignoreStoreError } from "../store/failures.ts";
import { openNameRows } from "../store/name-rows.ts";
import type { Store } from "../store/store.ts";
import { tables } from "../store/tables.ts";
import { classifyTarget, withoutNamePrefix } from "./block-target.ts";
import {
  abridge,
  type BlocklistFile,
  type FileOptions,
  readBlocklistFile,
} from "./blocklist-file.ts";

/** An empty message on this subject makes all servers reload the table. */
export const blocksChangedSubject = "blocks changed";
/** Bus messages can be lost, so the table is also polled. */
const pollIntervalMs = 60_000;

export const unknownNameNotice = "The server does not know this name. Check the spelling.";

export interface ServerBlocklist extends Blocklist {
  /** Returns the blocked names and public keys. */
  naras(): ReadonlySet<string>;
  stop(): void;
}

interface BlocklistDeps {
  readonly store: Store;
  readonly bus: Bus;
  readonly clock: Pick<Clock, "nowNs">;
  readonly log: Log;
}

/**
 * Loads the blocklist, and watches the table and the file for changes. If the file becomes unreadable
 * or gets an invalid line, no block is lifted until it is valid again.
 *
 * @param initial the result of `requireBlocklistFile`
 */
export async function openBlocklist(
  { store, bus, clock, log }: BlocklistDeps,
  options: FileOptions & { readonly contact: string | undefined },
  initial: BlocklistFile,
): Promise<ServerBlocklist> {
  const warn = (text: string): void => log({ level: "warn", service: "blocklist", text });
  const changes = createListeners<void>();
  const lists: Record<"table" | "file", readonly string[]> = { table: [], file: [] };
  let naras = new Set<string>();
  let ranges: readonly IpRange[] = [];

  const update = (origin: keyof typeof lists, entries: readonly string[]): void => {
    if (entries.join() === lists[origin].join()) return;
    lists[origin] = entries;
    const all = [...lists.table, ...lists.file];
    naras = new Set(
      all.filter((entry) => classifyTarget(entry) !== "address").map(withoutNamePrefix),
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

  const file = options.blocklist;
  let isStopped = false;
  /** A mistyped name is still a valid one, so the only sign of a typo is that nobody has it. */
  const reportUnknownNames = async (targets: readonly (readonly [string, number])[]) => {
    const rows = openNameRows({ store, clock });
    const notices: string[] = [];
    for (const [target, line] of targets) {
      if (isStopped) return;
      if (classifyTarget(target) !== "name") continue;
      const name = withoutNamePrefix(target);
      if ((await rows.read(name)).key === undefined)
        notices.push(`blocklist ${file}, line ${line}: blocked ${target}. ${unknownNameNotice}`);
    }
    for (const notice of abridge(notices, file)) warn(notice);
  };

  let lastErrors: readonly string[] = [];
  let lastNotices: readonly string[] = [];
  const applyFile = (read: Result<BlocklistFile>): void => {
    const { targets, errors, notices }: BlocklistFile = read.ok
      ? read.value
      : { targets: new Map(), errors: [read.error], notices: [] };
    for (const text of errors.filter((text) => !lastErrors.includes(text)))
      warn(`${text}. Until this is fixed, no block is lifted, and the server cannot restart`);
    for (const text of notices.filter((text) => !lastNotices.includes(text))) warn(text);
    [lastErrors, lastNotices] = [errors, notices];
    const before = new Set(lists.file);
    update("file", [...new Set([...(errors.length > 0 ? before : []), ...targets.keys()])]);
    reportUnknownNames([...targets].filter(([target]) => !before.has(target))).catch(
      ignoreStoreError,
    );
  };
  applyFile(ok(initial));
  const loadFile = (): void => applyFile(readBlocklistFile(options));
  const stopWatching = file === undefined ? undefined : watch(file, loadFile);
  const polling = setInterval(() => {
    if (store.outage() === undefined) reload();
    // A read can fail for a reason that ends without a change to the file.
    if (lastErrors.length > 0) loadFile();
  }, pollIntervalMs);

  return {
    hasNara: (...namesOrKeys: readonly string[]) =>
      namesOrKeys.some((nameOrKey) => naras.has(nameOrKey)),
    naras: () => naras,
    hasAddress: (address: string) => isInRanges(address, ranges),
    reason: blockedReason(options.contact),
    onChange: changes.add,
    stop() {
      subscription.cancel();
      clearInterval(polling);
      stopWatching?.();
      isStopped = true;
    },
  };
}

/**
 * Calls `onChange` after a second, and then whenever the file has changed. `watchFile` would miss a
 * change before its first reading, which it takes in the background. Returns a function that stops.
 */
function watch(file: string, onChange: () => void): () => void {
  let seen: string | undefined;
  let isStopped = false;
  const timer = setTimeout(async () => {
    const version = await stat(file).then(
      ({ ino, size, mtimeMs, ctimeMs }) => [ino, size, mtimeMs, ctimeMs].join(),
      () => "missing",
    );
    if (isStopped) return;
    if (version !== seen) onChange();
    seen = version;
    timer.refresh();
  }, 1000);
  return () => {
    isStopped = true;
    clearTimeout(timer);
  };
}
