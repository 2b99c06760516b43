/** Says who has written each text in what a nara believes and remembers, and which times it hides. */

import type { EventActivity } from "../activity/activity.ts";
import {
  admitEvent,
  admitFacts,
  admitOrigin,
  eventId,
  mentionEach,
} from "../activity/shown-activity.ts";
import { toWholeDay } from "../gate/days.ts";
import type { Judge } from "../gate/gate.ts";
import { admit, admitEach, verbatim, withFields } from "../gate/shown.ts";
import { shownTimeOf } from "../gate/visit-times.ts";
import type { UptimeEvidence } from "../services/recall/uptime-evidence.ts";
import type { DescribedEntry, TraceBatch } from "../view/trace-view.ts";
import type {
  Belief,
  BeliefView,
  CheckpointView,
  CloutScore,
  EventView,
  OpinionExplanation,
} from "../view/view.ts";
import { admitNamed } from "./naras.ts";

export const admitEvents = (events: readonly EventActivity[], judge: Judge) =>
  admitEach(events, (event) => admitEvent(event, judge, {}));

export const admitScores = (scores: readonly CloutScore[], judge: Judge) =>
  admitEach(scores, (score) => admitNamed(score, judge, {}));

export function admitOpinion(opinion: OpinionExplanation, judge: Judge) {
  const admitTerm = (term: OpinionExplanation["events"][number]) => {
    if (term.facts === undefined) return admit(term, { id: eventId, facts: () => undefined });
    const facts = admitFacts(term.facts, true, judge, () => ({}));
    const atMs = shownTimeOf(term.facts, term.atMs, judge);
    return facts && admit(withFields(term, { atMs }), { id: eventId, facts: () => facts });
  };
  return admit(opinion, {
    contrast: (contrast) => admitNamed(contrast, judge, {}),
    events: (terms) => admitEach(terms, admitTerm),
  });
}

/** The value of a belief that is a time is in seconds. */
function withWholeDay<Valued extends { readonly value: number | undefined }>(
  valued: Valued,
  belief: Belief,
): Valued {
  if ((belief !== "start-time" && belief !== "last-restart") || !valued.value) return valued;
  const value = toWholeDay(valued.value * 1000) / 1000;
  return value === valued.value ? valued : { ...valued, value };
}

export function admitBelief(view: BeliefView, judge: Judge) {
  const { belief, summary, reasons } = view;
  const blurred = judge.hidesVisitsOf({ name: view.nara })
    ? withFields(withWholeDay(view, belief), {
        summary:
          summary &&
          withFields(withWholeDay(summary, belief), { untilMs: toWholeDay(summary.untilMs) }),
        reasons: admitEach(reasons, (reason) => withWholeDay(reason, belief)),
      })
    : view;
  return admit(blurred, {
    nara: judge.mention,
    reasons: (all) => admitEach(all, (reason) => admitEvent(reason, judge, {})),
  });
}

export const admitExplainedEvent = (event: EventView, judge: Judge) =>
  admitEvent(event, judge, {
    author: judge.mention,
    vouchers: (names) => mentionEach(names, judge),
    effects: (effects) =>
      admitEach(effects, (effect) => {
        const isBlurred = judge.hidesVisitsOf({ name: effect.about });
        const timed = isBlurred ? withWholeDay(effect, effect.belief) : effect;
        return judge.mayName(effect.about) ? admit(timed, { about: judge.mention }) : undefined;
      }),
  });

export function admitUptime(uptime: UptimeEvidence, judge: Judge) {
  const { life } = uptime;
  const withoutTimeline = (): UptimeEvidence => ({
    ...uptime,
    life: {
      ...life,
      startMs: toWholeDay(life.startMs),
      lastRestartMs: toWholeDay(life.lastRestartMs),
      lastSeenMs: toWholeDay(life.lastSeenMs),
    },
    changes: [],
    activeAtMs: [],
    hasTimeline: false,
  });
  return admit(judge.hidesVisitsOf({ name: uptime.nara }) ? withoutTimeline() : uptime, {
    nara: judge.mention,
    changes: (changes) => admitEvents(changes, judge),
  });
}

/** A checkpoint counts its voters, so they are masked instead of left out. */
export function admitCheckpoint(checkpoint: CheckpointView, judge: Judge) {
  const asOfMs = shownTimeOf({ type: "arrival", actor: checkpoint.nara }, checkpoint.asOfMs, judge);
  return admit(withFields(checkpoint, { asOfMs }), {
    id: eventId,
    nara: judge.mention,
    previousId: verbatim,
    voters: (voters) =>
      admitEach(voters, (voter) => {
        const { name, appearance } = voter.name ? judge.authorOf(voter) : judge.unproven();
        return admit(voter, { name, id: appearance.id });
      }),
  });
}

function admitTraced(entry: DescribedEntry, judge: Judge) {
  if ("message" in entry) {
    if (entry.message.peer && !judge.mayName(entry.message.peer)) return undefined;
    // A kind is that of one of this nara's behaviours.
    return admit(entry, {
      message: (message) => admit(message, { kind: verbatim, peer: judge.mention, eventId }),
    });
  }
  const event = admitEvent(entry.event, judge, {});
  return event && admit(entry, { event: () => event, origin: (it) => admitOrigin(it, judge) });
}

export const admitTrace = (batch: TraceBatch, judge: Judge) =>
  admit(batch, { entries: (entries) => admitEach(entries, (entry) => admitTraced(entry, judge)) });
