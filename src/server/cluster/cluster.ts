/**
 * Opens what the servers of a cluster share: the key-value store, the message bus, and the leases,
 * which are expiring locks (docs/explanation/server.md). A single server gets local implementations
 * of the same interfaces.
 */

import { err, ok, type Result } from "../../nara/base/result.ts";
import type { ServerContext } from "../base/context.ts";
import { openStore } from "../store/folder-store.ts";
import type { Store } from "../store/store.ts";
import { type Bus, createMemoryBus } from "./bus.ts";
import { serveCommand } from "./command-socket.ts";
import { createLeases, type Leases, singleServerLeases } from "./leases.ts";
import { createNatsBus } from "./nats-bus.ts";
import { type NatsCredentialOptions, openNatsLink } from "./nats-link.ts";
import { createNatsStore } from "./nats-store.ts";

export interface ClusterSettings extends NatsCredentialOptions {
  /** The URLs of the NATS nodes. Empty for a single server. */
  readonly nats: readonly string[];
  /** The data folder of a single server. If undefined, all data is stored in memory. */
  readonly dataDir: string | undefined;
  /** Whether the operator has chosen `dataDir`, as opposed to it being the default. */
  readonly isDataDirNamed: boolean;
}

/**
 * Returns an error if NATS is unusable, or if a data folder that the operator has chosen is
 * unusable.
 */
export async function openCluster(
  context: ServerContext,
  { nats, dataDir, isDataDirNamed, ...credentials }: ClusterSettings,
): Promise<Result<ReturnType<typeof createCluster>>> {
  if (nats.length === 0) {
    const bus = createMemoryBus();
    const store = await openStore(context, dataDir, isDataDirNamed, (connection, store) =>
      serveCommand(connection, { store, bus }),
    );
    return store.ok ? ok(createCluster(store.value, bus, singleServerLeases)) : store;
  }
  const link = await openNatsLink({ ...context, urls: nats, credentials });
  if (!link.ok) return link;
  const store = createNatsStore(link.value, context.log);
  const error = await store.prepare();
  if (error !== undefined) {
    await store.close().then(link.value.close);
    return err(error);
  }
  const bus = createNatsBus(link.value, context.log);
  const cluster = createCluster(store, bus, createLeases(context, store));
  return ok({ ...cluster, close: () => cluster.close().then(link.value.close) });
}

const createCluster = (store: Store, bus: Bus, leases: Leases) => ({
  store,
  bus,
  leases,
  async close() {
    await bus.close();
    await store.close();
  },
});
