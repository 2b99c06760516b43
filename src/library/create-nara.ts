/** Creates a nara that connects to a server. Runs on every platform that has WebSockets. */

import { createSystemClock } from "../adapters/clock.ts";
import { chooseCrypto } from "../adapters/crypto/web-crypto.ts";
import { createSystemRandom } from "../adapters/random.ts";
import { connectToServer, socketUrl } from "../adapters/server-connection.ts";
import type { DeviceStore, Log } from "../nara/base/ports.ts";
import { type Identity, mintIdentity } from "../nara/identity/identity.ts";
import type { Service } from "../nara/runtime/service.ts";
import { inviterIn } from "../nara/services/friends/invitation.ts";
import { findConnectionFailure } from "./connection-error.ts";
import { createLibraryNara, type LibraryNara } from "./library-nara.ts";
import { codeIn, type NaraOptions, parseIdentity, validateNaraOptions } from "./options.ts";
import { loadDeviceIdentity } from "./stored-identity.ts";

/** What differs between Node and browsers. */
export interface LibraryPlatform {
  readonly WebSocket: typeof WebSocket;
  /** Implements the option `dataDir`. Absent if the platform has no file system. */
  openDataDir?(folder: string, given: Identity | undefined): Promise<NaraStorage>;
}

export interface NaraStorage {
  readonly identity: Identity;
  readonly device: DeviceStore | undefined;
  close?(): Promise<void>;
}

export async function createNaraOn<Custom extends Service>(
  platform: LibraryPlatform,
  options: NaraOptions<Custom>,
): Promise<LibraryNara<Custom>> {
  validateNaraOptions(options);
  const serverUrl = new URL(options.server).origin;
  const clock = createSystemClock();
  const random = createSystemRandom();
  const crypto = await chooseCrypto(globalThis.crypto.subtle, clock);
  const { identity, device, close } = await openStorage(platform, options);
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
  try {
    return createLibraryNara({
      identity,
      device,
      serverUrl,
      nickname: options.nickname,
      services: options.services,
      ports: { clock, random, crypto, log: options.log ?? printErrors, ...connection },
      transport: {
        open: connection.mesh.reconnectNow,
        findFailure: (plaza) => findConnectionFailure(plaza, connection.mesh),
        lastSocketError: () => lastSocketError,
        async close() {
          connection.mesh.stop();
          await close?.();
        },
      },
    });
  } catch (error) {
    await close?.();
    throw error;
  }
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
  return { identity: device ? await loadDeviceIdentity(device, newborn) : newborn, device };
}

const printErrors: Log = ({ level, service, text }) => {
  if (level === "error") console.error(`${service}: ${text}`);
};
