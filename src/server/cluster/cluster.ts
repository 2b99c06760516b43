/**
 * Opens what the servers of a cluster share: the key-value store, the message bus, and the leases,
 * which are expiring locks (docs/explanation/server.md). A single server gets local implementations
 * of the same interfaces.
 */

import { err, ok, type Result } from "../../nara/base/result.ts";
import type { ServerContext } from "../base/context.ts";
import { openDataFolder } from "../store/data-folder.ts";
import { createMemoryStore } from "../store/memory-store.ts";
import type { Store } from "../store/store.ts";
import { type Bus, createMemoryBus, withBoundary } from "./bus.ts";
import { serveCommand } from "./command-socket.ts";
import { createLeases, type Leases, singleServerLeases } from "./leases.ts";
import type { NatsCredentialOptions } from "./nats-link.ts";

export interface Cluster {
  readonly store: Store;
  readonly bus: Bus;
  readonly leases: Leases;
  /** Closes the bus, and then the store. */
  close(): Promise<void>;
}

export interface ClusterSettings extends NatsCredentialOptions {
  /** The URLs of the NATS nodes. Empty for a single server. */
  readonly nats: readonly string[];
  /** The data folder of a single server. If undefined, all data is stored in memory. */
  readonly dataDir: string | undefined;
  /** The capacity from which the limits of the tables derive. */
  readonly maxUsers: number;
}

/** Returns an error, with the remedy, if NATS or the data folder is unusable. */
export async function openCluster(
  context: ServerContext,
  { nats, dataDir, maxUsers, ...credentials }: ClusterSettings,
): Promise<Result<Cluster>> {
  const boundary = context.boundaryAt("bus");
  if (nats.length === 0) {
    const bus = withBoundary(createMemoryBus(), boundary);
    const store =
      dataDir === undefined
        ? ok(createMemoryStore(context.clock, maxUsers))
        : await openDataFolder(
            { ...context, folder: dataDir, maxUsers },
            (connection) =>
              void boundary.contain(
                () => serveCommand(connection, bus),
                () => connection.destroy(),
              ),
          );
    return store.ok ? ok(createCluster(store.value, bus, singleServerLeases)) : store;
  }
  // The NATS client is slow to load, and a single server does not need it.
  const [{ warnOfLateSync }, { createNatsBus }, { openNatsLink }, { createNatsStore }] =
    await Promise.all([
      import("./nats-account.ts"),
      import("./nats-bus.ts"),
      import("./nats-link.ts"),
      import("./nats-store.ts"),
    ]);
  const link = await openNatsLink({ ...context, urls: nats, credentials });
  if (!link.ok) return link;
  const store = createNatsStore(link.value, context.log, maxUsers);
  const error = await store.prepare();
  if (error !== undefined) {
    await store.close().then(link.value.close);
    return err(error);
  }
  const node = link.value.connection()?.info;
  const warning = node && warnOfLateSync(node);
  if (warning !== undefined) context.log({ level: "warn", service: "nats", text: warning });
  const bus = createNatsBus(link.value, context.log, boundary);
  const cluster = createCluster(store, bus, createLeases(context, store));
  return ok({ ...cluster, close: () => cluster.close().then(link.value.close) });
}

const createCluster = (store: Store, bus: Bus, leases: Leases): Cluster => ({
  store,
  bus,
  leases,
  async close() {
    await bus.close();
    await store.close();
  },
});
