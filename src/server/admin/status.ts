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
import { decodeJson, encodeJson, tables } from "../store/store.ts";
import type { AdminCommand, AdminDeps, ProcessDeps } from "./command.ts";

const subject = "status";
const statusSchema = v.object({ version: v.string(), servers: v.number(), visitors: v.number() });

/** Responds to status requests with this server's version and the cluster-wide counts. */
export const serveStatus = (bus: Bus, occupancy: Occupancy): Cancel =>
  bus.subscribe(subject, async () => encodeJson({ version, ...occupancy.gauges() })).cancel;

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
  async run(_, { store, bus, options: { dataDir }, print }) {
    print(`data     ${dataDir === undefined ? "NATS" : resolve(dataDir)}, format ${currentFormat}`);
    print(`servers  ${await describeServers(store, bus)}`);
    const printRow = (name: string, ...cells: string[]): void =>
      print(name.padEnd(20) + cells.map((cell) => cell.padStart(10)).join(""));
    print("");
    printRow("table", "entries", "capacity", "used");
    for (const spec of Object.values(tables).toSorted((a, b) => a.name.localeCompare(b.name))) {
      const { length } = await store.table(spec).list("");
      const used = `${Math.floor((100 * length) / spec.maxEntries)}%`;
      printRow(spec.name, `${length}`, `${spec.maxEntries}`, used);
    }
    return ok(undefined);
  },
};

async function describeServers(store: AdminDeps["store"], bus: AdminDeps["bus"]): Promise<string> {
  const response = await requestStatus(bus);
  if (!response.ok && response.error === "no-responders")
    return (await hasLiveLease(store)) ? "reconnecting, or just crashed" : "none running";
  const status = decodeJson(statusSchema, response.ok ? response.value : undefined);
  if (status === undefined) return "not responding";
  return `${status.servers} running (version ${status.version}), users: ${status.visitors}`;
}
