/** Creates a nara that connects to a server. Runs on every platform that has WebSockets. */

import { createSystemClock } from "../adapters/clock.ts";
import { chooseCrypto } from "../adapters/crypto/web-crypto.ts";
import { socketUrl } from "../adapters/plaza/plaza-url.ts";
import { createSystemRandom } from "../adapters/random.ts";
import { connectToServer } from "../adapters/server-connection.ts";
import type { DeviceStore } from "../app/base/app-ports.ts";
import { isProvisional } from "../app/services/established-name.ts";
import { inviterIn } from "../app/services/friends/invitation.ts";
import type { Log, Ports } from "../nara/base/ports.ts";
import { type Identity, mintIdentity, withNextName } from "../nara/identity/identity.ts";
import type { Service } from "../nara/runtime/service.ts";
import { ConnectionError, findConnectionFailure } from "./connection-error.ts";
import { createLibraryNara, type LibraryNara } from "./library-nara.ts";
import { codeIn, type NaraOptions, parseIdentity, validateNaraOptions } from "./options.ts";
import { createReplaceableNara, type Replacements } from "./replaceable-nara.ts";
import { loadDeviceIdentity, saveDeviceIdentity } from "./stored-identity.ts";

/** What differs between Node and browsers. */
export interface LibraryPlatform {
  readonly WebSocket: typeof WebSocket;
  /** Implements the option `dataDir`. Absent if the platform has no file system. */
  openDataDir?(folder: string, given: Identity | undefined): Promise<NaraStorage>;
}

export interface NaraStorage {
  readonly identity: Identity;
  readonly device: DeviceStore | undefined;
  /** Replaces the stored identity. Absent if the identity is not stored. */
  saveIdentity?(identity: Identity): Promise<void>;
  close?(): Promise<void>;
}

export async function createNaraOn<Custom extends Service>(
  platform: LibraryPlatform,
  options: NaraOptions<Custom>,
): Promise<LibraryNara<Custom>> {
  validateNaraOptions(options);
  const clock = createSystemClock();
  const crypto = await chooseCrypto(globalThis.crypto.subtle, clock);
  const ports = { clock, crypto, random: createSystemRandom(), log: options.log ?? printProblems };
  const storage = await openStorage(platform, options);
  let closing: Promise<void> | undefined;
  const close = async (): Promise<void> => {
    closing ??= storage.close?.();
    await closing;
  };
  const createAs = (identity: Identity) => ({
    identity,
    ...createWithSockets(platform, options, ports, { identity, device: storage.device, close }),
  });
  let current: ReturnType<typeof createAs>;

  /** Creates the nara again under its next name, if its name is taken and may be replaced. */
  const next: Replacements<Custom>["next"] = async (error, { acceptNewName }) => {
    if (!(error instanceof ConnectionError) || error.code !== "NAME_TAKEN") return undefined;
    const { identity, userData } = current;
    const ownedName = current.ownedName();
    const isAllowed =
      acceptNewName ??
      (ownedName !== undefined ||
        (options.soul === undefined && (await isProvisional(userData, identity.name))));
    const renamed = isAllowed ? withNextName(identity, ownedName) : undefined;
    if (renamed === undefined) return undefined;
    await storage.saveIdentity?.(renamed);
    current = createAs(renamed);
    if (storage.device === undefined) await current.userData.merge([...userData.records.values()]);
    const text = `The name ${identity.name} is taken, so this nara is now ${renamed.name}.`;
    ports.log({ level: "warn", service: nameLogService, text });
    return current.nara;
  };

  try {
    current = createAs(storage.identity);
    return createReplaceableNara(current.nara, { next, close });
  } catch (error) {
    await close();
    throw error;
  }
}

function createWithSockets<Custom extends Service>(
  platform: LibraryPlatform,
  options: NaraOptions<Custom>,
  { clock, random, crypto, log }: Pick<Ports, "clock" | "random" | "crypto" | "log">,
  { identity, device, close }: NaraStorage,
) {
  const serverUrl = new URL(options.server).origin;
  let lastSocketError: Error | undefined;
  const connection = connectToServer({
    identity,
    keyPair: crypto.keyPair(identity.soul.seed),
    plazaUrl: socketUrl("mqtt", serverUrl),
    relayUrl: socketUrl("tunnel", serverUrl),
    invitedBy: options.invitation && inviterIn(codeIn(options.invitation)),
    manualConnect: true,
    openSocket(url, protocols) {
      const socket = new platform.WebSocket(url, protocols);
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
  const created = createLibraryNara<Custom>({
    identity,
    device,
    serverUrl,
    nickname: options.nickname,
    services: options.services,
    ports: { clock, random, crypto, log, plaza: connection.plaza, mesh: connection.mesh },
    server: connection.server,
    transport: {
      open: connection.mesh.reconnectNow,
      findFailure: (plaza) => findConnectionFailure(plaza, connection.mesh),
      lastSocketError: () => lastSocketError,
      async close() {
        connection.mesh.stop();
        // A nara with another name may take over the storage.
        if (!isNameTaken) await close?.();
      },
    },
  });
  return { ...created, ownedName: () => ownedName };
}

async function openStorage(
  { openDataDir }: LibraryPlatform,
  options: NaraOptions<Service>,
): Promise<NaraStorage> {
  const { dataDir, device } = options;
  const given = parseIdentity(options);
  if (dataDir !== undefined) {
    if (openDataDir !== undefined) return openDataDir(dataDir, given);
    throw new TypeError('The option "dataDir" requires Node. In a browser, use "device".');
  }
  if (given !== undefined) return { identity: given, device };
  const newborn = mintIdentity(createSystemRandom().bytes(32));
  if (device === undefined) return { identity: newborn, device };
  const identity = await loadDeviceIdentity(device, newborn);
  return { identity, device, saveIdentity: (next) => saveDeviceIdentity(device, next) };
}

const nameLogService = "name";

const printProblems: Log = ({ level, service, text }) => {
  if (level === "error" || service === nameLogService) console.error(`${service}: ${text}`);
};
