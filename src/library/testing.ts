/**
 * Tests custom services and bots without a server. Complete naras, with real signatures and
 * validation, run on an in-memory network under a virtual clock. Works with any test runner on
 * Node.
 *
 * @module nara-tab/testing
 */

import { createSystemClock } from "../adapters/clock.ts";
import { createNodeCrypto } from "../adapters/crypto/server-crypto.ts";
import type { LogLine } from "../nara/base/ports.ts";
import { encodeBase64 } from "../nara/codec/base64.ts";
import { mintIdentity } from "../nara/identity/identity.ts";
import type { Service } from "../nara/runtime/service.ts";
import { createMemoryServer } from "../server/testing/memory-server.ts";
import { createSimulation } from "../simulation/simulation.ts";
import type { VirtualClock } from "../simulation/virtual-clock.ts";
import { createLibraryNara, type LibraryNara } from "./library-nara.ts";
import { type NaraOptions, parseIdentity, validateNaraOptions } from "./options.ts";

export {
  createVirtualClock,
  type Duration,
  type VirtualClock,
  type Work,
} from "../simulation/virtual-clock.ts";

/** A village in memory: a plaza, a mesh, and a server for mail and sync. It has no residents. */
export interface TestNetwork {
  /** The clock of all naras. Time stands still until you advance it. */
  readonly clock: VirtualClock;
  /** The log of all naras, oldest line first. Errors in services and listeners appear here. */
  readonly log: readonly LogLine[];
  /**
   * Creates a nara without starting it, so that you can add listeners first. Start it with
   * `await network.run(nara.start())`.
   */
  create<Custom extends Service = never>(options?: JoinOptions<Custom>): LibraryNara<Custom>;
  /** Creates and starts a nara, and advances the clock by ten seconds, so that it meets the others. */
  join<Custom extends Service = never>(options?: JoinOptions<Custom>): Promise<LibraryNara<Custom>>;
  /**
   * Advances the clock until `promise` settles, and returns its result. Wrap each command that
   * waits for another nara: `await network.run(alice.play(bob.name, "rock"))`.
   *
   * @throws if the promise is still pending after ten virtual minutes
   */
  run<Value>(promise: Promise<Value>): Promise<Value>;
  /** Cuts a nara off the mesh, so that requests to it fail. Broadcasts and mail still work. */
  disconnect(nara: { readonly name: string }): void;
  /** Undoes `disconnect`. */
  reconnect(nara: { readonly name: string }): void;
}

/** The options of `createNara` that apply here. Pass the `soul` of a stopped nara to restart it. */
export type JoinOptions<Custom extends Service = never> = Pick<
  NaraOptions<Custom>,
  "services" | "nickname" | "soul" | "name" | "device"
>;

const serverUrl = "http://nara.test";
const meetingMs = 10_000;
const runStepMs = 50;
const maxRunMs = 600_000;

/**
 * Creates an empty network. It holds no timers or sockets, so it needs no cleanup.
 *
 * @example
 * ```js
 * const network = createTestNetwork();
 * const alice = await network.join({ services: [knocksService] });
 * const bob = await network.join({ services: [knocksService] });
 * const result = await network.run(alice.knockAt(bob.name));
 * ```
 *
 * @param seed determines the names, personalities and random choices of all naras
 */
export function createTestNetwork(seed = 1): TestNetwork {
  const { clock, crypto, mesh, createPorts } = createSimulation({
    crypto: createNodeCrypto(createSystemClock()),
    fixedLatencyMs: { plaza: 0, mesh: 0 },
  });
  const server = createMemoryServer(clock);
  const log: LogLine[] = [];
  let created = 0;

  const run: TestNetwork["run"] = async (promise) => {
    let isSettled = false;
    void Promise.allSettled([promise]).then(() => {
      isSettled = true;
    });
    await clock.settle();
    for (let elapsedMs = 0; !isSettled; elapsedMs += runStepMs) {
      if (elapsedMs >= maxRunMs)
        throw new Error("The promise is pending after ten virtual minutes.");
      await clock.advance(runStepMs);
    }
    return promise;
  };

  const create = <Custom extends Service>(options: JoinOptions<Custom> = {}) => {
    validateNaraOptions({ ...options, server: serverUrl });
    if ("dataDir" in options)
      throw new TypeError('A test network has no "dataDir". Use "soul" to restart a nara.');
    created += 1;
    // Unlike the name, the node id is unique even if two naras have the same soul.
    const ports = createPorts(`${seed} ${created}`);
    const identity = parseIdentity(options) ?? mintIdentity(ports.random.bytes(32));
    const { name } = identity;
    const publicKey = encodeBase64(crypto.keyPair(identity.soul.seed).publicKey);
    const connection = server.createConnection({ name, key: publicKey });
    // The nara's name serves as its mesh address.
    mesh.list({ name, publicKey, meshIp: name });
    return createLibraryNara<Custom>({
      ...options,
      identity,
      serverUrl,
      server: connection,
      transport: {
        open: () => void connection.connect(),
        close: async () => connection.disconnect(),
      },
      ports: { ...ports, mesh: mesh.join(name), log: (line) => void log.push(line) },
    }).nara;
  };

  return {
    clock,
    log,
    run,
    create,
    async join(options) {
      const nara = create(options);
      await run(nara.start());
      await clock.advance(meetingMs);
      return nara;
    },
    disconnect: ({ name }) => mesh.cut(name),
    reconnect: ({ name }) => mesh.restore(name),
  };
}
