/** What this nara and another one have done together (`AcquaintanceView`). */
import { msOf, secondsOf } from "../base/nanoseconds.ts";
import type { Clock } from "../base/ports.ts";
import { mentionsOf, type SyncEvent } from "../events/sync-event.ts";
import type { Ledger } from "../ledger/ledger-types.ts";
import { type FactReader, provenOnly } from "../ledger/queries.ts";
import type { Neighbour } from "../neighbours/neighbour.ts";
import type { CloutGiver } from "../projections/clout.ts";
import type { IgnoredTeases } from "../trust/intake.ts";
import { canGuessOpinions, cloutAccordingTo, type ScoresByGuide } from "./clout-of-others.ts";
import type { AcquaintanceView } from "./view.ts";

export interface AcquaintanceParts {
  readonly myName: string;
  readonly clock: Pick<Clock, "nowNs">;
  readonly ledger: FactReader & Pick<Ledger, "trustOf">;
  readonly giver: Pick<CloutGiver, "personality">;
  readonly ignoredTeases: Pick<IgnoredTeases, "all">;
  neighbours(): readonly Neighbour[];
}

export function acquaintance(
  name: string,
  parts: AcquaintanceParts,
  answers: ScoresByGuide,
): AcquaintanceView {
  const { myName, clock } = parts;
  const proven = provenOnly(parts.ledger);
  const ignored = parts.ignoredTeases.all().filter((tease) => mentionsOf(tease).includes(name));
  const shared = [...proven.about(name), ...ignored].filter(
    (event) => event.emitter === myName || mentionsOf(event).includes(myName),
  );
  const teases = shared.flatMap((event) =>
    event.kind === "social" && event.payload.type === "tease" ? [event.payload] : [],
  );
  // Reports are dated back, perhaps to a time before their author was born.
  const meetings = shared.filter(({ kind }) => kind !== "observation");
  const earliestNs = meetings.reduce<bigint | undefined>(
    (earliest, { tsNs }) => (earliest === undefined || tsNs < earliest ? tsNs : earliest),
    undefined,
  );
  const personality = parts.neighbours().find((one) => one.name === name)?.status.personality;
  const nowS = secondsOf(clock.nowNs());
  const guess = () =>
    personality && canGuessOpinions(parts.giver.personality)
      ? cloutAccordingTo(personality, proven.about(myName), nowS)
      : undefined;
  return {
    sinceMs: earliestNs === undefined ? 0 : msOf(earliestNs),
    teases: {
      byMe: teases.filter(({ actor }) => actor === myName).length,
      ofMe: teases.filter(({ target }) => target === myName).length,
    },
    postcardsPassedOn: shared.filter((event) => isPassedOn(event, name, myName)).length,
    opinionOfMe: (answers.get(name) ?? guess())?.get(myName) ?? 0,
  };
}

const isPassedOn = (event: SyncEvent, carrier: string, writer: string): boolean =>
  event.kind === "social" &&
  event.payload.reason === "journey-pass" &&
  event.payload.actor === carrier &&
  event.payload.target === writer;
