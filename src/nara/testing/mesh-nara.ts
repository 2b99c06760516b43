/**
 * A partial nara for tests of the mesh endpoints. Its keyring, ledger, event verification and
 * endpoints are real, but it runs no services.
 */
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { createSeededRandom } from "../../simulation/seeded-random.ts";
import type { Personality } from "../base/appearance.ts";
import type { DropReason } from "../base/drops.ts";
import type {
  Clock,
  Crypto,
  KeyPair,
  MeshHandler,
  MeshHeaders,
  MeshResponse,
} from "../base/ports.ts";
import { encodeBase64 } from "../codec/base64.ts";
import { utf8 } from "../codec/utf8.ts";
import type { Coordinate } from "../identity/barrio.ts";
import { createIdentity } from "../identity/identity.ts";
import { trustAll } from "../ledger/event-trust.ts";
import { createLedger, type Ledger } from "../ledger/ledger.ts";
import type { EndpointDeps, MeshNeighbour } from "../mesh/endpoints/endpoint.ts";
import { residentEndpoints } from "../mesh/endpoints/resident-endpoints.ts";
import { createWorkBudget } from "../mesh/endpoints/work-budget.ts";
import { createMeshRouter } from "../mesh/router.ts";
import { createZineContents } from "../sync/zine.ts";
import { createEventVerifier } from "../trust/event-verifier.ts";
import { createIngestion, type Ingestion } from "../trust/ingestion.ts";
import { createKeyring } from "../trust/keyring.ts";
import { mintSoul } from "./mint-soul.ts";

export interface MeshIdentity {
  readonly name: string;
  readonly id: string;
  /** Base64. */
  readonly publicKey: string;
}

export interface MeshNaraSettings {
  readonly me: MeshIdentity;
  readonly keyPair: KeyPair;
  readonly clock: Clock;
  /** Verifies signatures. Defaults to the real Ed25519 implementation (@noble). */
  readonly crypto?: Crypto;
  /** The naras whose keys are known. */
  readonly known: readonly MeshIdentity[];
  readonly neighbours?: readonly MeshNeighbour[];
  readonly meshIp?: string;
  readonly coordinates?: Coordinate | undefined;
  /** Without a personality, the nara accepts all kinds of events. */
  readonly personality?: Personality;
  readonly more?: Partial<EndpointDeps>;
}

export interface MeshNara {
  readonly ledger: Ledger;
  readonly keyring: ReturnType<typeof createKeyring>;
  readonly drops: readonly DropReason[];
  /** One `"name atS"` entry for each time that a request showed a peer to be online. */
  readonly heardFrom: readonly string[];
  readonly handle: MeshHandler;
  readonly ingestion: Ingestion;
}

const averagePersonality: Personality = { chill: 50, sociability: 50, agreeableness: 50 };
const noble = createNobleCrypto();

export function createMeshNara(settings: MeshNaraSettings): MeshNara {
  const { me, clock, known, keyPair, neighbours = [], crypto = noble } = settings;
  const keyring = createKeyring(me, clock.monotonicMs);
  for (const { name, id, publicKey } of known) {
    if (name !== me.name) keyring.pin(name, id, publicKey);
  }
  const tierOf = trustAll;
  const ledger = createLedger({ capacity: 80_000 });
  const drops: DropReason[] = [];
  const heardFrom: string[] = [];
  const countDrop = (reason: DropReason, count = 1): void =>
    void drops.push(...Array<DropReason>(count).fill(reason));
  const verifier = createEventVerifier({ clock, crypto, keyring, tierOf, me: me.name });
  const personality = settings.personality ?? averagePersonality;
  const ingestion = createIngestion({
    verifier,
    ledger,
    me: me.name,
    directory: keyring,
    tierOf,
    personality,
    clock,
    countDrop: (reason) => countDrop(reason),
  });
  const zineContentsAt = createZineContents(ledger, {
    me: me.name,
    isSecondHand: () => false,
    certainPresenceOf: () => "ONLINE",
    recentReports: () => [],
  });
  const handle = createMeshRouter({
    me,
    keyPair,
    clock,
    random: createSeededRandom("mesh"),
    crypto,
    directory: keyring,
    ledger,
    ingestion,
    workBudget: createWorkBudget({ clock, tierOf: () => "new" }),
    meshIp: () => settings.meshIp,
    coordinates: () => settings.coordinates,
    neighbour: (name) => neighbours.find((neighbour) => neighbour.name === name),
    neighbours: () => neighbours,
    acquaintances: () => [],
    lives: {
      mayBeGoNara: () => false,
      hasExpired: () => false,
      names: () => [],
      trustedEventsAbout: () => [],
    },
    clout: { scores: () => new Map() },
    extraEndpoints: residentEndpoints,
    zineContents: () => zineContentsAt(clock.nowNs()),
    resolveKey: async () => {},
    onLivenessEvidence: (name, atS) => void heardFrom.push(`${name} ${atS}`),
    countDrop,
    dropEvent: (reason) => countDrop(reason),
    ...settings.more,
  });
  return { ledger, keyring, drops, heardFrom, handle, ingestion };
}

/**
 * Creates a test identity whose soul is derived from `name`.
 *
 * @param crypto pass simulated crypto to speed up tests with many signatures
 */
export function testIdentityNamed(
  name: string,
  crypto: Pick<Crypto, "keyPair"> = noble,
): MeshIdentity & { readonly keyPair: KeyPair } {
  const fingerprint = utf8(name.padEnd(32, ".")).slice(0, 32);
  const identity = createIdentity(mintSoul(fingerprint, name), name);
  const keyPair = crypto.keyPair(identity.soul.seed);
  return { name, id: identity.id, publicKey: encodeBase64(keyPair.publicKey), keyPair };
}

/** Converts headers to the form that an adapter passes to a nara, with lower-case names. */
export const meshHeaders = (headers: { readonly [name: string]: string }): MeshHeaders =>
  new Map(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]));

export const headersOf = ({ headers }: MeshResponse): { readonly [name: string]: string } =>
  Object.fromEntries(headers);

export const textOf = ({ body }: Pick<MeshResponse, "body">): string =>
  Buffer.from(body).toString("utf8");
