/** Creates a nara that connects to a server or a broker. Runs on every platform that has WebSockets. */

import type { ClientSocket } from "../adapters/client-socket.ts";
import { after, createSystemClock, systemTime } from "../adapters/clock.ts";
import { chooseCrypto } from "../adapters/crypto/web-crypto.ts";
import { createInMemoryStore } from "../adapters/database.ts";
import { withNewClientIds } from "../adapters/plaza/mqtt-plaza.ts";
import { socketUrl } from "../adapters/plaza/plaza-url.ts";
import { type PolicyTracker, trackStrangerPolicy } from "../adapters/policy-tracker.ts";
import { createSystemRandom } from "../adapters/random.ts";
import { connectToServer } from "../adapters/server-connection.ts";
import {
  createServerTime,
  followServerTime,
  parseDateHeader,
  type ServerTime,
} from "../adapters/server-time.ts";
import type { DeviceStore } from "../app/base/app-ports.ts";
import { isProvisional } from "../app/services/established-name.ts";
import { inviterIn } from "../app/services/friends/invitation.ts";
import { type Cancel, type Log, noMesh, type Plaza, type Ports } from "../nara/base/ports.ts";
import type { Result } from "../nara/base/result.ts";
import type { HostInfo } from "../nara/identity/host.ts";
import type { Identity } from "../nara/identity/identity.ts";
import type { Service } from "../nara/runtime/service.ts";
import { findVillageCode } from "../shared/secret-reader.ts";
import { strangerPolicyHeader } from "../shared/server-contract.ts";
import { watchedFetch } from "../shared/watched-fetch.ts";
import { mintAsWished, renameAsWished, validatePersonality } from "./attentive.ts";
import { ConnectionError, findConnectionFailure, findPlazaFailure } from "./connection-error.ts";
import { createLibraryNara, type LibraryNaraDeps } from "./library-nara.ts";
import type { Nara } from "./nara-controls.ts";
import { codeIn, type NaraOptions, parseIdentity, validateNaraOptions } from "./options.ts";
import { throwPersistenceError } from "./persistence-error.ts";
import { createReplaceableNara, type Replacements } from "./replaceable-nara.ts";
import { parseHeaders, type RequestHeaders } from "./request-headers.ts";
import { type IdentityOptions, identitySlotIn, loadIdentity } from "./stored-identity.ts";

/** What differs between Node and browsers. */
export interface LibraryPlatform {
  /** Whether WebSockets can carry the option `headers`. */
  readonly sendsHeaders: boolean;
  /** Opens a socket. It follows no redirect, so the headers reach no other host. */
  openSocket(url: string, protocols: string | string[], headers: RequestHeaders): ClientSocket;
  /** What the nara tells others about its machine. By default, nothing. */
  readonly host?: HostInfo;
  /** Implements the option `plaza`, without connecting. Fails if it does not support the URL. */
  createPlaza(url: string, headers: RequestHeaders): Result<Plaza>;
  /** Implements the option `database`. Absent if the platform has no IndexedDB. */
  openDatabase?(name: string, options: IdentityOptions): Promise<NaraStorage>;
  /** Implements the option `dataDir`. Absent if the platform has no file system. */
  openDataDir?(folder: string, options: IdentityOptions): Promise<NaraStorage>;
}

export interface NaraStorage {
  readonly identity: Identity;
  readonly device: DeviceStore | undefined;
  /** Names what is stored, but too damaged to be an entry of `device`. */
  readonly unreadable?: readonly string[];
  /** Replaces the stored identity. Absent if the identity is not stored. */
  saveIdentity?(identity: Identity): Promise<void>;
  /** Resolves if another nara takes the storage over. Writes fail from then on. */
  readonly takenOver?: Promise<void>;
  close?(): Promise<void>;
}

