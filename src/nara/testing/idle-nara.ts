/** A real nara that is alone and not started. It shows which views and commands the services have. */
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
