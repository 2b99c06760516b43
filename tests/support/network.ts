/**
 * An in-memory network for tests: naras that share one plaza and one mesh, under virtual
 * time.
 */

import { createSystemClock } from "../../src/adapters/clock.ts";
import { createNodeCrypto, createServerCrypto } from "../../src/adapters/crypto/server-crypto.ts";
import type {
  BootstrapPeer,
  Crypto,
  ErasedNaras,
  Log,
  MeshTransport,
} from "../../src/nara/base/ports.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import type { HostInfo, MemoryProfile } from "../../src/nara/identity/host.ts";
import { createIdentity } from "../../src/nara/identity/identity.ts";
import type { NaraPreferences } from "../../src/nara/identity/preferences.ts";
import { bindSoul } from "../../src/nara/identity/soul.ts";
import type { CreateEndpoint } from "../../src/nara/mesh/endpoints/endpoint.ts";
import type { TransportChoice } from "../../src/nara/mesh/transport-mode.ts";
import { createNara, type Nara, type NaraDeps } from "../../src/nara/nara.ts";
import type { CheckpointSchedule } from "../../src/nara/runtime/settings.ts";
import type { InMemoryMesh, MeshTraffic } from "../../src/simulation/in-memory-mesh.ts";
import type { InMemoryPlaza, PlazaTraffic } from "../../src/simulation/in-memory-plaza.ts";
import { createSimulation, type Simulation } from "../../src/simulation/simulation.ts";
import type { VirtualClock } from "../../src/simulation/virtual-clock.ts";

/**
 * Real Ed25519 as on a server: Node's implementation, with each signature verified only once for
 * all naras.
 */
export const realCrypto = createServerCrypto(createNodeCrypto(createSystemClock()));

export interface JoinOptions {
  readonly seed?: string;
  readonly plaza?: InMemoryPlaza["plaza"];
  readonly erasures?: ErasedNaras;
  readonly isBlocked?: (...namesOrKeys: readonly string[]) => boolean;
  readonly meshIp?: string;
  readonly memory?: MemoryProfile;
  readonly transport?: TransportChoice;
  readonly preferences?: NaraPreferences;
  readonly host?: HostInfo;
  readonly bootstrapPeers?: readonly BootstrapPeer[];
  readonly checkpointSchedule?: CheckpointSchedule;
  readonly extraEndpoints?: readonly CreateEndpoint[];
  readonly mayHaveNote?: boolean;
  readonly services?: NonNullable<NaraDeps["services"]>;
  /** How far the nara's wall clock is ahead of the network's clock. */
  readonly clockSkewMs?: number;
  readonly onLog?: (text: string) => void;
  /** Whether the nara's soul has only just been created. */
  readonly isNewborn?: boolean;
  /**
   * The MQTT client id and random seed, which distinguish several devices of the same nara.
   * Default: the name.
   */
  readonly device?: string;
  readonly earlierLife?: NaraDeps["earlierLife"];
  /**
   * Receives each last will (chau) that the nara registers with its relay. If omitted, there is
   * no relay.
   */
  readonly setLastWill?: (event: string | undefined) => void;
  /** Wraps the mesh transport, as a server does for its residents. */
  readonly wrapMesh?: (mesh: MeshTransport) => MeshTransport;
  /** Leaves it to the caller to start the nara, for example after restoring its events. */
  readonly startsLater?: boolean;
}

export interface Network<Member = Nara, Options = JoinOptions>
  extends Pick<Simulation, "clock" | "createPorts"> {
  readonly broker: InMemoryPlaza;
  readonly mesh: InMemoryMesh;
  /** Signs and verifies for all naras of this network. */
  readonly crypto: Crypto;
  /** All errors that naras logged, oldest first. */
  readonly errors: readonly string[];
  /**
   * Starts a nara. The same name and `seed` give the same soul. Without `meshIp`, the nara has no
   * mesh.
   */
  join(name: string, options?: Options): Member;
  /** Calls `listener` with each parsed message on this topic, immediately after it was published. */
  onPublished(topic: string, listener: (message: Record<string, unknown>) => void): Promise<void>;
  /** Returns the parsed messages on all topics that begin with `topic`. */
  published(topic: string, from?: string): readonly Record<string, unknown>[];
}

export interface NetworkSettings {
  readonly startNs?: bigint;
  /** Delay of each message on the plaza. */
  readonly plazaLatencyMs?: number;
  /** The one-way latency of the mesh. */
  readonly meshLatencyMs?: number;
  /** Default: real signatures. */
  readonly crypto?: Crypto;
  /** How long each verification takes, to simulate a busy machine. */
  readonly verifyMs?: number;
  /** Receives the log lines of all naras. */
  readonly log?: Log;
}

