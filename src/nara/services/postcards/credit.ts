/**
 * Decides which postcards change their author's clout. The reference credits every postcard, so
 * that clout counts how often a button was pressed (docs/reference/differences.md, Social life).
 *
 * A carrier credits each step of an author's journeys at most once per `creditIntervalMs`. The steps
 * count separately, so a postcard that an attacker drops does not take the place of one
 * that comes home.
 */

import { msOf } from "../../base/nanoseconds.ts";
import { creditIntervalMs, type JourneyStep, journeyReasons } from "../../events/journey-steps.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import type { Postcard } from "../../mesh/wire/protocol.ts";
import type { ReaderDeps } from "../../runtime/service.ts";
import { dateOf, isScripted, type PostcardSigner } from "./signature-chain.ts";

/** A journey takes seconds. The rest allows for slow carriers and for clock skew. */
const maxPostcardAgeMs = 15 * 60_000;
/** The events that other carriers have emitted within this time are about the same journey. */
const sameJourneyMs = 30_000;

/**
 * Returns the nara that a postcard's events are about: its verified author. There is none if the
 * postcard is scripted, or so old that somebody must have replayed it.
 */
export function creditedAuthor(
  card: Postcard,
  from: PostcardSigner | undefined,
  nowMs: number,
): string | undefined {
  const sentAtS = dateOf(card);
  const isReplay = sentAtS !== undefined && nowMs - sentAtS * 1000 > maxPostcardAgeMs;
  return from?.role === "author" && !isScripted(card) && !isReplay ? from.name : undefined;
}

/**
 * Returns whether this nara may credit a step of a postcard by `author`. It follows the residents, so
 * that a carrier that has just arrived agrees with the others. The answer comes from the ledger, and
 * therefore also holds after a restart, once the events are back.
 */
export function isCreditDue(
  nara: ReaderDeps<"clock" | "ledger" | "ignoredEvents" | "trust">,
  author: string,
  step: JourneyStep,
): boolean {
  const nowMs = msOf(nara.clock.nowNs());
  const isEarlierCredit = ({ kind, emitter, payload, tsNs }: SyncEvent): boolean => {
    if (kind !== "social" || payload.target !== author) return false;
    // The clock may have been set back since.
    const ageMs = Math.abs(nowMs - msOf(tsNs));
    if (payload.reason !== journeyReasons[step].credited || ageMs >= creditIntervalMs) return false;
    return (
      emitter === nara.me.name ||
      (ageMs > sameJourneyMs && nara.trust.tierOf(emitter) === "bootstrap")
    );
  };
  return ![...nara.ledger.targeting("social", author), ...nara.ignoredEvents.all()].some(
    isEarlierCredit,
  );
}
