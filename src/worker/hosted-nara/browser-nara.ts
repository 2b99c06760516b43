/**
 * Creates the user's nara with the browser's implementations of its ports:
 * cryptography, network connections and storage.
 *
 * The nara may visit a website village, the separate plaza of a third-party site that
 * embeds naras. It then persists nothing about other guests, and publishes nothing about the
 * device.
 */

import * as v from "valibot";
import { createInMemoryStore } from "../../adapters/database.ts";
import { connectToServer } from "../../adapters/server-connection.ts";
import { followServerTime } from "../../adapters/server-time.ts";
import { createAppNara } from "../../app/app-nara.ts";
import { deviceKindOf } from "../../app/base/device-kind.ts";
import type { Hpke } from "../../app/base/hpke.ts";
import { noServer } from "../../app/base/server-api.ts";
import { collectAlbumItems } from "../../app/device/album-collector.ts";
import { arrivalService } from "../../app/device/arrival.ts";
import { eventFilesService } from "../../app/device/event-files.ts";
import { createHandover } from "../../app/device/handover.ts";
import { ownNameService } from "../../app/device/own-name.ts";
import { pageCacheService } from "../../app/device/page-cache.ts";
import { outboxService } from "../../app/device/postcard-outbox.ts";
import { visitsService } from "../../app/device/visits.ts";
import { resultRules } from "../../app/outputs/results.ts";
import { naraCacheService } from "../../app/services/nara-cache.ts";
import type { ServiceCommands } from "../../app/services/service-list.ts";
import { checkDevice, deviceSyncService } from "../../app/services/user-data/device-sync.ts";
import { createUserData, userDataService } from "../../app/user-data/user-data.ts";
import { pageNeighboursService } from "../../app/view/page-neighbours.ts";
import { watchTrace } from "../../app/view/trace-view.ts";
import { residentNews } from "../../locales/en/resident-news.ts";
import type { Log } from "../../nara/base/ports.ts";
import { err, errorMessage, ok, type Result } from "../../nara/base/result.ts";
import { waitAtMost } from "../../nara/base/retry.ts";
import { villageRulesOf } from "../../nara/base/village-kinds.ts";
import { encodeBase64 } from "../../nara/codec/base64.ts";
import { unknownHost } from "../../nara/identity/host.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import type { ResultsOf } from "../../nara/runtime/service-api.ts";
import { watchDownload } from "../../shared/retry-download.ts";
import { parseVillageCode } from "../../shared/village-code.ts";
import { handshakeTimeoutMs } from "../../tunnel/handshake.ts";
import { hasServer, staticPlazaUrl } from "../base/own-server.ts";
import { updateChannel } from "../base/worker-names.ts";
import { keepUnreadableValues } from "../storage/unreadable-values.ts";
import { createBrowserMachine } from "./browser-machine.ts";
import { type NaraFactoryDeps, preparePlaza, preparePorts } from "./browser-ports.ts";
import type { DeviceCommands, HostedNara, NaraFactory, StartSettings } from "./hosted-nara.ts";
import { pageGateOf } from "./page-gate.ts";
import { websiteVillageService } from "./website-village.ts";

const maxWaitForChauMs = 3000;

const loadHpke = async (): Promise<Hpke> =>
  (await watchDownload(import("../../app/base/hpke.ts"))).hpke;
const lazyHpke: Hpke = {
  sealFor: async (...args) => (await loadHpke()).sealFor(...args),
  openWith: async (...args) => (await loadHpke()).openWith(...args),
};

