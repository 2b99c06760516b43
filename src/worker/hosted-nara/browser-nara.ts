/**
 * Creates naras with the browser's implementations of their ports: cryptography, network
 * connections and storage.
 *
 * A nara may run as a guest in a website village, the separate plaza of a third-party site that
 * embeds naras. It then persists nothing about other guests, and publishes nothing about the
 * device.
 */

import * as v from "valibot";
import { chooseCrypto } from "../../adapters/crypto/web-crypto.ts";
import { connectToServer, delaySubscriptions } from "../../adapters/server-connection.ts";
import type { ServerTime } from "../../adapters/server-time.ts";
import { type AppNara, createAppNara } from "../../app/app-nara.ts";
import type { AppTexts } from "../../app/base/app-ports.ts";
import { noServer } from "../../app/base/server-api.ts";
import { userDataService } from "../../app/user-data/user-data.ts";
import { watchTrace } from "../../app/view/trace-view.ts";
import type { Clock, Log, Plaza, PlazaLink, Ports } from "../../nara/base/ports.ts";
import { err, errorMessage, ok, type Result } from "../../nara/base/result.ts";
import { waitAtMost } from "../../nara/base/retry.ts";
import { encodeBase64 } from "../../nara/codec/base64.ts";
import { unknownHost } from "../../nara/identity/host.ts";
import { createNaraWebApi } from "../../nara/nara-web-api.ts";
import { hasServer, staticPlazaUrl } from "../base/own-server.ts";
import { updateChannel } from "../base/worker-names.ts";
import { createInMemoryStore } from "../storage/database.ts";
import type { PolicyTracker } from "../storage/policy-tracker.ts";
import type { HostStorage } from "../storage/storage.ts";
import { createBrowserMachine } from "./browser-machine.ts";
import { eventFilesService } from "./event-files.ts";
import type { DeviceNara, HostedNara, NaraFactory } from "./hosted-nara.ts";
import { outboxService } from "./outbox.ts";
import { ownNameService } from "./own-name.ts";
import { identifyStrangers } from "./strangers.ts";
import { isConnected, visitsService } from "./visits.ts";

/**
 * How long startup waits for the server's time. If the response arrives later and reveals clock
 * skew, host.ts restarts the nara.
 */
const maxWaitForTimeMs = 300;
/**
 * How long the nara postpones publishing while the server's time is unknown. After that, it uses
 * the device's clock.
 */
const maxPublishDelayMs = 30_000;

const maxWaitForChauMs = 3000;

interface NaraFactoryDeps extends Pick<Ports, "clock" | "random" | "log"> {
  readonly values: HostStorage;
  readonly texts: () => AppTexts;
  readonly policy: PolicyTracker;
}

