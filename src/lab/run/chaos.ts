/** A storm of the fuzzer's random faults, and a record of how the naras' beliefs weather it. */
import { judgeBelief } from "../contract/comparisons.ts";
import { castNamed, type LabAction } from "../contract/script.ts";
import type { ChaosState } from "../contract/snapshot.ts";
import { actionsOf } from "../faults/fault-actions.ts";
import { sampleFaults, stormS } from "../faults/generator.ts";
import { endOf } from "../faults/schedule.ts";
import type { CastMember } from "./member.ts";

export interface Chaos {
  state(): ChaosState;
  /** Call this every virtual second. Returns the actions that are due. */
  tick(nowMs: number): readonly LabAction[];
}

const faultTypes = [
  "crash",
  "crash",
  "stop",
  "partition",
  "loss",
  "latency",
  "plaza-outage",
] as const;
/** The storm is shorter than the fuzzer's, because somebody is watching. */
const timing = { onsetMs: 300_000, stormMs: 600_000, recoveryMs: 900_000, scoreMs: 10_000 };

export function createChaos(
  seed: number,
  startMs: number,
  members: () => readonly CastMember[],
): Chaos {
  const running = () => members().filter((member) => member.isRunning());
  const faults = sampleFaults(
    seed,
    faultTypes,
    running().map(({ name }) => name),
  );
  const firstS = Math.min(...faults.map(({ atS }) => atS));
  const victims = faults.map((fault) => ("nara" in fault ? fault.nara : undefined));
  const pending = faults
    // A nara goes down only once, because its outages must not overlap.
    .filter((_, index) => !victims[index] || victims.indexOf(victims[index]) === index)
    .flatMap((fault) => {
      const beginMs = ((fault.atS - firstS) / stormS) * timing.onsetMs;
      const endMs = Math.min(
        timing.stormMs,
        beginMs + ((endOf(fault) ?? Infinity) - fault.atS) * 1000,
      );
      const [begin, end] = actionsOf(fault, castNamed) ?? [];
      if (!begin || !end) return [];
      return [
        { atMs: startMs + beginMs, action: begin },
        { atMs: startMs + endMs, action: end },
      ];
    })
    .map(({ atMs, action }) => ({ atMs: Math.ceil(atMs / 1000) * 1000, action }))
    .sort((a, b) => a.atMs - b.atMs);
  const healsAtMs = pending.at(-1)?.atMs ?? startMs;

  /** A quick restart may go unseen, so only a count that is too high is wrong. */
  const score = (atMs: number) => {
    const verdicts = members().flatMap((subject) => {
      const truth = subject.truth([]);
      return running()
        .flatMap((holder) => (holder === subject ? [] : holder.beliefAbout(subject.name)))
        .map(
          (belief) =>
            judgeBelief("online", belief, truth) === "right" &&
            (belief.restarts ?? 0) <= truth.restarts,
        );
    });
    return {
      atMs,
      right: verdicts.filter(Boolean).length,
      total: verdicts.length,
    };
  };
  let scores = [score(startMs)];

  return {
    state: () => ({ healsAtMs, scores }),
    tick(nowMs) {
      if (nowMs % timing.scoreMs === 0 && nowMs <= healsAtMs + timing.recoveryMs)
        scores = [...scores, score(nowMs)];
      const dueCount = pending.findLastIndex(({ atMs }) => atMs <= nowMs) + 1;
      return pending.splice(0, dueCount).map(({ action }) => action);
    },
  };
}