export async function createNaraFactory(deps: NaraFactoryDeps): Promise<NaraFactory> {
  const { values, policy, time } = deps;
  const { crypto, ...shared } = await preparePorts(deps);
  const machine = createBrowserMachine(globalThis);
  const configuredPlaza = hasServer ? "" : await findPlazaOfStaticHost(shared.log);
  const publicKeyOf = ({ soul }: Identity): string =>
    encodeBase64(crypto.keyPair(soul.seed).publicKey);
  /** Creates the tunnel of a nara that does not join the plaza. */
  const connectAside = (identity: Identity, { plazaUrl, relayUrl }: StartSettings) =>
    connectToServer({
      identity,
      keyPair: crypto.keyPair(identity.soul.seed),
      plazaUrl: plazaUrl || configuredPlaza,
      relayUrl,
      manualConnect: true,
      ...shared,
    });
  return {
    publicKeyOf,
    create(identity, settings, { onErased, onMoved, replaceName, ...continuation }) {
      const keyPair = crypto.keyPair(identity.soul.seed);
      const { relayUrl, invitedBy } = settings;
      const plazaUrl = settings.plazaUrl || configuredPlaza;
      const connection = connectToServer({
        identity,
        keyPair,
        plazaUrl,
        relayUrl,
        villageKind: settings.village === undefined ? undefined : "website",
        invitedBy,
        door: { link: parseVillageCode(settings.invitation ?? "")?.code },
        ...shared,
      });
      const { plaza, ...reachability } = preparePlaza(connection.plaza, deps);
      const canReachPeers = (): Promise<boolean> => reachability.canReachPeers(nara);
      const { audience, isRemembered } = villageRulesOf(connection.mesh);
      const serviceValues = isRemembered ? values : createInMemoryStore();
      const visits = visitsService(serviceValues);
      const nara = createAppNara({
        identity,
        ...settings,
        ...continuation,
        device: values,
        deviceKind: deviceKindOf(navigator.userAgent),
        // A failed read is reported as the state of the storage.
        unreadable: keepUnreadableValues(values).catch(() => []),
        hpke: lazyHpke,
        strangerPolicy: policy,
        host: isRemembered ? machine : unknownHost,
        ports: { ...shared, crypto, mesh: connection.mesh, plaza },
        server: connection.server,
        services: [
          arrivalService,
          visits,
          pageCacheService,
          pageNeighboursService,
          ownNameService(connection.mesh, replaceName),
          outboxService(serviceValues, canReachPeers),
          eventFilesService(shared.clock, audience === "guests"),
          websiteVillageService(settings.village),
        ] as const,
      });
      nara.runtime.apiOf(visits).record(nara);
      const stopCollecting = collectAlbumItems(nara, residentNews, values.onState);
      // The server allows one mesh connection per nara, so two devices with the same soul keep
      // disconnecting each other. They use the plaza to agree which device stops, so connect to the
      // plaza without delay.
      connection.mesh.onChange(() => {
        if (connection.mesh.isDisplaced()) nara.runtime.reconnectPlazaNow();
        // A busy server is reachable, so the plaza can stop backing off and wait for the tunnel.
        if (connection.mesh.lastCloseReason() === "busy") nara.runtime.reconnectPlazaNow();
        if (connection.mesh.isErased()) onErased?.();
        if (connection.mesh.hasMoved()) onMoved?.();
        if (connection.mesh.needsUpdate()) requestUpdateCheck();
      });
      let webApiDownload: AbortController | undefined;
      /** Few users enable the web API, so its code is downloaded on demand. */
      const setPublicWebApi = (isPublic: boolean): void => {
        webApiDownload?.abort();
        nara.setWebApi(undefined);
        if (!isPublic) return;
        webApiDownload = new AbortController();
        const { signal } = webApiDownload;
        void watchDownload(import("../../nara/nara-web-api.ts")).then(({ createNaraWebApi }) => {
          if (!signal.aborted) nara.setWebApi(createNaraWebApi);
        });
      };
      setPublicWebApi(settings.publicWebApi);
      const stopFollowingTime = followServerTime(time, nara, connection.mesh);
      const endWith = <Output>(stopped: Promise<Output>): Promise<Output> => {
        stopFollowingTime();
        stopCollecting();
        webApiDownload?.abort();
        return stopped.finally(connection.mesh.stop);
      };
      const { server = noServer } = connection;
      const erase: HostedNara["erase"] = async () => {
        if (server.needsInvitation?.()) {
          const erased = new Promise<void>((resolve) =>
            connection.mesh.onChange(() => connection.mesh.isErased() && resolve()),
          );
          server.knock?.({ erases: true });
          await Promise.all([
            nara.stopWithoutChau(),
            waitAtMost(shared.clock, handshakeTimeoutMs, erased),
          ]);
          return connection.mesh.isErased() ? ok(undefined) : err("unavailable");
        }
        if (!(await nara.runtime.apiOf(deviceSyncService).isCleared()))
          return nara.stopWithoutChau().then(() => err("unavailable"));
        // Say chau first, because the server's broker drops all messages from an erased nara.
        await waitAtMost(shared.clock, maxWaitForChauMs, nara.stop());
        const response = await server.request("nara.erase", {});
        return connection.mesh.isErased() ? ok(undefined) : response;
      };
      return {
        ...nara,
        commands: nara.runtime.commands,
        userData: {
          // The first view also needs the cache, which says who was deleted or blocked.
          load: () =>
            nara.runtime
              .apiOf(naraCacheService)
              .load()
              .then(nara.runtime.apiOf(userDataService).load),
        },
        gate: pageGateOf<ResultsOf<ServiceCommands & DeviceCommands>>(nara.runtime, resultRules),
        watchTrace: (listener) => watchTrace(nara, shared.clock, listener),
        setPublicWebApi,
        canReachPeers,
        serverState: server.state,
        erase: () => endWith(erase()),
        stop: () => endWith(nara.stop()),
        stopWithoutChau: () => endWith(nara.stopWithoutChau()),
      };
    },
    async erase(identity, settings) {
      const { mesh, server = noServer } = connectAside(identity, settings);
      // The server stores nothing for a nara whose only name belongs to another key.
      const isGone = (): boolean =>
        mesh.isErased() || (mesh.nameRefusal() === "taken" && mesh.ownedName() === undefined);
      mesh.onChange(() => isGone() && mesh.stop());
      mesh.reconnectNow();
      const userData = createUserData({
        device: values,
        publicKey: publicKeyOf(identity),
        clock: shared.clock,
        warn() {},
      });
      const checked = await checkDevice(identity, { userData, server, random: shared.random });
      const response = checked.ok ? await server.request("nara.erase", {}) : checked;
      const result = isGone() ? ok(undefined) : response;
      mesh.stop();
      return result;
    },
    createHandover(identity, settings, { onErased, ...options }) {
      const { mesh, server = noServer } = connectAside(identity, settings);
      mesh.onChange(() => {
        if (mesh.isErased()) onErased();
        if (mesh.needsUpdate()) requestUpdateCheck();
      });
      return createHandover({
        ...options,
        identity,
        ports: { ...shared, crypto },
        device: values,
        values,
        hpke: lazyHpke,
        server,
        connect: mesh.reconnectNow,
        disconnect: mesh.stop,
      });
    },
  };
}