export async function createNaraOn<Custom extends Service>(
  platform: LibraryPlatform,
  options: NaraOptions<Custom>,
): Promise<Nara<Custom>> {
  validateNaraOptions(options);
  const headers = parseHeaders(options.headers);
  if (options.headers !== undefined && !platform.sendsHeaders)
    throw new TypeError(
      'The option "headers" requires Node. A browser sends the cookies of its own login instead.',
    );
  const strangerPolicy = trackStrangerPolicy(createInMemoryStore());
  // On a plain broker, nothing checks this time, so it remains that of the device.
  const time = createServerTime({
    device: systemTime,
    after,
    fetchServerTime: (signal) =>
      fetchServerTime(String(options.server), headers, strangerPolicy, signal),
  });
  const clock = createSystemClock(time);
  const crypto = await chooseCrypto(globalThis.crypto.subtle, clock);
  const ports = { clock, crypto, random: createSystemRandom(), log: options.log ?? printProblems };
  const broker =
    options.plaza === undefined ? undefined : brokerNetwork(platform, options.plaza, headers);
  const open = (given: Identity | undefined) =>
    openStorage(platform, options, given).catch(throwPersistenceError);
  let storage = await open(parseIdentity(options));
  let closing: Promise<void> | undefined;
  const close = async (): Promise<void> => {
    closing ??= storage.close?.();
    await closing;
  };
  const createAs = (identity: Identity, isReplacement = false) => {
    validatePersonality(options, identity);
    const network =
      broker ?? serverNetwork(platform, { ...options, headers }, { ...ports, time }, identity);
    const created = createLibraryNara<Custom>({
      identity,
      isReplacement,
      device: storage.device,
      unreadable: storage.unreadable,
      takenOver: storage.takenOver,
      host: platform.host,
      nickname: options.nickname,
      services: options.services,
      ports: { ...ports, plaza: network.plaza, mesh: network.mesh },
      server: network.server,
      strangerPolicy,
      serverUrl: network.serverUrl,
      transport: {
        ...network.transport,
        async close() {
          await network.transport.close();
          // A replacement may need the storage.
          if (!network.isNameTaken?.() && !network.wasClockWrong?.()) await close();
        },
      },
    });
    return { ...created, identity, network };
  };
  let current: ReturnType<typeof createAs>;

  const replaceAs = async (identity: Identity): Promise<Nara<Custom>> => {
    const { userData } = current;
    current = createAs(identity, true);
    if (storage.device === undefined) await current.userData.merge([...userData.records.values()]);
    return current.nara;
  };

  /** Creates the nara again after a failed start, which has released its folder or database. */
  const reopen = async (): Promise<Nara<Custom>> => {
    const { identity } = current;
    if (storage.close === undefined) return replaceAs(identity);
    storage = await open(identity);
    closing = undefined;
    // Meanwhile, another program may have used the storage and renamed the nara.
    return replaceAs(storage.identity);
  };

  /**
   * Creates the nara again if its services were set up with a wrong clock, or under its next name
   * if its name is taken and may be replaced.
   */
  const next: Replacements<Custom>["next"] = async (error, { acceptNewName }) => {
    if (current.network.wasClockWrong?.()) return replaceAs(current.identity);
    if (!(error instanceof ConnectionError) || error.code !== "name-taken") return undefined;
    const { identity, userData } = current;
    const ownedName = current.network.ownedName?.();
    const isAllowed =
      acceptNewName ??
      (ownedName !== undefined ||
        (options.soul === undefined && (await isProvisional(userData, identity.name))));
    const renamed = isAllowed ? renameAsWished(options, identity, ownedName) : undefined;
    if (renamed === undefined) return undefined;
    await storage.saveIdentity?.(renamed).catch(throwPersistenceError);
    const nara = await replaceAs(renamed);
    const text = `The name ${identity.name} is taken, so this nara is now ${renamed.name}.`;
    ports.log({ level: "warn", service: nameLogService, text });
    return nara;
  };

  try {
    current = createAs(storage.identity);
    return createReplaceableNara(current.nara, { next, reopen, close });
  } catch (error) {
    await close();
    throw error;
  }
}

/** The sockets of one nara. */
interface LibraryNetwork
  extends Pick<Ports, "plaza" | "mesh">,
    Pick<LibraryNaraDeps, "server" | "serverUrl" | "transport"> {
  isNameTaken?(): boolean;
  /** Returns whether the start has ended because the server's time has corrected the clock. */
  wasClockWrong?(): boolean;
  /** Returns the other name that the server has reserved for the nara's key, if any. */
  ownedName?(): string | undefined;
}

function brokerNetwork(
  platform: LibraryPlatform,
  url: string | URL,
  headers: RequestHeaders,
): LibraryNetwork {
  const plaza = platform.createPlaza(String(url), headers);
  if (!plaza.ok) throw new TypeError(`The option "plaza" is invalid: ${plaza.error}.`);
  return {
    plaza: withNewClientIds(plaza.value),
    mesh: noMesh,
    server: undefined,
    serverUrl: undefined,
    transport: { findFailure: findPlazaFailure, close: async () => {} },
  };
}

