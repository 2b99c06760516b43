/**
 * The command `nara-tab status`, and the bus request with which commands detect running servers.
 */
import { resolve } from "node:path";
import * as v from "valibot";
import { version } from "../../../package.json";
import type { Cancel } from "../../nara/base/ports.ts";
import { ok } from "../../nara/base/result.ts";
import { classifyTarget, formatTarget } from "../access/block-target.ts";
import { readBlocklistFile } from "../access/blocklist-file.ts";
import { limits } from "../base/limits.ts";
import type { Bus } from "../cluster/bus.ts";
import type { Occupancy } from "../cluster/occupancy.ts";
import { nearlyFullRatio } from "../store/capacity.ts";
import { measureDataFolder } from "../store/data-folder.ts";
import { currentFormat, readFormat } from "../store/format.ts";
import { decodeJson, encodeJson, type TableUsage } from "../store/store.ts";
import { maxEntriesOf, type TableSpec, tables } from "../store/tables.ts";
import type { AdminCommand, AdminDeps, ProcessDeps } from "./command.ts";

const subject = "status";
const statusSchema = v.object({
  version: v.string(),
  servers: v.number(),
  visitors: v.number(),
  maxUsers: v.number(),
});

/** Responds to status requests with this server's version and capacity, and the cluster's counts. */
export const serveStatus = (bus: Bus, occupancy: Occupancy, maxUsers: number): Cancel =>
  bus.subscribe(subject, async () => encodeJson({ version, maxUsers, ...occupancy.gauges() }))
    .cancel;

const requestStatus = (bus: AdminDeps["bus"]) =>
  bus.request(subject, new Uint8Array(), limits.connection.deadlineMs);

/** Returns whether any server is using the data. A server that times out counts as running. */
export async function isServerRunning({
  store,
  bus,
}: Pick<AdminDeps, "store" | "bus">): Promise<boolean> {
  const response = await requestStatus(bus);
  return response.ok || response.error !== "no-responders" || hasLiveLease(store);
}

/**
 * Detects a server that is reconnecting to NATS: it misses status requests, but still holds leases
 * (expiring locks in the store). A crashed server also counts, until its leases expire.
 */
async function hasLiveLease(store: AdminDeps["store"]): Promise<boolean> {
  for await (const { value } of store.table(tables.leases).scan())
    if (value.length > 0) return true;
  return false;
}

export const statusCommand: AdminCommand<ProcessDeps> = {
  async run({ switches }, deps) {
    const { store, bus, options, print } = deps;
    const { dataDir } = options;
    const { description, online, maxUsers = options.maxUsers } = await describeServers(store, bus);
    const rows = await readTables(store, maxUsers);
    const entriesOf = (spec: TableSpec): number =>
      rows.find((row) => row.spec === spec)?.entries ?? 0;
    const reports = entriesOf(tables.reports);
    const format = await readFormat(store);
    if (!format.ok) return format;
    const summary = {
      data: `${dataDir === undefined ? "NATS" : resolve(dataDir)}, format ${format.value ?? currentFormat}`,
      servers: description,
      users: `${entriesOf(tables.registrations)} with a mailbox or synced data, of at most ${maxUsers}`,
      active: `${online === undefined ? "" : `${online} now, `}${entriesOf(tables.activeUsers)} in the last 24 hours`,
      villages: `${entriesOf(tables.closedVillages)} closed, with ${entriesOf(tables.members)} members`,
      reports: `${reports} open${reports === 0 ? "" : deps.completeAdvice(", see `nara-tab reports`")}`,
      blocks: await describeBlocks(deps),
      disk: dataDir === undefined ? describeStreams(rows) : describeFolder(dataDir),
    };
    for (const [label, text] of Object.entries(summary)) print(`${label.padEnd(9)}${text}`);
    for (const { spec, ratio } of rows)
      if (ratio >= nearlyFullRatio)
        print(`warning  the table ${spec.name} is ${formatRatio(ratio)} full`);
    if (switches.has("verbose")) for (const line of ["", ...formatTables(rows)]) print(line);
    return ok(undefined);
  },
};

interface TableRow extends TableUsage {
  readonly spec: TableSpec;
  readonly capacity: number;
}

/** Reads only counters, so the time does not depend on the number of users. */
const readTables = (store: AdminDeps["store"], maxUsers: number): Promise<TableRow[]> =>
  Promise.all(
    Object.values(tables)
      .toSorted((a, b) => a.name.localeCompare(b.name))
      .map(async (spec) => {
        const usage = await store.table(spec).usage();
        const capacity = maxEntriesOf(spec, maxUsers);
        // A command opens the store without a capacity, so its ratio reflects only byte limits.
        return { ...usage, spec, capacity, ratio: Math.max(usage.ratio, usage.entries / capacity) };
      }),
  );

const formatRatio = (ratio: number): string => `${Math.floor(100 * ratio)}%`;

const formatTables = (rows: readonly TableRow[]): string[] =>
  [
    ["table", "entries", "capacity", "used"],
    ...rows.map((row) => [
      row.spec.name,
      `${row.entries}`,
      `${row.capacity}`,
      formatRatio(row.ratio),
    ]),
  ].map(
    ([name = "", ...cells]) => name.padEnd(20) + cells.map((cell) => cell.padStart(10)).join(""),
  );

/** Counts the stored blocks together with those of the blocklist file. */
async function describeBlocks({ store, options, printError }: ProcessDeps): Promise<string> {
  const file = readBlocklistFile(options);
  for (const error of file.ok ? file.value.errors : [file.error]) printError(error);
  const stored = (await store.table(tables.blocks).list("")).map(formatTarget);
  const kinds = [...new Set([...stored, ...(file.ok ? file.value.targets.keys() : [])])].map(
    classifyTarget,
  );
  const counts = Object.entries({ name: "name", key: "key", address: "network" }).map(
    ([kind, noun]) => {
      const { length } = kinds.filter((other) => other === kind);
      return `${length} ${noun}${length === 1 ? "" : "s"}`;
    },
  );
  return (
    counts.join(", ") + (!file.ok ? `, without ${options.blocklist}, which cannot be read` : "")
  );
}

function describeFolder(folder: string): string {
  const { usedBytes, freeBytes } = measureDataFolder(folder);
  return `${formatBytes(usedBytes)} used, ${formatBytes(freeBytes)} free`;
}

const describeStreams = (rows: readonly TableRow[]): string =>
  `${formatBytes(rows.reduce((sum, { bytes = 0 }) => sum + bytes, 0))} used by each replica`;

function formatBytes(bytes: number): string {
  const units = ["kB", "MB", "GB", "TB"];
  const index = Math.max(
    0,
    units.findLastIndex((_, at) => bytes >= 1000 ** (at + 1)),
  );
  return `${(bytes / 1000 ** (index + 1)).toFixed(1)} ${units[index]}`;
}

interface Servers {
  readonly description: string;
  /** The number of connected users. Like `maxUsers`, it is known only if a server responds. */
  readonly online?: number;
  readonly maxUsers?: number;
}

async function describeServers(store: AdminDeps["store"], bus: AdminDeps["bus"]): Promise<Servers> {
  const response = await requestStatus(bus);
  if (!response.ok && response.error === "no-responders")
    return {
      description: (await hasLiveLease(store)) ? "reconnecting, or just crashed" : "none running",
    };
  const status = response.ok ? decodeJson(statusSchema, response.value) : undefined;
  if (status === undefined) return { description: "not responding" };
  const description = `${status.servers} running (version ${status.version})`;
  return { description, online: status.visitors, maxUsers: status.maxUsers };
}
