/** A simulated server with its API, and users who open and close their pages. */

import type { Outcome } from "../../src/nara/base/outcome.ts";
import type { DeviceStore } from "../../src/nara/base/ports.ts";
import type { ServerApi } from "../../src/nara/base/server-api.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { createMemoryDevice } from "../../src/nara/testing/memory-device.ts";
import {
  createMemoryServer,
  type MemoryConnection,
  type MemoryServerOptions,
} from "./memory-server.ts";
import { createNetwork, type Network, realCrypto, seedOf } from "./network.ts";

/** With `server: undefined`, the nara has no server and its name is not claimed. */
type OpenOptions = NonNullable<Parameters<Network["join"]>[1]> & {
  /** Intercepts the nara's connection, for example to lose messages. */
  readonly wrapServer?: (connection: MemoryConnection) => ServerApi;
  /** The village in which the server API sees the nara. */
  readonly village?: number;
};

const keyOf = (name: string, seed = `${name} of the seed`): string =>
  encodeBase64(realCrypto.keyPair(seedOf(seed)).publicKey);

/**
 * Its keys are real, because mail is sealed for them.
 *
 * @param network pass one if `options.store` needs its clock
 */
export async function startPostNetwork(
  options: MemoryServerOptions = {},
  network = createNetwork({ meshLatencyMs: 20 }),
) {
  const { clock } = network;
  const server = createMemoryServer(clock, { latencyMs: 20, ...options });
  const guides = ["resident-0", "resident-1"].map((name) => ({ name, publicKey: keyOf(name) }));
  const residents = guides.map(({ name }, at) =>
    network.join(name, { meshIp: `100.64.0.${at + 1}`, guides }),
  );
  await clock.pass({ seconds: 10 });
  const devices = new Map<string, DeviceStore>();
  const connections = new WeakMap<Nara, MemoryConnection>();
  let pages = 0;

  /** Lets a few seconds pass while a command runs. */
  const during = async <Result>(work: Promise<Result>, seconds = 2): Promise<Result> =>
    (await Promise.all([work, clock.pass({ seconds })]))[0];

  const connectionOf = (nara: Nara): MemoryConnection => {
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
    /** Each name has its own device, unless `deviceStore` is given. */
    async open(name: string, { wrapServer, village = 1, ...join }: OpenOptions = {}) {
      const deviceStore = devices.get(name) ?? createMemoryDevice();
      devices.set(name, deviceStore);
      const connection = server.createConnection({ name, key: keyOf(name, join.seed), village });
      if (!("server" in join)) await connection.connect();
      pages += 1;
      const nara = network.join(name, {
        meshIp: `100.64.${1 + (pages >> 8)}.${pages & 255}`,
        guides,
        deviceStore,
        device: `${name} ${pages}`,
        server: wrapServer?.(connection) ?? connection,
        ...join,
      });
      connections.set(nara, connection);
      await clock.pass({ seconds: 10 });
      return nara;
    },
    close: (nara: Nara) => during(nara.stop().finally(connections.get(nara)?.disconnect), 3),
    /** The value of a command. @throws if it is refused */
    async done<Value>(command: Promise<Outcome<Value>>, seconds = 2): Promise<Value> {
      const outcome = await during(command, seconds);
      if (!outcome.ok) throw new Error(outcome.refusal);
      return outcome.value;
    },
  };
}
