/**
 * Creates a real nara that has no peers and is not started, for tests that inspect the views and
 * commands of its services.
 */
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { noMesh } from "../base/ports.ts";
import { mintIdentity } from "../identity/identity.ts";
import { createNara, type Nara, type NaraDeps } from "../nara.ts";
import type { Service } from "../runtime/service.ts";
import { createInMemoryPlaza } from "./in-memory-plaza.ts";
import { createSeededRandom } from "./seeded-random.ts";
import { createVirtualClock } from "./virtual-clock.ts";

export function createIdleNara(
  extraServices: readonly Service[] = [],
  clock = createVirtualClock(),
  overrides: Partial<NaraDeps> = {},
): Nara {
  const random = createSeededRandom(1);
  const { plaza } = createInMemoryPlaza({ clock });
  return createNara({
    identity: mintIdentity(random.bytes(32)),
    extraServices,
    ports: { clock, random, plaza, crypto: createNobleCrypto(), mesh: noMesh, log: () => {} },
    ...overrides,
  });
}
