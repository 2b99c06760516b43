/**
 * Says which events are "traces": they show when a person was online, although that person did and
 * said nothing. A village without Go naras forgets them after a day (promise 13).
 *
 * | event | is a trace of |
 * |---|---|
 * | greeting, heartbeat, checkpoint | its subject. The greetings of the last visit and the latest checkpoint stay |
 * | report, ping, `seen`, stored note, automatic tease | both naras |
 * | the wave of a returning user, a resident's wave or joke | both naras |
 * | a carrier's event about a postcard | the carrier |
 * | a vote in another nara's checkpoint | the voter. Only the vote is forgotten |
 * | a resident's scripted gesture | its audience, which it does not name |
 *
 * Whatever a Go nara has said is no trace.
 */

import { mayHaveUser, type NaraKind } from "../identity/nara-kind.ts";
import type { CheckpointPayload } from "./checkpoint.ts";
import { type EventFacts, factsOf } from "./event-facts.ts";
import { isTransient } from "./social.ts";
import { type SyncEvent, type SyncEventOf, targetOf } from "./sync-event.ts";

export type KindOf = (name: string) => NaraKind;

/** How often a ledger is searched for traces. */
export const traceSweepMs = 300_000;
/** The age at which a trace expires. It is short of a day, so that the next sweep is in time. */
export const traceTtlMs = 86_400_000 - 2 * traceSweepMs;

/**
 * Returns the naras whose mere presence an event reveals. Forgetting, clout and the times that a page
 * shows (app/gate/visit-times.ts) all rest on this answer.
 */
export function presenceIn(
  facts: EventFacts,
  isResident: (name: string) => boolean,
): readonly string[] {
  const { actor, target = actor, observer = actor } = facts;
  switch (facts.type) {
    case "service":
    case "stamp":
    case "gossip":
      return [];
    case "wave":
    case "tease":
      // A resident waves and jokes at whoever is there.
      return facts.isOwnIdea || isResident(actor) ? [actor, target] : [];
    case "postcard-hop":
    case "postcard-return":
    case "postcard-lost":
      return actor === target ? [] : [actor];
    default:
      return [actor, target, observer];
  }
}

export function isTrace(event: SyncEvent, kindOf: KindOf): boolean {
  const facts = factsOf(event);
  return (
    presenceIn(facts, (name) => kindOf(name) === "resident").some((name) =>
      mayHaveUser(kindOf(name)),
    ) && kindOf(facts.observer ?? facts.actor) !== "go"
  );
}

export interface TraceContext {
  readonly kindOf: KindOf;
  /** Returns whether a vote with this id is known to be a program's. */
  isProgramId(id: string): boolean;
  /** Returns the stored and proven events of a kind about a nara. */
  storedAbout(kind: "hey-there" | "chau" | "checkpoint", name: string): readonly SyncEvent[];
}

/** Returns what remains of an event once traces have expired: all, nothing, or a copy with fewer votes. */
export function withoutTraces(event: SyncEvent, context: TraceContext): SyncEvent | undefined {
  const { kindOf } = context;
  if (event.kind === "social" && isTransient(event.payload) && event.payload.witness !== "")
    return undefined;
  if (isTrace(event, kindOf) && !isLatest(event, context)) return undefined;
  return event.kind === "checkpoint" && kindOf(event.payload.subject) !== "go"
    ? withoutPersonsVotes(event, context)
    : event;
}

/** Returns whether an event is a greeting of its author's last visit, or the latest checkpoint. */
function isLatest(event: SyncEvent, { storedAbout }: TraceContext): boolean {
  const isLatestAmong = (kind: Parameters<typeof storedAbout>[0]): boolean =>
    storedAbout(kind, targetOf(event)).every(({ tsNs }) => tsNs <= event.tsNs);
  if (event.kind === "chau") return isLatestAmong("chau") && isLatestAmong("hey-there");
  return (event.kind === "hey-there" || event.kind === "checkpoint") && isLatestAmong(event.kind);
}

/** The votes of programs that a checkpoint needs to stay provable (trust/checkpoint-proof.ts). */
const minVotes = 2;

function withoutPersonsVotes(
  event: SyncEventOf<"checkpoint">,
  { isProgramId }: TraceContext,
): SyncEvent | undefined {
  const { unknownVoterIds = [], ...payload }: CheckpointPayload = event.payload;
  const ids = payload.voter_ids ?? [];
  const isProgram = (id: string): boolean => isProgramId(id) && !unknownVoterIds.includes(id);
  const isKept = (id = ""): boolean => id === payload.subject_id || isProgram(id);
  if (ids.every(isKept)) return event;
  if (ids.filter(isProgram).length < minVotes) return undefined;
  const signatures = payload.signatures?.filter((_, index) => isKept(ids[index])) ?? null;
  return { ...event, payload: { ...payload, voter_ids: ids.filter(isKept), signatures } };
}
