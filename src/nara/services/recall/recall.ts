/**
 * What a nara tells its owner about its memory: how much it holds, single events, and the reasons for its
 * beliefs. The details are too large for the view, so they are commands.
 */

import * as v from "valibot";
import { accept } from "../../base/outcome.ts";
import { wholeNumber } from "../../base/schemas.ts";
import type { EventKindName } from "../../events/sync-event.ts";
import type { MemoryMode } from "../../identity/host.ts";
import type { Ledger } from "../../ledger/ledger-types.ts";
import { builtInService } from "../../runtime/service.ts";
import { command, type SchemasOf, shortText } from "../../runtime/service-api.ts";
import { coordinatesService } from "../coordinates.ts";
import { ownCloutService } from "../own-clout/own-clout.ts";
import { createDetails } from "./details.ts";
import type { MemoryOfKind, MemoryView } from "./recall-view.ts";

const textList = (maxLength: number): v.GenericSchema<readonly string[]> =>
  v.pipe(v.array(shortText), v.maxLength(maxLength));

const querySchema = v.object({
  kinds: textList(32),
  name: shortText,
  words: shortText,
  jokeKeys: v.optional(textList(256)),
  cursor: shortText,
  limit: wholeNumber(1),
});

export const recallService = builtInService({
  name: "recall",
  needs: { coordinates: coordinatesService, ownClout: ownCloutService },
  viewIntervalMs: 500,
  setup(nara, { coordinates, ownClout }) {
    const details = createDetails({
      ...nara,
      clock: { ...nara.clock, after: nara.after },
      myName: nara.me.name,
      giver: nara.identity,
      place: coordinates.place,
      cloutOrder: ownClout.order,
    });
    nara.ledger.onAdd(nara.viewChanged);
    nara.ledger.onForget(nara.viewChanged);
    return {
      views: { memory: () => memoryView(nara.ledger, nara.settings.memory.mode) },
      commands: {
        /** Remembered events, page by page. */
        recallEvents: query([querySchema], details.page),
        /** Null if the nara does not remember the event. */
        explainEvent: query([shortText], (id: string) => details.event(id) ?? null),
        /** The beliefs about a nara, now (`agoMs` 0) or earlier, and the events behind them. */
        explainBeliefs: query([shortText, wholeNumber(0)], details.beliefs),
        /** The proven checkpoints about a nara, the latest first. */
        listCheckpoints: query([shortText], details.checkpoints),
        /** How far away the online neighbours are, the nearest first. */
        listDistances: query([], details.distances),
        /** What this nara and another one have done together. */
        describeAcquaintance: query([shortText], details.acquaintance),
        describeLife: query([shortText], details.life),
        /** How popular all naras are, in the view of this one and of its neighbours. */
        describeClout: query([], details.clout),
      },
    };
  },
});

/** A command that only reads, and cannot be refused. */
const query = <Args extends readonly unknown[], Result>(
  takes: SchemasOf<Args>,
  read: (...args: Args) => Result | Promise<Result>,
) =>
  command<Args, Result>({
    takes,
    sends: false,
    run: async (...args) => accept(await read(...args)),
  });

type Remembered = Pick<
  Ledger,
  "capacity" | "count" | "countNaming" | "countsByKind" | "forgotten" | "vouchedCount"
>;

export const memoryView = (ledger: Remembered, mode: MemoryMode): MemoryView => ({
  mode,
  capacity: ledger.capacity,
  held: ledger.count(),
  hearsay: ledger.vouchedCount(),
  kinds: kindsIn(ledger),
});

/** Whether a newer or better proven event says the same (see `LossReason`). */
const isReplaced = (reason: string): boolean =>
  reason === "ping_retention" || reason === "replaced";

function kindsIn(ledger: Remembered): readonly MemoryOfKind[] {
  const held = ledger.countsByKind();
  return Object.entries(ledger.forgotten())
    .map(([kind, reasons]) => ({
      kind: kind as EventKindName,
      held: held.get(kind as EventKindName) ?? 0,
      forgotten: Object.fromEntries(
        Object.entries(reasons).filter(([reason, count]) => count > 0 && !isReplaced(reason)),
      ) as MemoryOfKind["forgotten"],
    }))
    .filter((of) => of.held > 0 || Object.keys(of.forgotten).length > 0)
    .sort((one, other) => (one.kind < other.kind ? -1 : 1));
}
