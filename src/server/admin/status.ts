/**
 * The command `nara-tab status`, and the bus request with which commands detect running servers.
 */
import { resolve } from "node:path";
import * as v from "valibot";
import { version } from "../../../package.json";
import type { Cancel } from "../../nara/base/ports.ts";
import { ok } from "../../nara/base/result.ts";
import { limits } from "../base/limits.ts";
import type { Bus } from "../cluster/bus.ts";
import type { Occupancy } from "../cluster/occupancy.ts";
import { currentFormat } from "../store/format.ts";
import { decodeJson, encodeJson } from "../store/store.ts";
import { maxEntriesOf, tables } from "../store/tables.ts";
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
export async function isServerRunning({ store, bus }: AdminDeps): Promise<boolean> {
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
  operands: [],
  help: "show the running servers and storage usage",
  async run(_, { store, bus, options, print }) {
    const { dataDir } = options;
    const { description, maxUsers = options.maxUsers } = await describeServers(store, bus);
    print(`data     ${dataDir === undefined ? "NATS" : resolve(dataDir)}, format ${currentFormat}`);
    print(`servers  ${description}`);
    const printRow = (name: string, ...cells: string[]): void =>
      print(name.padEnd(20) + cells.map((cell) => cell.padStart(10)).join(""));
    print("");
    printRow("table", "entries", "capacity", "used");
    for (const spec of Object.values(tables).toSorted((a, b) => a.name.localeCompare(b.name))) {
      const { entries } = await store.table(spec).usage();
      const capacity = maxEntriesOf(spec, maxUsers);
      printRow(
        spec.name,
        `${entries}`,
        `${capacity}`,
        `${Math.floor((100 * entries) / capacity)}%`,
      );
    }
    return ok(undefined);
  },
};

async function describeServers(
  store: AdminDeps["store"],
  bus: AdminDeps["bus"],
): Promise<{ readonly description: string; readonly maxUsers?: number }> {
  const response = await requestStatus(bus);
  if (!response.ok && response.error === "no-responders")
    return {
      description: (await hasLiveLease(store)) ? "reconnecting, or just crashed" : "none running",
    };
  const status = response.ok ? decodeJson(statusSchema, response.value) : undefined;
  if (status === undefined) return { description: "not responding" };
  const description = `${status.servers} running (version ${status.version}), users: ${status.visitors}`;
  return { description, maxUsers: status.maxUsers };
}
