/**
 * A simulated server with residents and the server API, for tests of mail and sync between users
 * who open and close their pages.
 */

import type { AppNara } from "../../src/app/app-nara.ts";
import { appPorts, type DeviceStore } from "../../src/app/base/app-ports.ts";
import { hpke } from "../../src/app/base/hpke.ts";
import type { ServerApi } from "../../src/app/base/server-api.ts";
import { createSealedBox } from "../../src/app/services/friends/sealed-box.ts";
import { createMemoryDevice } from "../../src/app/testing/memory-device.ts";
import type { Result } from "../../src/nara/base/result.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { builtInService } from "../../src/nara/runtime/service.ts";
import {
  createMemoryServer,
  type MemoryConnection,
  type MemoryServerOptions,
} from "../../src/server/testing/memory-server.ts";
import { type AppNetwork, createAppNetwork } from "./app-network.ts";
import { realCrypto, seedOf } from "./network.ts";

/** With `server: undefined`, the nara has no server and its name is not claimed. */
type OpenOptions = NonNullable<Parameters<AppNetwork["join"]>[1]> & {
  /** Wraps the nara's connection to the server, for example to lose messages. */
  readonly wrapServer?: (connection: MemoryConnection) => ServerApi;
  /** The village in which the server API sees the nara. */
  readonly village?: number;
};

const keyOf = (name: string, seed = `${name} of the seed`): string =>
  encodeBase64(realCrypto.keyPair(seedOf(seed)).publicKey);

/**
 * Starts the network. It uses real keys, because mail is encrypted to them.
 *
 * @param network pass a network if `options.store` must share its clock.
 */
export async function startPostNetwork(
  options: MemoryServerOptions = {},
  network = createAppNetwork({ meshLatencyMs: 20 }),
) {
  const { clock } = network;
  const server = createMemoryServer(clock, { latencyMs: 20, ...options });
  const bootstrapPeers = ["resident-0", "resident-1"].map((name) => ({
    name,
    publicKey: keyOf(name),
  }));
  const residents = bootstrapPeers.map(({ name }, index) =>
    network.join(name, {
      meshIp: `100.64.0.${index + 1}`,
      bootstrapPeers,
      ...(options.blocklist && { isBlocked: options.blocklist.hasNara }),
    }),
  );
  await clock.pass({ seconds: 10 });
  const devices = new Map<string, DeviceStore>();
  const connections = new WeakMap<AppNara, MemoryConnection>();
  let pages = 0;

  /** Advances the virtual time by `seconds` while `work` runs, and returns its result. */
  const during = async <Output>(work: Promise<Output>, seconds = 2): Promise<Output> =>
    (await Promise.all([work, clock.pass({ seconds })]))[0];

  const connectionOf = (nara: AppNara): MemoryConnection => {
    const connection = connections.get(nara);
    if (connection === undefined) throw new Error(`${nara.name} was not opened in this network`);
    return connection;
  };

  return {
    ...network,
    server,
    store: server.store,
    residents,
    during,
    connectionOf,
    /**
     * Opens a nara's page. Each name keeps its device storage between calls, unless `deviceStore`
     * is given.
     */
    async open(name: string, { wrapServer, village = 1, ...join }: OpenOptions = {}) {
      const deviceStore = devices.get(name) ?? createMemoryDevice();
      devices.set(name, deviceStore);
      const connection = server.createConnection({ name, key: keyOf(name, join.seed), village });
      if (!("server" in join)) await connection.connect();
      pages += 1;
      const nara = network.join(name, {
        meshIp: `100.64.${1 + (pages >> 8)}.${pages & 255}`,
        bootstrapPeers,
        deviceStore,
        device: `${name} ${pages}`,
        server: wrapServer?.(connection) ?? connection,
        ...join,
      });
      connections.set(nara, connection);
      await clock.pass({ seconds: 10 });
      return nara;
    },
    close: (nara: AppNara) => during(nara.stop().finally(connections.get(nara)?.disconnect), 3),
    /**
     * Runs a command while time advances, and returns its value.
     *
     * @throws if the command returns an error.
     */
    async done<Value>(command: Promise<Result<Value, unknown>>, seconds = 2): Promise<Value> {
      const result = await during(command, seconds);
      if (!result.ok) throw new Error(JSON.stringify(result.error));
      return result.value;
    },
  };
}

/** Gives a test the means to send mail that the friends service would not send. */
export const mailTools = builtInService({
  name: "mail-tools",
  needs: { ports: appPorts },
  setup: (nara, { ports: { server } }) => ({
    ...nara,
    server,
    sealedBox: createSealedBox(nara.keyPair, nara.identity.soul.seed, nara.crypto, hpke),
  }),
});
