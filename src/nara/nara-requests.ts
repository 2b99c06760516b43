/**
 * Answers the requests that a nara gets over HTTP: from other naras, and from tools and dashboards.
 */
import type { KeyPair, MeshHandler, MeshRequest, Ports } from "./base/ports.ts";
import type { CreateEndpoint, MeshNeighbour } from "./mesh/endpoints/endpoint.ts";
import { createWorkBudget, type WorkBudget } from "./mesh/endpoints/work-budget.ts";
import { createMeshRouter } from "./mesh/router.ts";
import type { Neighbour } from "./neighbours/neighbour.ts";
import type { Runtime } from "./runtime/runtime.ts";
import type { NaraSettings } from "./runtime/settings.ts";
import { coordinatesService } from "./services/coordinates/coordinates.ts";
import { gossipService } from "./services/gossip/gossip.ts";
import { historyService } from "./services/history/history.ts";
import { postcardsService } from "./services/postcards/postcards.ts";
import { presenceService } from "./services/presence/presence.ts";
import { listAcquaintances } from "./trust/acquaintances.ts";
import type { WebApi } from "./web-api/web-api.ts";

/**
 * `createNaraWebApi` of nara-web-api.ts. It is passed as an argument, so that programs without a web
 * API do not contain its code.
 *
 * @param otherwise answers all requests that are not for the web API
 */
export type WebApiFactory = (nara: WebApiSources, otherwise: MeshHandler) => WebApi;

/** The parts of a nara that its web API uses. */
export interface WebApiSources extends NaraRequestsDeps {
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
  const { mesh, keyring, ledger, projections, intake } = runtime;
  const workBudget = createWorkBudget({
    clock: ports.clock,
    tierOf: runtime.trust.tierOf,
  });
  const toMeshNeighbour = ({ name, life }: Neighbour): MeshNeighbour => ({
    name,
    meshIp: mesh.peers.addressesOf(name)[0] ?? "",
    isOnline: life.online === "ONLINE",
  });

  const answerPeers = createMeshRouter({
    ...ports,
    workBudget,
    me: runtime.me,
    keyPair,
    keyring,
    ledger,
    clout: projections.clout,
    extraEndpoints,
    intake,
    meshIp: mesh.address,
    hasSaidChau: presence.hasLeft,
    coordinates: coordinates.place,
    neighbour(name) {
      const neighbour = presence.neighbour(name);
      return neighbour === undefined ? undefined : toMeshNeighbour(neighbour);
    },
    neighbours: () => presence.neighbours().map(toMeshNeighbour),
    acquaintances: () => listAcquaintances(runtime).filter(({ name }) => history.isChecked(name)),
    onSignOfLife: presence.signOfLife,
    onZine: gossip.countExchange,
    zineContents: gossip.zineContents,
    resolveKey: mesh.resolveKey,
    countDrop: runtime.drops.count,
    receiveMessage: runtime.receiveFromPeer,
    // In read-only mode, the reference carries no postcards if it has no mesh of its own
    // (`network.go`).
    get carryPostcard() {
      return settings.manners.readOnly ? undefined : postcards.carry;
    },
  });

  let webApi: WebApi | undefined;

  return {
    handle: (request: MeshRequest) => (webApi?.handle ?? answerPeers)(request),
    /** Undefined while it is off. */
    webApi: () => webApi,
    setWebApi(create: WebApiFactory | undefined): void {
      webApi = create?.({ ...deps, workBudget }, answerPeers);
    },
  };
}
