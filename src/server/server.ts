/**
 * The composition root of the server (docs/explanation/server.md). Components start in the order in
 * which they appear here, and stop in reverse order. If one fails to start, those before it are
 * stopped. Whatever can refuse a start belongs in preflight.ts, which runs before the first write.
 */

import { createSystemClock } from "../adapters/clock.ts";
import type { Log, Ports } from "../nara/base/ports.ts";
import { err, type Result } from "../nara/base/result.ts";
import { scopeClock } from "../nara/base/scoped-clock.ts";
import type { MemoryProfile } from "../nara/identity/host.ts";
import type { Identity } from "../nara/identity/identity.ts";
import type { Nara } from "../nara/nara.ts";
import { createArrivalQueue } from "../relay/admission/arrival-queue.ts";
import { createClientIps } from "../relay/admission/client-ips.ts";
import { createRequestRules } from "../relay/admission/host-and-origin.ts";
import { hostAndPort, rejectRequest } from "../relay/admission/http-server.ts";
import { quotaPerHolder } from "../relay/base/name-registry.ts";
import { withProvisionalNames } from "../relay/base/provisional-names.ts";
import { type AtStop, startInOrder, unwrapOrThrow } from "../relay/base/startup.ts";
import type { NaraInVillage } from "../relay/mesh/connected-naras.ts";
import { publicAddressFilterOf, resolveHost } from "../relay/mesh/egress-policy.ts";
import { createRelay } from "../relay/mesh/relay.ts";
import { addressesOf, type ListeningRelay } from "../relay/process/banner.ts";
import { createWebServer, describeOutages } from "../relay/web/web-server.ts";
import { addressOf } from "../shared/addresses.ts";
import { privateReason } from "../tunnel/handshake.ts";
import { openBlocklist } from "./access/blocklist.ts";
import { createDoor } from "./access/door.ts";
import { createMembership } from "./access/membership.ts";
import { openRemovals } from "./access/removals.ts";
import { isServerRunning, serveStatus } from "./admin/status.ts";
import { createApi } from "./api/api.ts";
import { openPushNotifier } from "./api/push.ts";
import { createPushEgress } from "./api/push-egress.ts";
import { createVillageHandlers } from "./api/villages.ts";
import { createContext } from "./base/context.ts";
import { limits } from "./base/limits.ts";
import type { MetricsSample } from "./base/metrics.ts";
import { createClusterRelays } from "./cluster/cluster-relays.ts";
import { createOccupancy } from "./cluster/occupancy.ts";
import { openErasures } from "./erasure/erasures.ts";
import { type PreflightDeps, runPreflight } from "./preflight.ts";
import { createAppearanceLookUps } from "./residents/appearances.ts";
import { createHeapGuard, watchHeap } from "./residents/heap-guard.ts";
import { openRecentGuests } from "./residents/recent-guests.ts";
import { createResidentRelay } from "./residents/resident-mesh.ts";
import { bootstrapPeerOf, prepareResidents } from "./residents/village-residents.ts";
import { createDailyQuota, watchCapacity } from "./store/capacity.ts";
import { openClosedVillages } from "./store/closed-villages.ts";
import { onStoreError } from "./store/failures.ts";
import { ensureFormat } from "./store/format.ts";
import { findStorageKind } from "./store/storage-kind.ts";
import { createStoredNames } from "./store/stored-names.ts";
import { tables } from "./store/tables.ts";
import { upgradeFormat } from "./store/upgrade-format.ts";
import { createTunnelHooks } from "./tunnel-hooks.ts";
import { createVillageAssignments } from "./villages/assignments.ts";
import { openBridge } from "./villages/bridge.ts";
import { applyPrivacy } from "./villages/private-server.ts";
import { labelOf, villageNumbered } from "./villages/village-id.ts";
import { createTcpServer } from "./villages/village-plaza.ts";
import { createVillages } from "./villages/villages.ts";
import { findDomains, withoutWww } from "./web/domains.ts";
import { openPatCounter } from "./web/embed-routes.ts";
import { createServerPages } from "./web/server-pages.ts";
import { createServerRoutes } from "./web/server-routes.ts";
import { startWebApis } from "./web/web-apis.ts";

export interface ServerDeps extends PreflightDeps {
  readonly log: Log;
  createResident(identity: Identity, ports: Ports, memory: MemoryProfile): Nara;
}

export interface RunningServer extends ListeningRelay {
  /** The names of the first village's residents, the naras that the server runs itself. */
  readonly residents: readonly string[];
  /** The URLs of the residents' web APIs, in the same order. Empty if web APIs are disabled. */
  readonly webApis: readonly string[];
  /** The link that makes its first user the keeper, at the first start of a private server. */
  readonly keeperLink?: string | undefined;
  /** Writes the residents' events to the file of `--export-events`, and logs the result. */
  exportEvents(): Promise<void>;
  /**
   * Shuts down gracefully: the residents say chau, their state is written, and all connections are
   * closed.
   */
  stop(): Promise<void>;
}

/**
 * Starts the server. An error is a one-line message for the operator that says why startup failed.
 */
