/**
 * When a server restarts with its plaza, Go naras come back up to 34 s later, and have missed the hey_theres of its
 * residents. Their ledgers end with the chaus, so they would count every howdy and newspaper as another restart.
 * So the plaza sends them these hey_theres when they subscribe (docs/explanation/trust-and-life.md).
 */
import { heyThereTopic } from "../../nara/events/presence.ts";
import { encodeSyncEvent, newestFirst, withKnownId } from "../../nara/events/sync-event.ts";
import type { Ledger } from "../../nara/ledger/ledger-types.ts";
import type { Keyring } from "../../nara/trust/keyring.ts";

interface GreetingResident {
  readonly name: string;
  readonly runtime: {
    readonly ledger: Pick<Ledger, "targeting">;
    readonly keyring: Pick<Keyring, "idOf">;
  };
}

/** Enough for several attempts to connect. Go naras take events of the last five minutes as signs of life. */
const maxAgeNs = 120_000_000_000n;

/** The latest hey_there of each resident, if it is recent. Empty for other topics. */
export function recentHeyTheres(
  topic: string,
  residents: readonly GreetingResident[],
  nowNs: bigint,
): readonly string[] {
  if (topic !== heyThereTopic) return [];
  return residents.flatMap(({ name, runtime: { ledger, keyring } }) => {
    const [latest] = newestFirst(ledger.targeting("hey-there", name));
    const isRecent = latest !== undefined && nowNs - latest.tsNs < maxAgeNs;
    return isRecent ? encodeSyncEvent(withKnownId(latest, keyring.idOf)) : [];
  });
}
