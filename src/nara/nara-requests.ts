/**
 * Wires a nara's services to its HTTP handlers: the mesh router for peers, and the optional web API
 * for tools and dashboards.
 */

import type { KeyPair, MeshHandler, MeshRequest, Ports } from "./base/ports.ts";
import type { CreateEndpoint, MeshNeighbour } from "./mesh/endpoints/endpoint.ts";
import { createWorkBudget, type WorkBudget } from "./mesh/endpoints/work-budget.ts";
import { createMeshRouter } from "./mesh/router.ts";
import { nameHeader } from "./mesh/wire/auth.ts";
import { isPrivateAddress } from "./mesh/wire/protocol.ts";
import type { Neighbour } from "./neighbours/neighbour.ts";
import type { Runtime } from "./runtime/runtime.ts";
import type { NaraSettings } from "./runtime/settings.ts";
import { coordinatesService } from "./services/coordinates/coordinates.ts";
import { gossipService } from "./services/gossip/gossip.ts";
import { historyService } from "./services/history/history.ts";
import { postcardsService } from "./services/postcards/postcards.ts";
import { presenceService } from "./services/presence/presence.ts";
import type { EventStorage } from "./sync/dump.ts";
import { listAcquaintances } from "./trust/acquaintances.ts";
import type { WebApi } from "./web-api/web-api.ts";

/**
 * The type of `createNaraWebApi` (nara-web-api.ts). The factory is injected, so that programs
 * without a web API do not bundle its code.
 *
 * @param fallback handles all requests that do not match a route of the web API
 */
export type WebApiFactory = (nara: WebApiFactoryDeps, fallback: MeshHandler) => WebApi;

/** The dependencies of the web API. */
export interface WebApiFactoryDeps extends NaraRequestsDeps {
  readonly workBudget: WorkBudget;
}

interface NaraRequestsDeps {
  readonly ports: Ports;
  readonly keyPair: KeyPair;
  readonly runtime: Runtime;
  readonly settings: NaraSettings;
}

export function createNaraRequests(
  deps: NaraRequestsDeps,
  extraEndpoints: readonly CreateEndpoint[] | undefined,
) {
  const { ports, keyPair, runtime, settings } = deps;
  const postcards = runtime.apiOf(postcardsService);
  const gossip = runtime.apiOf(gossipService);
  const history = runtime.apiOf(historyService);
  const presence = runtime.apiOf(presenceService);
  const coordinates = runtime.apiOf(coordinatesService);
  const { mesh, directory, ledger, projections, ingestion } = runtime;
  const workBudget = createWorkBudget({
    clock: ports.clock,
    tierOf: runtime.trust.tierOf,
  });
  const toMeshNeighbour = ({ name, life }: Neighbour): MeshNeighbour => ({
    name,
    meshIp: mesh.peers.addressesOf(name).find((address) => !isPrivateAddress(address)),
    isOnline: life.online === "ONLINE",
  });

  let restorations = 0;
  let eventStorage: EventStorage | undefined;

  const meshRouter = createMeshRouter({
    ...ports,
    workBudget,
    me: runtime.me,
    keyPair,
    directory,
    ledger,
    lives: runtime.lives,
    clout: {
      scores: (atS) =>
        new Map([...projections.clout.scores(atS)].filter(([name]) => !runtime.isBlocked(name))),
    },
    extraEndpoints,
    ingestion,
    interests: history.ownInterests,
    meshIp: mesh.announcedAddress,
    hasSaidChau: presence.hasLeft,
    isRestoring: () => restorations > 0,
    eventStorage: () => eventStorage,
    coordinates: coordinates.place,
    neighbour(name) {
      const neighbour = presence.neighbour(name);
      return neighbour === undefined ? undefined : toMeshNeighbour(neighbour);
    },
    neighbours: () => presence.neighbours().map(toMeshNeighbour),
    acquaintances() {
      const { me, lives, trust } = runtime;
      // A nara that relies on bootstrap peers would only repeat their summaries.
      if (!trust.policy().reconstructsLives && trust.tierOf(me.name) !== "bootstrap") return [];
      return listAcquaintances(runtime).filter(
        ({ name }) =>
          history.isChecked(name) && !lives.needsSummary(name) && !runtime.isBlocked(name),
      );
    },
    onLivenessEvidence: presence.recordMeshContact,
    onZine: gossip.countExchange,
    zineContents: gossip.zineContents,
    resolveKey: mesh.resolveKey,
    countDrop: runtime.drops.count,
    dropEvent: runtime.dropEvent,
    tracer: runtime.tracer,
    receiveMessage: runtime.receiveFromPeer,
    // Forward no postcards in read-only mode. The reference does not forward postcards either while
    // its mesh is disabled (`network.go`).
    get carryPostcard() {
      return settings.preferences.readOnly ? undefined : postcards.carry;
    },
  });

  let webApi: WebApi | undefined;

  return {
    handle(request: MeshRequest) {
      // The name is not authenticated yet, but a false one can only make this nara skip a heartbeat.
      const caller = request.headers.get(nameHeader) ?? request.headers.get("x-nara-from");
      if (caller !== undefined) presence.noteCaller(caller);
      return (webApi?.handle ?? meshRouter)(request);
    },
    whileRestoring<Value>(restoration: Promise<Value>): Promise<Value> {
      restorations += 1;
      return restoration.finally(() => {
        restorations -= 1;
      });
    },
    useEventStorage(storage: EventStorage): void {
      eventStorage = storage;
    },
    /** Returns the web API, or undefined while it is disabled. */
    webApi: () => webApi,
    setWebApi(create: WebApiFactory | undefined): void {
      webApi = create?.({ ...deps, workBudget }, meshRouter);
    },
  };
}
