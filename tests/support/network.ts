/** Several naras on one plaza and one mesh, under virtual time. */
import { createSystemClock } from "../../src/adapters/clock.ts";
import { createNodeCrypto, createServerCrypto } from "../../src/adapters/crypto/server-crypto.ts";
import {
  type Crypto,
  type ErasedNaras,
  type Guide,
  type MeshTransport,
  noMesh,
  type Plaza,
} from "../../src/nara/base/ports.ts";
import type { ServerApi } from "../../src/nara/base/server-api.ts";
import type { CurrentTexts } from "../../src/nara/base/texts.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import type { HostInfo, MemoryProfile } from "../../src/nara/identity/host.ts";
import { createIdentity } from "../../src/nara/identity/identity.ts";
import type { Manners } from "../../src/nara/identity/manners.ts";
import { bindSoul } from "../../src/nara/identity/soul.ts";
import type { CreateEndpoint } from "../../src/nara/mesh/endpoints/endpoint.ts";
import { acquaintancesEndpoint } from "../../src/nara/mesh/endpoints/resident-endpoints.ts";
import { createNara, type Nara, type NaraDeps } from "../../src/nara/nara.ts";
import type { CheckpointSchedule } from "../../src/nara/runtime/settings.ts";
import { createAwaitedCrypto } from "../../src/nara/testing/awaited-crypto.ts";
import { createInMemoryMesh, type InMemoryMesh } from "../../src/nara/testing/in-memory-mesh.ts";
import {
  createInMemoryPlaza,
  type InMemoryPlaza,
  type PlazaTraffic,
} from "../../src/nara/testing/in-memory-plaza.ts";
import { createSeededRandom } from "../../src/nara/testing/seeded-random.ts";
import { createVirtualClock, type VirtualClock } from "../../src/nara/testing/virtual-clock.ts";
import type { TransportChoice } from "../../src/nara/view/view.ts";

/** As on a server: Node signs, and each signature is verified once for all naras. */
export const realCrypto = createServerCrypto(createNodeCrypto(createSystemClock()));

export interface Network {
  readonly clock: VirtualClock;
  readonly broker: InMemoryPlaza;
  readonly mesh: InMemoryMesh;
  /** Signs and verifies for all naras of this network. */
  readonly crypto: Crypto;
  /** All errors that naras logged, oldest first. */
  readonly errors: readonly string[];
  /**
   * Starts a nara. The same name and `seed` give the same soul. Without `meshIp` it has no mesh.
   */
  join(
    name: string,
    options?: {
      readonly seed?: string;
      readonly plaza?: Plaza;
      readonly server?: ServerApi | undefined;
      readonly erasures?: ErasedNaras;
      readonly meshIp?: string;
      readonly memory?: MemoryProfile;
      readonly transport?: TransportChoice;
      readonly manners?: Manners;
      readonly host?: HostInfo;
      readonly guides?: readonly Guide[];
      readonly checkpointSchedule?: CheckpointSchedule;
      readonly extraEndpoints?: readonly CreateEndpoint[];
      readonly mayHaveNote?: boolean;
      readonly deviceStore?: NaraDeps["device"];
      readonly extraServices?: NonNullable<NaraDeps["extraServices"]>;
      /** How far its wall clock is ahead. */
      readonly clockSkewMs?: number;
      readonly onLog?: (text: string) => void;
      /** Its soul was made just now. */
      readonly isNewborn?: boolean;
      /** Tells the devices apart if the same nara runs on several. */
      readonly device?: string;
      readonly earlierLife?: NaraDeps["earlierLife"];
      readonly onReplaced?: () => void;
      readonly hidesStrangers?: () => boolean;
      readonly texts?: CurrentTexts;
      /** Gets the chaus that the nara leaves with its relay. Without it, there is no relay. */
      readonly leaveChau?: (event: string) => void;
      /** Changes the connection to the mesh, as a server does for its residents. */
      readonly wrapMesh?: (mesh: MeshTransport) => MeshTransport;
      /** The caller starts the nara, because it needs memories first. */
      readonly startsLater?: boolean;
    },
  ): Nara;
  /** Calls `listener` with each parsed message on this topic, immediately after it was published. */
  onPublished(topic: string, listener: (message: Record<string, unknown>) => void): Promise<void>;
  /** The parsed messages on all topics that begin with `topic`. */
  published(topic: string, from?: string): readonly Record<string, unknown>[];
}

export interface NetworkSettings {
  readonly startNs?: bigint;
  /** Delay of each message on the plaza. */
  readonly plazaLatencyMs?: number;
  /** In each direction. */
  readonly meshLatencyMs?: number;
  /** Default: real signatures. */
  readonly crypto?: Crypto;
  /** How long each verification takes, to simulate a busy machine. */
  readonly verifyMs?: number;
}

export function createNetwork(settings: NetworkSettings = {}): Network {
  const { startNs, plazaLatencyMs = 0, meshLatencyMs = 0, verifyMs = 0 } = settings;
  const { crypto: baseCrypto = realCrypto } = settings;
  const clock = createVirtualClock(startNs === undefined ? {} : { startNs });
  const broker = createInMemoryPlaza({ clock, latencyMs: plazaLatencyMs });
  const awaited = createAwaitedCrypto(baseCrypto, clock);
  const crypto = verifyMs === 0 ? awaited : withDelayedVerify(awaited, clock, verifyMs);
  const errors: string[] = [];
  const mesh = createInMemoryMesh({ clock, latencyMs: meshLatencyMs });

  return {
    clock,
    broker,
    errors,
    mesh,
    crypto: baseCrypto,
    join(name, options = {}) {
      const { seed = `${name} of the seed`, plaza = broker.plaza, meshIp, ...others } = options;
      const {
        guides = [],
        leaveChau,
        device = name,
        startsLater = false,
        isNewborn = false,
        wrapMesh,
        clockSkewMs = 0,
        onLog,
        deviceStore,
        server,
        erasures,
        ...ways
      } = others;
      const plain = meshIp === undefined ? noMesh : mesh.join(meshIp);
      const transport = wrapMesh?.(plain) ?? plain;
      const nara = createNara({
        // Any nara of a test may be a guide.
        extraEndpoints: [acquaintancesEndpoint],
        ...ways,
        device: deviceStore,
        identity: { ...createIdentity(bindSoul(seedOf(seed), name), name), isNewborn },
        ports: {
          clock: { ...clock, nowNs: () => clock.nowNs() + BigInt(clockSkewMs) * 1_000_000n },
          crypto,
          server,
          ...(erasures && { erasures }),
          plaza: {
            ...plaza,
            connect: (attempt) => plaza.connect({ ...attempt, clientId: device }),
          },
          mesh: { ...transport, guides: () => guides, ...(leaveChau && { leaveChau }) },
          random: createSeededRandom(device),
          log: (line) => {
            onLog?.(line.text);
            if (line.level === "error") errors.push(`${line.service}: ${line.text}`);
          },
        },
      });
      // With slow verification the clock must advance while naras are busy.
      if (verifyMs === 0) clock.beforeNext(() => nara.runtime.settled());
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

export const onlineStates = (nara: Nara): Record<string, string> =>
  Object.fromEntries(nara.view().neighbours.map(({ name, online }) => [name, online]));

const hasTopicPrefix = ({ topic }: PlazaTraffic, prefix: string): boolean =>
  topic.startsWith(prefix);

/** The seed of a soul. `join` uses `${name} of the seed` as its text. */
export const seedOf = (text: string): Uint8Array => {
  const seed = new Uint8Array(32).fill(0x2e);
  seed.set(utf8(text).subarray(0, 32));
  return seed;
};