export async function createNaraFactory(
  { values, texts, policy, ...shared }: NaraFactoryDeps,
  subtle: SubtleCrypto | undefined,
  time: ServerTime,
): Promise<NaraFactory> {
  const timeIsChecked = waitAtMost(shared.clock, maxWaitForTimeMs, time.check());
  const crypto = await chooseCrypto(subtle, shared.clock);
  await Promise.all([timeIsChecked, policy.loaded]);
  const machine = createBrowserMachine(globalThis);
  const configuredPlaza = hasServer ? "" : await findPlazaOfStaticHost(shared.log);
  return {
    publicKeyOf: ({ soul }) => encodeBase64(crypto.keyPair(soul.seed).publicKey),
    create(identity, settings, { onErased, replaceName, ...continuation }) {
      const keyPair = crypto.keyPair(identity.soul.seed);
      const { relayUrl, invitedBy } = settings;
      const plazaUrl = settings.plazaUrl || configuredPlaza;
      const isOnWebsite = settings.village !== undefined;
      const connection = connectToServer({
        identity,
        keyPair,
        plazaUrl,
        relayUrl,
        isOnWebsite,
        invitedBy,
        texts,
        ...shared,
      });
      // A nara publishes only after it has subscribed, so delay subscribing until the clock is
      // verified. If a hey_there is dated in the future, the reference implementation ignores the
      // sender's status changes until that time.
      const timedPlaza = delaySubscriptions(connection.plaza, () =>
        waitAtMost(shared.clock, maxPublishDelayMs, time.known),
      );
      const { plaza, ...reachability } = watchReachability(timedPlaza, shared.clock);
      const canReachPeers = (): Promise<boolean> => reachability.canReachPeers(nara);
      // In a website village, use in-memory storage, so that nothing about other guests is
      // persisted.
      const serviceValues = isOnWebsite ? createInMemoryStore() : values;
      const visits = visitsService(serviceValues);
      const nara = createAppNara({
        identity,
        texts,
        ...settings,
        ...continuation,
        device: values,
        hidesStrangers: () => policy.current() === "hidden",
        // In a website village, reveal nothing about the device to other guests.
        host: isOnWebsite ? unknownHost : machine,
        ports: { ...shared, crypto, mesh: connection.mesh, plaza },
        server: connection.server,
        services: [
          visits,
          ownNameService(connection.mesh, replaceName),
          outboxService(serviceValues, canReachPeers),
          eventFilesService(shared.clock, isOnWebsite),
        ],
      }) as DeviceNara;
      nara.runtime.apiOf(visits).record(nara);
      // The server allows one mesh connection per nara, so two devices with the same soul keep
      // disconnecting each other. They use the plaza to agree which device stops, so connect to the
      // plaza without delay.
      connection.mesh.onChange(() => {
        if (connection.mesh.isDisplaced()) nara.runtime.reconnectPlazaNow();
        if (connection.mesh.isErased()) onErased?.();
        if (connection.mesh.needsUpdate()) requestUpdateCheck();
      });
      const setPublicWebApi = (isPublic: boolean): void =>
        nara.setWebApi(isPublic ? createNaraWebApi : undefined);
      setPublicWebApi(settings.publicWebApi);
      // The server rejects a mesh handshake with a skewed timestamp, so retry as soon as the clock
      // is corrected.
      const stopFollowingTime = time.onChange(connection.mesh.reconnectNow);
      const stopWatching = nara.watch(({ plaza }) => plaza?.state === "open" && void time.check());
      const endWith = <Output>(stopped: Promise<Output>): Promise<Output> => {
        stopFollowingTime();
        stopWatching();
        return stopped.finally(connection.mesh.stop);
      };
      const { server = noServer } = connection;
      const erase: HostedNara["erase"] = async () => {
        // Say chau first, because the server's broker drops all messages from an erased nara.
        await waitAtMost(shared.clock, maxWaitForChauMs, nara.stop());
        const response = await server.request("nara.erase", {});
        return connection.mesh.isErased() ? ok(undefined) : response;
      };
      return {
        ...nara,
        commands: nara.runtime.commands,
        userData: nara.runtime.apiOf(userDataService),
        strangers: identifyStrangers(nara, policy),
        watchTrace: (listener) => watchTrace(nara, { clock: shared.clock, texts }, listener),
        setPublicWebApi,
        canReachPeers,
        serverState: server.state,
        erase: () => endWith(erase()),
        stop: () => endWith(nara.stop()),
        stopWithoutChau: () => endWith(nara.stopWithoutChau()),
      };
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

const pingTimeoutMs = 4000;

/**
 * Provides an active check of whether the nara can currently reach other naras. A connection can
 * die silently, for example during sleep, and then appears open for up to 45 s. The check therefore
 * pings the broker.
 *
 * The nara must use the returned `plaza`, through which the check tracks the current connection.
 */
function watchReachability(plaza: Plaza, clock: Pick<Clock, "after">) {
  let link: PlazaLink | undefined;
  return {
    plaza: {
      ...plaza,
      connect(attempt) {
        link = plaza.connect(attempt);
        return link;
      },
    } satisfies Plaza,
    async canReachPeers(nara: Pick<AppNara, "view">): Promise<boolean> {
      const view = nara.view();
      if (view.plaza.state !== "open" || link?.ping === undefined) return isConnected(view);
      let hasResponded = false;
      const responded = link.ping().then(() => {
        hasResponded = true;
      });
      await waitAtMost(clock, pingTimeoutMs, responded);
      return hasResponded;
    },
  };
}

const config = v.object({ plaza: v.string() });
/** The timeout for `config.json` is short, because the request blocks the nara's start. */
const timeoutMs = 3_000;

/**
 * Fetches `config.json`, which is deployed next to a statically hosted page and names its broker
 * (docs/how-to/hosting.md).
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
