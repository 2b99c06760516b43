/** What this nara tells newcomers about others (docs/decisions/standing.md). */
import type { GuideEntry } from "../../mesh/endpoints/endpoint.ts";
import type { LifeRecord } from "../../neighbours/life-record.ts";
import type { Neighbour } from "../../neighbours/neighbourhood.ts";
import type { ServiceContext } from "../../runtime/service.ts";

/**
 * Those with standing come first, then the voters of all checkpoints, then the neighbours. Voters
 * may have left, but without their ids and keys nobody could verify the checkpoints.
 */
export function guideEntries(
  { me, keyring, ledger, standing }: ServiceContext,
  neighbours: readonly Neighbour[],
  ownLife: LifeRecord,
): readonly GuideEntry[] {
  const met = [me.name, ...neighbours.map(({ name }) => name)].flatMap((name) => {
    const publicKey = keyring.keyOf(name);
    return publicKey === undefined ? [] : [{ name, id: keyring.idOf(name), publicKey }];
  });
  const voterIds = new Set(
    ledger.ofKind("checkpoint").flatMap(({ payload }) => payload.voter_ids ?? []),
  );
  const voters = [...voterIds].flatMap((id) =>
    keyring.ownersOfId(id).map((owner) => ({ ...owner, id })),
  );
  // Ids of neighbours are proven, so they replace those that were only claimed.
  const withId = met.filter(({ id }) => id !== "");
  const byKey = new Map([...met, ...voters, ...withId].map((nara) => [nara.publicKey, nara]));
  const lives = new Map(neighbours.map(({ name, life }) => [keyring.keyOf(name), life])).set(
    me.publicKey,
    ownLife,
  );
  const ownKeys = standing.ownKeys();
  return [...new Set([...ownKeys, ...byKey.keys()])].map((publicKey) => ({
    ...(byKey.get(publicKey) ?? { name: "", id: "", publicKey }),
    life: lives.get(publicKey),
    hasStanding: ownKeys.has(publicKey),
    ...standing.acquaintanceWithKey(publicKey),
  }));
}
