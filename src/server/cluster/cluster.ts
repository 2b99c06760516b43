/** What a server shares with the others of its cluster (docs/explanation/server.md). A server alone has the same parts. */

import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { ServerContext } from "../base/context.ts";
import { openStore } from "../store/folder-store.ts";
import type { Store } from "../store/store.ts";
import { type Bus, createMemoryBus } from "./bus.ts";
import { serveCommand } from "./command-socket.ts";
import { createLeases, type Leases, soleLeases } from "./leases.ts";
import { createNatsBus } from "./nats-bus.ts";
import { type NatsCredentialOptions, openNatsLink } from "./nats-link.ts";
import { createNatsStore } from "./nats-store.ts";

export interface ClusterSettings extends NatsCredentialOptions {
  /** Empty for a server alone. */
  readonly nats: readonly string[];
  /** For a server alone. Undefined keeps everything in memory. */
  readonly dataDir: string | undefined;
  readonly isDataDirNamed: boolean;
}

/** Refuses if NATS cannot be used, or if a folder that the operator has named cannot be used. */
export async function openCluster(
  context: ServerContext,
  { nats, dataDir, isDataDirNamed, ...credentials }: ClusterSettings,
): Promise<Outcome<ReturnType<typeof clusterOf>>> {
  if (nats.length === 0) {
    const bus = createMemoryBus();
    const store = await openStore(context, dataDir, isDataDirNamed, (connection, store) =>
      serveCommand(connection, { store, bus }),
    );
    return store.ok ? accept(clusterOf(store.value, bus, soleLeases)) : store;
  }
  const link = await openNatsLink({ ...context, urls: nats, credentials });
  if (!link.ok) return link;
  const store = createNatsStore(link.value, context.log);
  const error = await store.prepare();
  if (error !== undefined) {
    await store.close().then(link.value.close);
    return refuse(error);
  }
  const bus = createNatsBus(link.value, context.log);
  const cluster = clusterOf(store, bus, createLeases(context, store));
  return accept({ ...cluster, close: () => cluster.close().then(link.value.close) });
}

const clusterOf = (store: Store, bus: Bus, leases: Leases) => ({
  store,
  bus,
  leases,
  async close() {
    await bus.close();
    await store.close();
  },
});