/** Creates a network of naras that run only the protocol. See app-network.ts for the app. */
export const createNetwork = (settings: NetworkSettings = {}): Network =>
  createNetworkOf(createNara, settings);

export function createNetworkOf<Member extends Nara, Options extends JoinOptions>(
  create: (deps: NaraDeps, options?: Options) => Member,
  settings: NetworkSettings,
): Network<Member, Options> {
  const { plazaLatencyMs = 0, meshLatencyMs = 0, verifyMs = 0 } = settings;
  const { crypto: baseCrypto = realCrypto } = settings;
  const published: PlazaTraffic[] = [];
  const exchanged: MeshTraffic[] = [];
  const { clock, crypto, plaza, mesh, createPorts } = createSimulation({
    ...settings,
    crypto: baseCrypto,
    fixedLatencyMs: { plaza: plazaLatencyMs, mesh: meshLatencyMs },
    onPublished: (sent) => published.push(sent),
    onExchanged: (exchange) => exchanged.push(exchange),
  });
  const broker = { ...plaza, traffic: published };
  const errors: string[] = [];

  return {
    clock,
    broker,
    errors,
    createPorts,
    mesh: { ...mesh, traffic: exchanged },
    crypto: baseCrypto,
    join(name, options) {
      const {
        seed = `${name} of the seed`,
        plaza = broker.plaza,
        meshIp,
        bootstrapPeers = [],
        setLastWill,
        device = name,
        startsLater = false,
        isNewborn = false,
        wrapMesh,
        clockSkewMs = 0,
        onLog,
        erasures,
        isBlocked,
        ...naraOptions
      }: JoinOptions = options ?? {};
      broker.routeGreetings(bootstrapPeers.map((peer) => peer.name));
      const ports = createPorts(device, meshIp);
      const nara = create(
        {
          // Every nara serves this endpoint, because any of them may be a bootstrap peer.
          ...naraOptions,
          identity: { ...createIdentity(bindSoul(seedOf(seed), name), name), isNewborn },
          ports: {
            ...ports,
            clock: { ...clock, nowNs: () => clock.nowNs() + BigInt(clockSkewMs) * 1_000_000n },
            crypto: verifyMs === 0 ? crypto : withDelayedVerify(crypto, clock, verifyMs),
            ...(erasures && { erasures }),
            ...(isBlocked && { isBlocked }),
            plaza: {
              ...plaza,
              connect: (attempt) =>
                plaza.connect({ ...attempt, clientId: device }, attempt.clientId),
            },
            mesh: {
              ...(wrapMesh?.(ports.mesh) ?? ports.mesh),
              bootstrapPeers: () => bootstrapPeers,
              ...(setLastWill && { setLastWill }),
            },
            log: (line) => {
              onLog?.(line.text);
              settings.log?.(line);
              if (line.level === "error") errors.push(`${line.service}: ${line.text}`);
            },
          },
        },
        options,
      );
      if (!startsLater) nara.start();
      return nara;
    },
    async onPublished(topic, listener) {
      const link = broker.plaza.connect({
        clientId: "listener",
        onOpen: () => {},
        onClosed: () => {},
        onFrame: ({ payload }) => listener(JSON.parse(fromUtf8(payload))),
      });
      await clock.pass({ ms: 1 });
      await link.subscribe(topic);
    },
    published: (topic, from) =>
      broker.traffic
        .filter(
          (entry) => hasTopicPrefix(entry, topic) && (from === undefined || entry.from === from),
        )
        .map(({ payload }) => JSON.parse(fromUtf8(payload))),
  };
}

const withDelayedVerify = (crypto: Crypto, clock: VirtualClock, verifyMs: number): Crypto => ({
  ...crypto,
  verify: (claims) =>
    new Promise((resolve) => {
      clock.after(verifyMs, () => resolve(crypto.verify(claims)));
    }),
});

export const onlineStates = (nara: Nara): Record<string, string | undefined> =>
  Object.fromEntries(nara.neighbours().map(({ name, life }) => [name, life.online]));

const hasTopicPrefix = ({ topic }: PlazaTraffic, prefix: string): boolean =>
  topic.startsWith(prefix);

/**
 * Pads a text to the 32-byte seed of a soul. By default, `join` uses the text `${name} of the
 * seed`.
 */
export const seedOf = (text: string): Uint8Array => {
  const seed = new Uint8Array(32).fill(0x2e);
  seed.set(utf8(text).subarray(0, 32));
  return seed;
};
