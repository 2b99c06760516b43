/** What only the server and the history can tell about a nara's kind (identity/nara-kind.ts). */

import type { MeshTransport } from "../base/ports.ts";
import { villageRulesOf } from "../base/village-kinds.ts";

export interface KindEvidence {
  isResident(name: string): boolean;
  isGoNara(name: string): boolean;
  /** Returns whether the village is on its server's own plaza, instead of an external broker. */
  hasOwnPlaza(): boolean;
}

export function createKindEvidence(
  mesh: MeshTransport,
  lives: { implementationOf(name: string): string | undefined },
  trust: { isBelievedInFull(name: string): boolean },
): KindEvidence {
  const listed = () => mesh.bootstrapPeers?.() ?? [];
  /** Cached, because the relay's status is unavailable while disconnected. */
  let isOnExternalBroker = false;
  const hasOwnPlaza = (): boolean => {
    const status = mesh.relayStatus?.();
    if (status !== undefined) isOnExternalBroker = status.broker !== undefined;
    return !villageRulesOf(mesh).hasMesh || (listed().length > 0 && !isOnExternalBroker);
  };
  return {
    // A large village has more residents than the relay lists.
    isResident: (name) =>
      listed().some((resident) => resident.name === name) ||
      (listed().length > 0 && trust.isBelievedInFull(name) && hasOwnPlaza()),
    isGoNara: (name) => lives.implementationOf(name) === "go",
    hasOwnPlaza,
  };
}
