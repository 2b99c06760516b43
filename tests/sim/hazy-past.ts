/**
 * Checks promise 13 of docs/explanation/threat-model.md. It repeats the rule of
 * src/nara/events/presence-traces.ts, so that a change to the product cannot move it. Only the runs
 * that age a village last long enough to exercise it.
 *
 * | rule | broken when |
 * |---|---|
 * | `hazy-past` | in a village, a ledger holds a trace of a person that is a day old. Or any ledger lets an event expire that is no trace |
 */
import { msOf } from "../../src/nara/base/nanoseconds.ts";
import type { SyncEvent } from "../../src/nara/events/sync-event.ts";
import type { Ledger } from "../../src/nara/ledger/ledger.ts";
import type { SimulatedNara } from "../../src/simulation/simulated-nara.ts";
import type { RuleLog } from "./rules.ts";
import type { Truth } from "./truth.ts";

const dayMs = 86_400_000;
/** Traces go in the last ten minutes of their day. */
const earliestExpiryMs = dayMs - 600_000;
/** A visit or checkpoint that is this new has not yet displaced the previous one. */
const justNowMs = 10_000;

export function createHazyPastJudge(truth: Truth, { count, report }: RuleLog) {
  const ageMsOf = ({ tsNs }: SyncEvent): number =>
    truth.nowMs() - truth.toVirtualMs(msOf(tsNs) / 1000);

  /** Returns whether `name` lives in a village in which any of `names` is a person. */
  const hasPerson = (name: string, names: readonly string[]): boolean => {
    const residents = truth.historyOf(name).bootstrapPeers.map((peer) => peer.name);
    return residents.length > 0 && names.some((other) => !residents.includes(other));
  };
  const isTraceAt = (name: string, event: SyncEvent): boolean => hasPerson(name, shownBy(event));

  const isLatest = (event: SyncEvent, ledger: Ledger): boolean => {
    const successors = {
      "hey-there": ["hey-there"],
      chau: ["hey-there", "chau"],
      checkpoint: ["checkpoint"],
    };
    if (event.kind !== "hey-there" && event.kind !== "chau" && event.kind !== "checkpoint")
      return false;
    const [subject = ""] = shownBy(event);
    return !ledger
      .about(subject)
      .some(
        (other) =>
          successors[event.kind].includes(other.kind) &&
          ledger.trustOf(other.id)?.proof === "proven" &&
          other.tsNs > event.tsNs &&
          ageMsOf(other) > justNowMs + (other.kind === "checkpoint" ? 60_000 : 0),
      );
  };

  return {
    /** Returns whether promise 13 lets a nara lack an event. */
    mayHaveForgotten: (name: string, event: SyncEvent): boolean =>
      ageMsOf(event) >= earliestExpiryMs && isTraceAt(name, event),
    watch(name: string, ledger: Ledger): void {
      ledger.onRemove(({ event, reason }) => {
        // A checkpoint may also go because too few of its voters were residents.
        if (reason === "expired" && event.kind !== "checkpoint" && !isTraceAt(name, event))
          report("hazy-past", `${name} has let ${event.kind} ${event.id} expire`);
      });
    },
    check({ name, instance }: SimulatedNara): void {
      const { ledger, keyring } = instance().runtime;
      for (const event of ledger.events()) {
        if (ageMsOf(event) < dayMs || truth.historyOf(name).bootstrapPeers.length === 0) continue;
        count("hazy-past");
        const { kind, payload } = event;
        const voterIds =
          kind === "checkpoint" ? payload.voter_ids?.filter((id) => id !== payload.subject_id) : [];
        const voters = voterIds?.map((id) => keyring.nameOfId(id) ?? id) ?? [];
        if (hasPerson(name, voters) || (isTraceAt(name, event) && !isLatest(event, ledger)))
          report(
            "hazy-past",
            `${name} holds a day-old ${kind} that shows ${[...shownBy(event), ...voters]}`,
          );
      }
    },
  };
}

/** Returns the naras that an event shows to have been online, without their users having acted. */
function shownBy({ kind, payload }: SyncEvent): readonly string[] {
  switch (kind) {
    case "hey-there":
    case "chau":
      return [payload.From];
    case "checkpoint":
      return [payload.subject];
    case "ping":
      return [payload.observer, payload.target];
    case "observation":
    case "seen":
      return [payload.observer, payload.subject];
    case "service":
      return [];
    case "social": {
      const { type, actor, target, reason, witness } = payload;
      if (type === "tease") return witness === actor ? [] : [actor, target];
      if (witness === target) return ["the audience"];
      if (reason.startsWith("journey-")) return actor === target ? [] : [actor];
      if (reason === "wave-on-return") return [actor];
      return reason === "wave" || reason.startsWith("stamp ") ? [] : [actor, target];
    }
  }
}
