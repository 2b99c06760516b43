/** Creates naras with this browser's cryptography, connections and storage. */

import * as v from "valibot";
import { chooseCrypto } from "../../adapters/crypto/web-crypto.ts";
import { connectToServer, subscribingAfter } from "../../adapters/server-connection.ts";
import type { ServerTime } from "../../adapters/server-time.ts";
import { accept, errorMessage, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Clock, Log, Plaza, PlazaLink, Ports } from "../../nara/base/ports.ts";
import { waitAtMost } from "../../nara/base/retry.ts";
import { noServer } from "../../nara/base/server-api.ts";
import type { CurrentTexts } from "../../nara/base/texts.ts";
import { encodeBase64 } from "../../nara/codec/base64.ts";
import { unknownHost } from "../../nara/identity/host.ts";
import { createNara, type Nara } from "../../nara/nara.ts";
import { createNaraWebApi } from "../../nara/nara-web-api.ts";
import { hasServer, plazaOfStaticPage } from "../base/own-server.ts";
import { updateChannel } from "../base/worker-names.ts";
import { createValuesInMemory } from "../storage/database.ts";
import type { HostStorage } from "../storage/storage.ts";
import { createBrowserMachine } from "./browser-machine.ts";
import { eventFilesService } from "./event-files.ts";
import type { DeviceNara, HostedNara, NaraMaker } from "./hosted-nara.ts";
import { outboxService } from "./outbox.ts";
import { identifyStrangers, type PolicyTracker } from "./strangers.ts";
import { isConnected, visitsService } from "./visits.ts";

/** If the server tells its time later and the clock was wrong, the nara starts again (host.ts). */
const maxWaitForTimeMs = 300;
/** After this time without the time of the server, the nara speaks with that of the device. */
const maxSilentForTimeMs = 30_000;

const maxWaitForChauMs = 3000;

interface NaraMakerDeps extends Pick<Ports, "clock" | "random" | "log"> {
  readonly values: HostStorage;
  readonly texts: CurrentTexts;
  readonly policy: PolicyTracker;
}

export async function createNaraMaker(
  { values, texts, policy, ...shared }: NaraMakerDeps,
  subtle: SubtleCrypto | undefined,
  time: ServerTime,
): Promise<NaraMaker> {
  const timeIsChecked = waitAtMost(shared.clock, maxWaitForTimeMs, time.check());
  const crypto = await chooseCrypto(subtle, shared.clock);
  await Promise.all([timeIsChecked, policy.loaded]);
  const machine = createBrowserMachine(globalThis);
  const configuredPlaza = hasServer ? "" : await findPlazaOfStaticHost(shared.log);
  return {
    publicKeyOf: ({ soul }) => encodeBase64(crypto.keyPair(soul.seed).publicKey),
    create(identity, settings, { onErased, ...continuation }) {
      const keyPair = crypto.keyPair(identity.soul.seed);
      const { relayUrl, invitedBy } = settings;
      const plazaUrl = settings.plazaUrl || configuredPlaza;
      const isOnWebsite = settings.village !== "";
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
      // Go naras would believe a hey_there with a wrong time for as long as the clock was ahead.
      const timedPlaza = subscribingAfter(connection.plaza, () =>
        waitAtMost(shared.clock, maxSilentForTimeMs, time.known),
      );
      const { plaza, ...reachability } = watchReachability(timedPlaza, shared.clock);
      const reachesOthers = (): Promise<boolean> => reachability.reachesOthers(nara);
      // The browser stores nothing about other readers.
      const serviceValues = isOnWebsite ? createValuesInMemory() : values;
      const visits = visitsService(serviceValues);
      const nara = createNara({
        identity,
        texts,
        ...settings,
        ...continuation,
        device: values,
        hidesStrangers: () => policy.current() === "hidden",
        // The readers of a website learn nothing about the machines of others.
        host: isOnWebsite ? unknownHost : machine,
        // Checkpoints are kept for a long time, and most pages are soon closed.
        checkpointSchedule: "when-asked",
        ports: { ...shared, crypto, ...connection, plaza },
        extraServices: [
          visits,
          outboxService(serviceValues, reachesOthers),
          eventFilesService(shared.clock, isOnWebsite),
        ],
      }) as DeviceNara;
      nara.runtime.apiOf(visits).record(nara);
      // Two devices displace each other's tunnels until they agree on the plaza which of them stops.
      connection.mesh.onChange(() => {
        if (connection.mesh.isDisplaced()) nara.runtime.reconnectPlazaNow();
        if (connection.mesh.isErased()) onErased?.();
        if (connection.mesh.needsUpdate()) requestUpdateCheck();
      });
      const setPublicWebApi = (isPublic: boolean): void =>
        nara.setWebApi(isPublic ? createNaraWebApi : undefined);
      setPublicWebApi(settings.publicWebApi);
      // The relay refuses a nara with a wrong time.
      const stopFollowingTime = time.onChange(connection.mesh.reconnectNow);
      const stopWatching = nara.watch(({ plaza }) => plaza?.state === "open" && void time.check());
      const endWith = <Result>(stopped: Promise<Result>): Promise<Result> => {
        stopFollowingTime();
        stopWatching();
        return stopped.finally(connection.mesh.stop);
      };
      const { server = noServer } = connection;
      const erase: HostedNara["erase"] = async () => {
        // The chau goes first, because the plaza drops all messages of an erased nara.
        await waitAtMost(shared.clock, maxWaitForChauMs, nara.stop());
        const response = await server.request("nara.erase", {});
        return connection.mesh.isErased() ? accept(undefined) : response;
      };
      return {
        ...nara,
        commands: nara.runtime.commands,
        userData: nara.runtime.userData,
        strangers: identifyStrangers(nara, policy),
        setPublicWebApi,
        reachesOthers,
        serverState: server.state,
        erase: () => endWith(erase()),
        stop: () => endWith(nara.stop()),
        stopWithoutChau: () => endWith(nara.stopWithoutChau()),
      };
    },
  };
}

