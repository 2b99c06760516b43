/**
 * What a nara concludes from the events in its ledger.
 *
 * Each projection adds an event when the ledger does, and removes it when the ledger forgets it.
 * Both take the same time in a small and in a large ledger. The result is always the same as if all
 * remaining events had been added anew, in the order in which they came
 * (docs/reference/protocol/events-and-ledger.md §8; docs/reference/differences.md). The exception is the uptime,
 * which still counts status changes that the ledger has compacted, or had no room for, and can adopt a summary.
 *
 * Unsigned events (hearsay) count only in opinions.
 */

import type { Clock } from "../base/ports.ts";
import type { SyncEvent } from "../events/sync-event.ts";
import type { EventTrust, ForgottenEvent, Ledger } from "../ledger/ledger.ts";
import { type Clout, createClout } from "./clout.ts";
import { createOnlineStatus, type OnlineStatus } from "./online-status.ts";
import { createOpinions, type Opinions } from "./opinion.ts";
import type { TrustedReporters } from "./reports.ts";
import { createRoundTrips, type RoundTrips } from "./round-trips.ts";
import type { CloutGiver } from "./social-weight.ts";
import { createTeases, type Teases } from "./teases.ts";
import { createUptimes, type Uptimes } from "./uptime.ts";

type Read<Projection> = Omit<Projection, "add" | "remove">;

/** All projections, for reading. */
export interface Projections {
  readonly online: Read<OnlineStatus>;
  readonly opinions: Read<Opinions>;
  readonly uptimes: Read<Uptimes>;
  readonly clout: Read<Clout>;
  readonly teases: Read<Teases>;
  readonly roundTrips: Read<RoundTrips>;
}

/**
 * @param giver the nara whose view of the others `clout` shows
 * @param trusted whose reports about others count. Without it, all count in the same way
 */
export function createProjections(
  ledger: Pick<Ledger, "events" | "trustOf" | "onAdd" | "onForget" | "onVouch">,
  giver: CloutGiver,
  clock: Pick<Clock, "nowNs">,
  trusted?: TrustedReporters,
): Projections {
  const online = createOnlineStatus(trusted);
  const uptimes = createUptimes(trusted, (name) => online.latestPresenceOf(name) !== undefined);
  const opinions = createOpinions(uptimes, trusted);
  const clout = createClout(giver);
  const teases = createTeases();
  const roundTrips = createRoundTrips();
  const provenOnly = [uptimes, clout, teases, roundTrips];

  const add = (event: SyncEvent, { tier, vouchers }: EventTrust): void => {
    if (tier === "vouched") {
      for (const voucher of vouchers) opinions.add(event, voucher);
      return;
    }
    online.add(event, clock.nowNs());
    opinions.add(event, undefined);
    for (const projection of provenOnly) projection.add(event);
  };

  const remove = ({ event, tier, vouchers, reason }: ForgottenEvent): void => {
    if (tier === "vouched") {
      for (const voucher of vouchers) opinions.remove(event, voucher);
      return;
    }
    online.remove(event);
    opinions.remove(event, undefined);
    for (const projection of provenOnly) projection.remove(event, reason);
  };

  for (const event of ledger.events()) {
    add(event, ledger.trustOf(event.id) ?? { tier: "proven", vouchers: [] });
  }
  ledger.onAdd((added) => add(added.event, added));
  ledger.onForget(remove);
  ledger.onVouch(({ event, vouchers }) => opinions.add(event, vouchers.at(-1)));

  return {
    online,
    opinions,
    uptimes,
    clout,
    teases,
    roundTrips,
  };
}