export async function startServer(deps: ServerDeps): Promise<Result<RunningServer>> {
  return startInOrder((atStop) => startComponents(deps, atStop)).catch(
    onStoreError(({ message }) => err(`the store cannot be used: ${message}`)),
  );
}

async function startComponents(
  deps: ServerDeps,
  atStop: AtStop,
): Promise<Omit<RunningServer, "stop">> {
  const { options, log, createResident } = deps;
  const { host, publicUrl, embedOn } = options;
  const clock = scopeClock(createSystemClock());
  atStop(clock.close);
  const context = createContext(log, clock);
  const checked = await runPreflight(context, deps, atStop);
  const { builtPage, certificate, cluster, first, capabilities, uplink, ports } = checked;

  // Storage and clustering.
  unwrapOrThrow(
    await upgradeFormat({
      store: cluster.store,
      clock,
      isServerRunning: () => isServerRunning(cluster),
      notify: (text) => log({ level: "warn", service: "store", text }),
    }),
  );
  await cluster.store.probe?.();
  unwrapOrThrow(await ensureFormat(cluster.store));
  // Entries expire only in open tables, so also open those that the options leave unused.
  for (const spec of Object.values(tables)) cluster.store.table(spec);
  const erasures = await openErasures({ ...context, ...cluster });
  atStop(erasures.stop);
  const { bus, leases } = cluster;
  const { store } = erasures;
  const isInCluster = options.nats.length > 0;
  const occupancy = createOccupancy(context.clock, bus);
  atStop(occupancy.stop);
  atStop(serveStatus(bus, occupancy, options.maxUsers));
  const identities = await first.settle();
  const bootstrapPeers = identities.map((identity) => bootstrapPeerOf(context.crypto, identity));

  // Access control and rate limits.
  const blocklist = await openBlocklist({ ...context, store, bus }, options, checked.blocklistFile);
  atStop(blocklist.stop);
  const removals = openRemovals({ clock, blocklist, erasures });
  atStop(removals.stop);
  const trustedProxies = options.trustProxy;
  const clientIps = createClientIps({ ...context, blocklist, trustedProxies });
  atStop(clientIps.closeAll);
  const arrivals = createArrivalQueue(context);
  const rules = createRequestRules({ ...options, ...context, usesTls: certificate !== undefined });
  const storeSize = { maxTableBytes: store.maxTableBytes, maxUsers: options.maxUsers };
  const quotaOf = quotaPerHolder(({ onQuotaExceeded }) =>
    createDailyQuota(clock, limits.daily, { ...storeSize, onExceeded: onQuotaExceeded }),
  );

  // Names, and villages, each with its own plaza.
  const { rows, ...storedNames } = createStoredNames({ store, clock, residents: bootstrapPeers });
  const names = withProvisionalNames(storedNames, uplink, context.warn);
  const shared = {
    ...context,
    store,
    rows,
    bus,
    blocklist,
    erasures,
    names,
    quotaOf,
    clientIps,
    rules,
  };
  const isPrivate = options.private;
  const closedVillages = openClosedVillages(shared);
  const keeperCode = unwrapOrThrow(await applyPrivacy(shared, options));
  const door = createDoor({ ...shared, closedVillages, isPrivate });
  atStop(door.stop);
  const membership = createMembership({ ...shared, closedVillages, door });
  const isPlazaShared = isInCluster || uplink !== undefined;
  const villages = createVillages({
    ...shared,
    holdsAddress: (name, address): boolean => relay.connected.holdsAddress(name, address),
    leases,
    occupancy,
    isPrivate,
    routesGreetings: identities.length > 0 && !isPlazaShared,
    websites: embedOn.map((website) => withoutWww(new URL(website).hostname)),
    uplinkOf: (village) =>
      (village.kind === "first" ? uplink : undefined) ??
      (isInCluster ? openBridge(bus, labelOf(village)) : undefined),
  });
  atStop(villages.stop);
  const assignments = createVillageAssignments({
    rows,
    door,
    villages,
    villageSize: options.villageSize,
  });

  // Services for clients: push notifications, embeds, the relay and the server API.
  const sendPush = createPushEgress({
    ...shared,
    environment: process.env,
    allowed: options.allowEgress,
    publicAddressFilter: publicAddressFilterOf(context, options),
    resolve: resolveHost,
  });
  const notifier = capabilities.has("push")
    ? await openPushNotifier({ ...shared, publicUrl, send: sendPush })
    : undefined;
  atStop(() => notifier?.stop());
  const appearances = createAppearanceLookUps({ ...shared, assignments });
  const recentGuests = openRecentGuests(shared);
  atStop(recentGuests.stop);
  const otherRelays = createClusterRelays(shared);
  const onArrival = (nara: NaraInVillage) =>
    villages.plazaOf(villageNumbered(nara.village))?.lastWills.cancel(nara);
  const relay = createRelay(
    { ...shared, plaza: villages.first, uplink, otherRelays, onArrival, isPlazaShared },
    options,
  );
  for (const cache of [relay, otherRelays, names, villages.first])
    erasures.onChange(() => cache.forget(erasures));
  atStop(relay.stop);
  const api = createApi({
    ...shared,
    capabilities,
    removals,
    rejectsFriendRequests: options.strangers === "hidden",
    ownerOf: names.ownerOf,
    lookUp: appearances.lookUp,
    notify: notifier?.notify,
    pushHandlers: notifier?.handlers,
    door,
    villageHandlers: createVillageHandlers({
      ...shared,
      closedVillages,
      door,
      membership,
      assignments,
      capabilities,
      notify: notifier?.notify,
    }),
  });
  atStop(api.stop);

  // The residents.
  const onRequestError = context.boundaryAt("resident").report;
  const residents = prepareResidents({
    ...shared,
    options,
    identities,
    eventFiles: checked.eventFiles,
    assignments,
    appearances,
    recentGuests,
    relay: createResidentRelay({ ...shared, relay, otherRelays, identities }),
    createResident: (identity, hostPorts, memory) =>
      createResident(
        identity,
        { ...hostPorts, onRequestError, isBlocked: blocklist.hasNara },
        memory,
      ),
  });

  // Monitoring.
  const outages = () => ({
    plaza: villages.first.outageReason(),
    bus: bus.outage(),
    store: store.outage(),
  });
  const sample = async (): Promise<MetricsSample> => {
    const usage = await store.usage();
    const gauges = {
      ...relay.gauges(),
      ...otherRelays.gauges(),
      ...villages.gauges(),
      ...occupancy.gauges(),
      waiting_client_ips: arrivals.length(),
      ready: describeOutages(outages()).length === 0 ? 1 : 0,
      daily_active_users: usage.get(tables.activeUsers.name)?.entries,
      pending_mail: usage.get(tables.mail.name)?.entries,
    };
    return { gauges, tables: usage, relay: relay.status() };
  };
  if (options.metrics) context.metrics.watchProcess();
  atStop(watchCapacity(context, store));

  // Listeners.
  const hooks = createTunnelHooks({
    ...shared,
    assignments,
    api,
    door,
    membership,
    bootstrapPeersOf: residents.bootstrapPeersOf,
  });
  const findNobody = async () => undefined;
  const web = createWebServer({
    ...shared,
    ...createServerRoutes({
      ...shared,
      pats: openPatCounter({ ...shared, notify: api.notify }),
      villages,
      removals,
      recentGuests,
      door,
      findNara: isPrivate ? findNobody : appearances.find,
      findNickname: appearances.findNickname,
      metricsText: options.metrics ? async () => context.metrics.text(await sample()) : undefined,
    }),
    pages: createServerPages(builtPage, {
      clock,
      warn: context.warn,
      publicUrl: publicUrl[0],
      embedOn,
      findNara: isPrivate ? findNobody : appearances.lookUp,
    }),
    arrivals,
    certificate,
    capabilities,
    strangers: options.strangers,
    operator: {
      contact: options.contact,
      termsUrl: options.termsUrl,
      domains: findDomains(publicUrl),
    },
    diagnostics: {
      ...options,
      builtPage,
      findStorageKind: () => findStorageKind(store, options.dataDir),
      relayStatus: relay.status,
    },
    admitTunnel: (connection, dialled) => relay.serveTunnel(connection, dialled, hooks),
    forwardToNara: isPrivate
      ? async ({ response }) => rejectRequest(response, 403, privateReason)
      : relay.forwardToNara,
    outages,
  });
  atStop(() => web.close());
  ports.web.serve(web);
  relay.listen(ports.mesh);
  const tcp = createTcpServer(clientIps, context.boundaryAt("mqtt"), (client) =>
    villages.first.admit(client, residents),
  );
  atStop(() => tcp.close());
  ports.mqtt?.serve(tcp);
  const webApis = startWebApis({
    ...shared,
    boundary: context.boundaryAt("web-api"),
    host,
    ports: ports.webApis,
    apis: options.api === undefined ? [] : residents.webApis(),
  });
  atStop(webApis.stop);

  // The residents start last and stop first.
  await first.save?.();
  villages.startHosting(residents.start);
  atStop(() => villages.stopHosting().then(residents.exportEvents));
  const guarded = { villages, memory: options.memoryMode, residents: residents.running };
  atStop(watchHeap(createHeapGuard({ ...context, ...guarded })));

  const tcpHost = (options.isPlazaTcpRequired && options.lanAddresses[0]) || options.plazaTcpHost;
  const tcpAddresses = ports.mqtt ? [`mqtt://${hostAndPort(tcpHost, ports.mqtt.port)}`] : [];
  const addresses = addressesOf(options, ports.web.port, uplink?.addresses ?? tcpAddresses);
  return {
    ...addresses,
    residents: identities.map(({ name }) => name),
    webApis: webApis.urls,
    keeperLink:
      keeperCode &&
      new URL(`${addressOf("join")}#${keeperCode}`, publicUrl[0] ?? addresses.url).href,
    exportEvents: residents.exportEvents,
  };
}
