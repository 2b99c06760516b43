/**
 * Creates a real nara that has no peers and is not started, for tests that inspect the views and
 * commands of its services.
 */
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { noMesh } from "../../nara/base/ports.ts";
import { mintIdentity } from "../../nara/identity/identity.ts";
import type { Service } from "../../nara/runtime/service.ts";
import { createInMemoryPlaza } from "../../simulation/in-memory-plaza.ts";
import { createSeededRandom } from "../../simulation/seeded-random.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { type AppNara, type AppNaraDeps, createAppNara } from "../app-nara.ts";
import { hpke } from "../base/hpke.ts";

export function createIdleNara(
  services: readonly Service[] = [],
  clock = createVirtualClock(),
  overrides: Partial<AppNaraDeps> = {},
): AppNara {
  const random = createSeededRandom(1);
  const { plaza } = createInMemoryPlaza({ clock });
  return createAppNara({
    hpke,
    identity: mintIdentity(random.bytes(32)),
    services,
    ports: { clock, random, plaza, crypto: createNobleCrypto(), mesh: noMesh, log: () => {} },
    ...overrides,
  });
}