function serverNetwork(
  platform: LibraryPlatform,
  options: NaraOptions<Service> & { readonly headers: RequestHeaders },
  {
    clock,
    random,
    crypto,
    time,
  }: Pick<Ports, "clock" | "random" | "crypto"> & { time: ServerTime },
  identity: Identity,
): LibraryNetwork {
  const serverUrl = new URL(String(options.server)).origin;
  let lastSocketError: Error | undefined;
  const connection = connectToServer({
    identity,
    keyPair: crypto.keyPair(identity.soul.seed),
    plazaUrl: socketUrl("mqtt", serverUrl),
    relayUrl: socketUrl("tunnel", serverUrl),
    invitedBy: options.invitation && inviterIn(codeIn(options.invitation)),
    door:
      options.village === undefined
        ? undefined
        : { link: findVillageCode(options.village), insists: true },
    manualConnect: true,
    openSocket(url, protocols) {
      const socket = platform.openSocket(url, protocols, options.headers);
      socket.addEventListener("error", (event) => {
        if ("error" in event && event.error instanceof Error) lastSocketError = event.error;
      });
      return socket;
    },
    clock,
    random,
  });
  let isNameTaken = false;
  let ownedName: string | undefined;
  connection.mesh.onChange(() => {
    isNameTaken ||= connection.mesh.nameRefusal() === "taken";
    ownedName ??= connection.mesh.ownedName();
  });
  let wasClockWrong = false;
  let stopFollowingTime: Cancel | undefined;
  return {
    ...connection,
    server: connection.server,
    serverUrl,
    transport: {
      async prepare() {
        const stopListening = time.onChange(({ isFirstResponse }) => {
          wasClockWrong = isFirstResponse;
        });
        await time.check();
        stopListening();
        return wasClockWrong ? { code: "stopped", reason: "the clock was corrected" } : undefined;
      },
      open(nara) {
        stopFollowingTime = followServerTime(time, nara, connection.mesh);
        connection.mesh.reconnectNow();
      },
      reconnect: connection.mesh.reconnectNow,
      findFailure: (plaza) => findConnectionFailure(plaza, connection.mesh),
      lastSocketError: () => lastSocketError,
      async close() {
        stopFollowingTime?.();
        time.stop();
        connection.mesh.stop();
      },
    },
    isNameTaken: () => isNameTaken,
    wasClockWrong: () => wasClockWrong,
    ownedName: () => ownedName,
  };
}

/** The response also announces the server's policy for strangers. */
const fetchServerTime = (
  server: string,
  headers: RequestHeaders,
  policy: PolicyTracker,
  signal: AbortSignal,
): Promise<number | undefined> =>
  watchedFetch(new URL("/healthz", new URL(server).origin), {
    method: "HEAD",
    headers,
    // A redirect could lead the headers to another host.
    redirect: "manual",
    signal,
  }).then(
    (response) => {
      policy.update(response.headers.get(strangerPolicyHeader));
      return parseDateHeader(response.headers.get("date"));
    },
    () => undefined,
  );

/** Throws synchronously if an option is invalid, and rejects if the storage fails. */
function openStorage(
  { openDataDir, openDatabase }: LibraryPlatform,
  options: NaraOptions<Service>,
  given: Identity | undefined,
): Promise<NaraStorage> {
  const { dataDir, database, device } = options;
  const mint = () => mintAsWished(options, createSystemRandom());
  if (dataDir !== undefined) {
    if (openDataDir !== undefined) return openDataDir(dataDir, { given, mint });
    throw new TypeError('The option "dataDir" requires Node. In a browser, use "database".');
  }
  if (database !== undefined) {
    if (openDatabase !== undefined) return openDatabase(database, { given, mint });
    throw new TypeError('The option "database" requires a browser. On Node, use "dataDir".');
  }
  return openDevice(device, given, mint);
}

async function openDevice(
  device: DeviceStore | undefined,
  given: Identity | undefined,
  mint: () => Identity,
): Promise<NaraStorage> {
  if (given !== undefined || device === undefined) return { identity: given ?? mint(), device };
  return { ...(await loadIdentity(identitySlotIn(device, "the device"), { mint })), device };
}

const nameLogService = "name";

const printProblems: Log = ({ level, service, text, error }) => {
  if (level !== "error" && service !== nameLogService) return;
  // A first argument that is followed by others is a format string, so the text must not be one.
  if (error === undefined) console.error(`${service}: ${text}`);
  else console.error("%s: %s\n", service, text, error);
};
