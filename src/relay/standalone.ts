/**
 * The composition root of `nara-tab relay` (docs/how-to/relay.md): the page, one plaza and the mesh
 * relay. All of its state is in memory.
 */

import { createSystemClock } from "../adapters/clock.ts";
import type { Log } from "../nara/base/ports.ts";
import type { Result } from "../nara/base/result.ts";
import { scopeClock } from "../nara/base/scoped-clock.ts";
import { firstVillage } from "../tunnel/handshake.ts";
import { createArrivalQueue } from "./admission/arrival-queue.ts";
import { emptyBlocklist } from "./admission/blocklist.ts";
import { createClientIps } from "./admission/client-ips.ts";
import { createRequestRules } from "./admission/host-and-origin.ts";
import { readCertificate, requirePort } from "./admission/http-server.ts";
import { createRelayContext } from "./base/context.ts";
import { limits } from "./base/limits.ts";
import { createMemoryNames, createNameQuotas } from "./base/memory-names.ts";
import { withProvisionalNames } from "./base/provisional-names.ts";
import { startInOrder, unwrapOrThrow } from "./base/startup.ts";
import { createRelay, requireMeshPort } from "./mesh/relay.ts";
import type { RelayOptions } from "./options/options.ts";
import { createPlaza } from "./plaza/plaza.ts";
import { openUplink } from "./plaza/uplink.ts";
import { addressesOf, type ListeningRelay } from "./process/banner.ts";
import { createNoRecoveryRoutes } from "./web/cookie-routes.ts";
import { builtPageFolder, createStaticPages, loadBuiltPage } from "./web/static-pages.ts";
import { createWebServer, pathOf } from "./web/web-server.ts";

/** Starts the relay. An error is a one-line message for the operator. */
export function startStandaloneRelay(
  options: RelayOptions,
  log: Log,
  pageFolder = builtPageFolder,
): Promise<Result<ListeningRelay>> {
  return startInOrder(async (atStop) => {
    const clock = scopeClock(createSystemClock());
    atStop(clock.close);
    const context = { ...createRelayContext(log, clock), blocklist: emptyBlocklist };
    const builtPage = unwrapOrThrow(loadBuiltPage(pageFolder));
    const { certificateFiles } = options;
    const certificate = certificateFiles && unwrapOrThrow(readCertificate(certificateFiles));

    // Admission and names.
    const clientIps = createClientIps({ ...context, trustedProxies: options.trustProxy });
    atStop(clientIps.closeAll);
    const rules = createRequestRules({ ...options, ...context, usesTls: Boolean(certificate) });
    const uplink = unwrapOrThrow(await openUplink(context, options));
    const names = withProvisionalNames(createMemoryNames(clock), uplink, context.warn);
    const shared = { ...context, clientIps, rules, names, quotaOf: createNameQuotas(clock) };

    // The plaza.
    const holdsAddress = (name: string, address: string): boolean =>
      relay.connected.holdsAddress(name, address);
    const plaza = createPlaza(
      { ...shared, holdsAddress },
      {
        label: "the plaza",
        limits: limits.plaza,
        audience: "visitors",
        mayHaveGoNaras: true,
        uplink,
      },
    );
    atStop(plaza.stop);

    // The mesh.
    const { lastWills } = plaza;
    const relay = createRelay({ ...shared, plaza, uplink, onArrival: lastWills.cancel }, options);
    atStop(relay.stop);
    relay.listen(await requireMeshPort(options, atStop));
    const admit = async () => ({ village: firstVillage, lastWills, bootstrapPeers: [] });

    // The HTTP port.
    const web = createWebServer({
      ...shared,
      arrivals: createArrivalQueue(context),
      pages: createStaticPages(builtPage),
      certificate,
      routes: createNoRecoveryRoutes(rules),
      capabilities: new Set(["mesh"]),
      strangers: "folded",
      operator: {},
      diagnostics: {
        ...options,
        builtPage,
        findStorageKind: async () => "none",
        relayStatus: relay.status,
      },
      validate: ({ headers }) => rules.validatePageRequest(headers),
      plazaAt: (request) =>
        pathOf(request) === "/mqtt" ? { admit: plaza.admit, audience: "visitors" } : undefined,
      admitTunnel: (connection, host) => relay.serveTunnel(connection, host, { admit }),
      forwardToNara: relay.forwardToNara,
      outages: () => ({ plaza: plaza.outageReason() }),
    });
    atStop(() => web.close());
    const { port, serve } = await requirePort({ ...options, optionToChange: "--port" }, atStop);
    serve(web);
    return addressesOf(options, port, uplink?.addresses ?? []);
  });
}
