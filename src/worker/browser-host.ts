/** Creates the host in a worker of a browser. */
import { after, createSystemClock, systemTime } from "../adapters/clock.ts";
import { chooseCrypto } from "../adapters/crypto/choose-crypto.ts";
import { loadMqttJs } from "../adapters/plaza/mqtt-plaza.ts";
import { createSystemRandom } from "../adapters/random.ts";
import { connectToServer, subscribingAfter } from "../adapters/server-connection.ts";
import { createServerTime, fetchTime, type ServerTime } from "../adapters/server-time.ts";
import { accept } from "../nara/base/outcome.ts";
import type { Cancel, Log, Ports } from "../nara/base/ports.ts";
import { noServer } from "../nara/base/server-api.ts";
import type { CurrentTexts } from "../nara/base/texts.ts";
import { waitAtMost } from "../nara/base/wait-at-most.ts";
import { encodeBase64 } from "../nara/codec/base64.ts";
import { unknownHost } from "../nara/identity/host.ts";
import { createNara } from "../nara/nara.ts";
import { createNaraWebApi } from "../nara/nara-web-api.ts";
import { recoveryCookiePath } from "../shared/addresses.ts";
import { strangerPolicyHeader } from "../shared/stranger-policy.ts";
import { createBrowserMachine } from "./browser-machine.ts";
import { fetchText } from "./devices/fetch-text.ts";
import { createRecoveryCookie, noRecoveryCookie } from "./devices/recovery-cookie.ts";
import { eventsAboutItself } from "./guest-memories.ts";
import { createHost, type Host } from "./host.ts";
import { createHostLanguage } from "./host-language.ts";
import type { HostedNara, NaraMaker } from "./hosted-nara.ts";
import { createIndexedDbValues, createValuesInMemory } from "./key-values.ts";
import { keepClout } from "./last-clout.ts";
import type { Locks } from "./locks.ts";
import { createOutbox } from "./outbox.ts";
import { watchReachability } from "./reachability.ts";
import { createSoulStore } from "./soul-store.ts";
import { fetchPlazaOfConfig } from "./static-config.ts";
import { hasServer, plazaOfStaticPage } from "./static-host.ts";
import { createHostStorage, type HostStorage } from "./storage.ts";
import { identifyStrangers, type PolicyTracker, trackStrangerPolicy } from "./strangers.ts";
import { createVisits } from "./visits.ts";
import { ownWorker } from "./worker-names.ts";

/** The scope of a shared or a dedicated worker. */
export type WorkerScope = Pick<WorkerGlobalScope, "addEventListener" | "crypto" | "navigator"> & {
  readonly name: string;
  close(): void;
};

export function createBrowserHost(scope: WorkerScope, locks: Locks): Host {
  // Starts to load it early. If this fails, the plaza loads it again and reports the error.
  loadMqttJs().catch(() => {});
  const { texts, chooseLanguage } = createHostLanguage((text) =>
    logToConsole({ level: "warn", service: "host", text }),
  );
  const storage = createHostStorage(createIndexedDbValues(scope.name, () => void storage.check()));
  const policy = trackStrangerPolicy(storage);
  const askServer = () =>
    fetchTime("/healthz", (headers) => policy.update(headers.get(strangerPolicyHeader)));
  const time = createServerTime({
    device: systemTime,
    after,
    askServer: async () => (hasServer ? askServer() : Date.now()),
  });
  const shared = {
    clock: createSystemClock(time),
    random: createSystemRandom(),
    log: logToConsole,
  };
  logUncaughtErrors(scope, shared.log);
  return createHost({
    ...shared,
    texts,
    chooseLanguage,
    workerName: scope.name,
    loadedAtMs: Date.now(),
    storage,
    store: createSoulStore(storage, texts),
    locks,
    // An embed on the same site would be sent the cookie too, so its worker never makes these requests.
    cookie:
      hasServer && scope.name === ownWorker
        ? createRecoveryCookie({
            ...shared,
            request: (method, body) => fetchText(recoveryCookiePath(location), method, body),
          })
        : noRecoveryCookie,
    time,
    maker: createNaraMaker(
      { ...shared, values: storage, texts, policy },
      scope.crypto.subtle,
      time,
    ),
    deviceGib: (scope.navigator as { readonly deviceMemory?: number }).deviceMemory,
    close: () => scope.close(),
  });
}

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

async function createNaraMaker(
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
      });
      // Two devices displace each other's tunnels until they agree on the plaza which of them stops.
      connection.mesh.onChange(() => {
        if (connection.mesh.isDisplaced()) nara.runtime.reconnectPlazaNow();
        if (connection.mesh.isErased()) onErased?.();
      });
      const setPublicWebApi = (isPublic: boolean): void =>
        nara.setWebApi(isPublic ? createNaraWebApi : undefined);
      setPublicWebApi(settings.publicWebApi);
      // The browser stores nothing about other readers.
      const kept = { nara, identity, clock: shared.clock };
      const notes = isOnWebsite ? createValuesInMemory() : values;
      const visits = createVisits({ ...kept, values: notes });
      const reachesOthers = () => reachability.reachesOthers(nara);
      const outbox = createOutbox({ ...kept, texts, values: notes, reachesOthers });
      // The relay refuses a nara with a wrong time.
      const stopFollowingTime = time.onChange(connection.mesh.reconnectNow);
      let stopWatching: Cancel = () => {};
      const endWith = <Result>(stopped: Promise<Result>): Promise<Result> => {
        visits.stop();
        outbox.stop();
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
        ...(isOnWebsite && { memories: () => eventsAboutItself(nara) }),
        commands: nara.runtime.commands,
        userData: nara.runtime.userData,
        strangers: identifyStrangers(nara, policy),
        setPublicWebApi,
        visits,
        outbox,
        reachesOthers,
        start() {
          nara.start();
          stopWatching = nara.watch((delta) => delta.plaza?.state === "open" && void time.check());
          visits.start();
          outbox.start();
          void keepClout({ ...kept, values: notes });
        },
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

const logToConsole: Log = ({ level, service, text }) => {
  console[level](`${service}: ${text}`);
};

/** An error in one handler must not end the nara, so it is only logged. */
function logUncaughtErrors(scope: WorkerScope, log: Log): void {
  const logError = (text: string): void => log({ level: "error", service: "host", text });
  scope.addEventListener("error", (event) => {
    event.preventDefault();
    logError(event.message);
  });
  scope.addEventListener("unhandledrejection", (event) => {
    event.preventDefault();
    logError(String(event.reason));
  });
}