/** Without a connection, the address that the page was built with is the best guess. */
async function findPlazaOfStaticHost(log: Log): Promise<string> {
  const found = await fetchPlazaOfConfig(new URL("config.json", location.href));
  if (found.ok) return found.value;
  log({ level: "warn", service: "host", text: found.refusal });
  return plazaOfStaticPage;
}

const pingTimeoutMs = 4000;

/**
 * Finds out whether the nara can reach others now. A connection can die without notice, for example
 * during a sleep, and then counts as open for up to 45 s. So the plaza must answer a ping.
 * The nara must use the returned plaza.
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
    async reachesOthers(nara: Pick<Nara, "view">): Promise<boolean> {
      const view = nara.view();
      if (view.plaza.state !== "open" || link?.ping === undefined) return isConnected(view);
      let hasAnswered = false;
      const answered = link.ping().then(() => {
        hasAnswered = true;
      });
      await waitAtMost(clock, pingTimeoutMs, answered);
      return hasAnswered;
    },
  };
}

const config = v.object({ plaza: v.string() });
/** The nara starts only after this request. */
const timeoutMs = 3_000;

/**
 * Reads `config.json`, which lies beside a page on a static host and names its broker (docs/how-to/hosting.md).
 *
 * @returns the address of the broker, not checked yet
 */
export async function fetchPlazaOfConfig(url: URL, load = fetch): Promise<Outcome<string>> {
  try {
    const answer = await load(url, { cache: "no-cache", signal: AbortSignal.timeout(timeoutMs) });
    if (!answer.ok) return refuse(`${url} was answered with ${answer.status}.`);
    const parsed = v.safeParse(config, await answer.json());
    return parsed.success
      ? accept(parsed.output.plaza)
      : refuse(`${url} must look like {"plaza": "wss://broker.example/mqtt"}.`);
  } catch (error) {
    return refuse(`${url} could not be read: ${errorMessage(error)}`);
  }
}

/** Only pages can reach the registration of the service worker. */
function requestUpdateCheck(): void {
  const channel = new BroadcastChannel(updateChannel);
  channel.postMessage(undefined);
  channel.close();
}
