/**
 * Tests custom services and bots without a server. Complete naras, with real signatures and
 * validation, run on an in-memory network under a virtual clock, with faults such as partitions and
 * crashes. Works with any test runner on Node.
 *
 * @module nara-tab/testing
 */

import { createSystemClock } from "../adapters/clock.ts";
import { createNodeCrypto } from "../adapters/crypto/server-crypto.ts";
import { createMemoryDevice } from "../app/testing/memory-device.ts";
import type { LogLine } from "../nara/base/ports.ts";
import { encodeBase64 } from "../nara/codec/base64.ts";
import type { Service } from "../nara/runtime/service.ts";
import { createMemoryServer } from "../server/testing/memory-server.ts";
import { createSeededRandom } from "../simulation/seeded-random.ts";
import { createSimulation } from "../simulation/simulation.ts";
import type { VirtualClock } from "../simulation/virtual-clock.ts";
import { mintAsWished, validatePersonality } from "./attentive.ts";
import { createLibraryNara } from "./library-nara.ts";
import type { Nara } from "./nara-controls.ts";
import { type NaraOptions, parseIdentity, validateNaraOptions } from "./options.ts";
import { createReplaceableNara } from "./replaceable-nara.ts";
import { createFaults, type Faults, type TestNara } from "./test-faults.ts";
import { createTestHost, type TestHost } from "./test-host.ts";

export {
  createVirtualClock,
  type Duration,
  type VirtualClock,
  type Work,
} from "../simulation/virtual-clock.ts";
export type { Faults, ImpairOptions, TestNara } from "./test-faults.ts";

/** A village in memory: a plaza, a mesh, and a server for mail and sync. It has no residents. */
export interface TestNetwork extends Faults {
  /** The clock of all naras. Time stands still until you advance it. */
  readonly clock: VirtualClock;
  /** The log of all naras, oldest line first. Errors in services and listeners appear here. */
  readonly log: readonly LogLine[];
  /**
   * Creates a nara without starting it, so that you can add listeners first. Start it with
   * `await network.run(nara.start())`.
   */
  create<Custom extends Service = never>(options?: JoinOptions<Custom>): Nara<Custom>;
  /** Creates and starts a nara, and advances the clock by ten seconds, so that it meets the others. */
  join<Custom extends Service = never>(options?: JoinOptions<Custom>): Promise<Nara<Custom>>;
  /**
   * Advances the clock until `promise` settles, and returns its result. Wrap each command that
   * waits for another nara: `await network.run(alice.play(bob.name, "rock"))`.
   *
   * @throws if the promise is still pending after ten virtual minutes
   */
  run<Value>(promise: Promise<Value>): Promise<Value>;
  /**
   * Starts a nara again, as `join` does, and returns the new instance. If the nara is still running,
   * it crashes first. It keeps its soul, options and stored user data, and loses its ledger, its
   * listeners and the state of its services. Neighbours may send it their events again.
   *
   * @throws `ConnectionError` if the nara is cut off from the plaza
   */
  restart<Instance extends TestNara>(nara: Instance): Promise<Instance>;
}

/** The options of `createNara` that apply here. By default, `device` is a new store in memory. */
export type JoinOptions<Custom extends Service = never> = Pick<
  NaraOptions<Custom>,
  "services" | "nickname" | "soul" | "name" | "attentive" | "device"
>;

/** What all instances of a restarted nara share. */
interface Member {
  readonly host: TestHost;
  createInstance(): TestNara & Pick<Nara, "start">;
}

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
 * @param seed determines the names, personalities and random choices of all naras, and which
 * messages are lost, delayed or duplicated
 */
export function createTestNetwork(seed = 1): TestNetwork {
  const simulation = createSimulation({
    seed,
    crypto: createNodeCrypto(createSystemClock()),
    // Time must pass between two equal requests, or the second would be rejected as a replay.
    linkQuality: { latencyMs: { least: 1, most: 1 } },
  });
  const { clock, crypto, mesh } = simulation;
  const server = createMemoryServer(clock);
  const log: LogLine[] = [];
  const members = new WeakMap<TestNara, Member>();
  let created = 0;

  const memberOf = (nara: TestNara): Member => {
    const member = members.get(nara);
    if (member === undefined) throw new TypeError("Expected a nara of this test network.");
    return member;
  };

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
    if ("dataDir" in options || "database" in options)
      throw new TypeError(
        'A test network has no "dataDir" or "database". Use restart() to keep the data.',
      );
    created += 1;
    // Unlike the name, the node id is unique even if two naras have the same soul.
    const node = `${seed} ${created}`;
    const random = createSeededRandom(node);
    const identity = parseIdentity(options) ?? mintAsWished(options, random);
    validatePersonality(options, identity);
    const { name } = identity;
    const publicKey = encodeBase64(crypto.keyPair(identity.soul.seed).publicKey);
    // The nara's name serves as its mesh address.
    mesh.list({ name, publicKey, meshIp: name });
    const host = createTestHost(simulation, {
      node,
      device: options.device ?? createMemoryDevice(),
      createPorts: () => ({
        ...simulation.createPorts(node, name),
        random,
        log: (line) => void log.push(line),
      }),
      createConnection: () => server.createConnection({ name, key: publicKey }),
    });
    const boot = (isReplacement: boolean) =>
      createLibraryNara<Custom>({ ...options, ...host.boot(), identity, serverUrl, isReplacement })
        .nara;
    const createInstance = (): Nara<Custom> => {
      const nara = createReplaceableNara(boot(false), { reopen: async () => boot(true) });
      members.set(nara, { host, createInstance });
      return nara;
    };
    return createInstance();
  };

  const startAndMeet = async <Instance extends Pick<Nara, "start">>(nara: Instance) => {
    await run(nara.start());
    await clock.advance(meetingMs);
    return nara;
  };

  return {
    ...createFaults(simulation, (nara) => memberOf(nara).host),
    clock,
    log,
    run,
    create,
    join: async (options) => startAndMeet(create(options)),
    async restart(nara) {
      const restarted: TestNara = await startAndMeet(memberOf(nara).createInstance());
      // The new instance has the same services, and therefore the same type.
      return restarted as typeof nara;
    },
  };
}