/**
 * Returns the broker URL of a statically hosted page from its `config.json`. Falls back to the URL
 * from build time, for example when offline.
 */
async function findPlazaOfStaticHost(log: Log): Promise<string> {
  const found = await fetchConfiguredPlazaUrl(new URL("config.json", location.href));
  if (found.ok) return found.value;
  log({ level: "warn", service: "host", text: found.error });
  return staticPlazaUrl;
}

const config = v.object({ plaza: v.string() });
/** The timeout for `config.json` is short, because the request blocks the nara's start. */
const timeoutMs = 3_000;

/**
 * Fetches `config.json`, which is deployed next to a statically hosted page and names its broker.
 *
 * @returns the broker URL, which is not validated yet
 */
export async function fetchConfiguredPlazaUrl(url: URL, load = fetch): Promise<Result<string>> {
  try {
    const response = await load(url, { cache: "no-cache", signal: AbortSignal.timeout(timeoutMs) });
    if (!response.ok) return err(`${url} returned HTTP ${response.status}.`);
    const parsed = v.safeParse(config, await response.json());
    return parsed.success
      ? ok(parsed.output.plaza)
      : err(`${url} must look like {"plaza": "wss://broker.example/mqtt"}.`);
  } catch (error) {
    return err(`${url} could not be read: ${errorMessage(error)}`);
  }
}

/**
 * Asks the pages to check for an update, because only they can access the service worker
 * registration.
 */
function requestUpdateCheck(): void {
  const channel = new BroadcastChannel(updateChannel);
  channel.postMessage(undefined);
  channel.close();
}
